import { NEVER } from '../../core/clock.ts'
import { FROZE, GOES_ON, headWord, PAUSE } from '../../core/event.ts'
import type { Ledger } from './ledger.ts'
import type { NodeAccount } from './node-account.ts'
import type { Orders } from './orders.ts'

/** The nodes that are frozen, and when they go on. */
export interface Pauses {
  isFrozen(node: number): boolean
  /** Freezes a node that is up until a tick; one that is frozen already goes on then, and no sooner. */
  freeze(node: number, until: number, tick: number): void
  /** Lets a frozen node go on at a tick. */
  goOn(node: number, tick: number): void
  /** The node has gone, and its pause with it. */
  forget(node: number): void
  /** Asks for each node that is frozen when its pause ends: the scenario may say otherwise than it did. */
  renew(thawTick: (node: number) => number): void
  /** Lets those go on whose pause is over at a tick. */
  endDue(tick: number): void
  /** The next tick at which a pause ends by itself; NEVER when none does. */
  nextEnd(): number
}

/** The pauses that the accounts tell of. */
export function createPauses(nodes: readonly NodeAccount[], orders: Orders, ledger: Ledger): Pauses {
  const frozen = new Set(nodes.flatMap(({ frozenUntil }, node) => (frozenUntil > 0 ? [node] : [])))
  const accountOf = (node: number): NodeAccount => nodes[node] as NodeAccount

  const forget = (node: number): void => {
    accountOf(node).frozenUntil = 0
    frozen.delete(node)
  }
  const goOn = (node: number, tick: number): void => {
    forget(node)
    ledger.note(tick, headWord(PAUSE, node, GOES_ON))
    orders.thaw(node)
  }

  return {
    isFrozen: (node) => accountOf(node).frozenUntil > 0,
    freeze(node, until, tick) {
      if (!frozen.has(node)) {
        ledger.note(tick, headWord(PAUSE, node, FROZE))
        accountOf(node).frozenFrom = tick
      }
      accountOf(node).frozenUntil = until
      frozen.add(node)
      orders.unthaw(node)
    },
    goOn,
    forget,
    renew(thawTick) {
      for (const node of frozen) accountOf(node).frozenUntil = thawTick(node)
    },
    endDue(tick) {
      if (frozen.size === 0) return
      for (const node of [...frozen]) if (accountOf(node).frozenUntil <= tick) goOn(node, tick)
    },
    nextEnd() {
      let next = NEVER
      for (const node of frozen) next = Math.min(next, accountOf(node).frozenUntil)
      return next
    },
  }
}
