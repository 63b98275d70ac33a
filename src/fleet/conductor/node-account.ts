import { NEVER } from '../../core/clock.ts'
import type { Guise } from '../../core/fault.ts'

/** What the conductor knows of a node; plain data, changed in place. */
export interface NodeAccount {
  up: boolean
  /** How many processes it has had. */
  life: number
  /** The number of its next message. */
  nextSeq: number
  /** When it has something to do next, if no message comes, and when it may send next. */
  wakeTick: number
  sendTick: number
  /** When its process ends of its own accord; NEVER if it does not. */
  quitTick: number
  /** What its configuration says wrongly; null as a rule. */
  guise: Guise | null
  /** When it goes on by itself; NEVER until it is told to, and 0 when it is not frozen. */
  frozenUntil: number
  /** When it was frozen, if it is. */
  frozenFrom: number
}

/** So many nodes, none of which was ever up. */
export function firstAccounts(count: number): NodeAccount[] {
  return Array.from({ length: count }, () => ({
    up: false,
    life: 0,
    nextSeq: 0,
    wakeTick: NEVER,
    sendTick: NEVER,
    quitTick: NEVER,
    guise: null,
    frozenUntil: 0,
    frozenFrom: 0,
  }))
}
