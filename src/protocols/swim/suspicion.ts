/**
 * The timer of a suspicion. It begins with the most patience, and each member that accuses independently takes some of
 * it away (Lifeguard, section IV; memberlist, suspicion.go). Where nobody else is waited for, it begins with the least.
 */
import { NEVER } from '../../core/clock.ts'
import { ln } from '../../core/logarithm.ts'
import type { Env } from '../../core/protocol.ts'
import { tickIn, ticksOf } from '../../core/timer.ts'
import type { SuspicionBounds } from './limits.ts'

export interface Suspicion {
  readonly member: number
  readonly patience: SuspicionBounds
  readonly startTick: number
  /** When it has lasted long enough. */
  readonly deadlineTick: number
  /** The first to accuse, and those that confirmed it. */
  readonly accusers: readonly number[]
}

/** Those that are suspected, in the order in which they came to be. */
export type Suspicions = Map<number, Suspicion> | PackedSuspicions

/** What does the same in less room. */
export interface PackedSuspicions {
  readonly size: number
  /** Who is suspected. */
  keys(): Iterable<number>
  get(member: number): Suspicion | undefined
  /** Takes in a suspicion of somebody who was not suspected, or another state of one that is there. */
  set(member: number, suspicion: Suspicion): void
  delete(member: number): boolean
  /** Whether it counts that somebody else accuses the member. */
  hears(member: number, accuser: number): boolean
  /** When the first of them has lasted long enough. */
  firstDeadline(): number
  /** The members of whom it has, in their order. */
  dueAt(tick: number): readonly number[]
}

/** A suspicion of a member that was raised now. */
export function suspicionOf(member: number, accuser: number, patience: SuspicionBounds, env: Env): Suspicion {
  const deadlineTick = tickIn(timeoutMs(patience, 0), env)
  return { member, patience, startTick: env.tick, deadlineTick, accusers: [accuser] }
}

/** The suspicion with another accuser. */
export function confirm(suspicion: Suspicion, accuser: number, env: Env): Suspicion {
  const { member, patience, startTick, accusers } = suspicion
  const deadlineTick = startTick + ticksOf(timeoutMs(patience, accusers.length), env)
  return { member, patience, startTick, deadlineTick, accusers: [...accusers, accuser] }
}

/** Whether it is news to a suspicion who accuses the member: only another one is, and not more than are waited for. */
export function isNews({ accusers, patience }: Suspicion, accuser: number): boolean {
  return accusers.length <= patience.confirmations && !accusers.includes(accuser)
}

/** Has a suspicion confirmed, if there is one and that is news; answers with how many have confirmed it, or null. */
export function hearAccuser(
  suspicions: Suspicions,
  member: number,
  accuser: number,
  env: Env,
): number | null {
  if (!(suspicions instanceof Map) && !suspicions.hears(member, accuser)) return null
  const suspicion = suspicions.get(member)
  if (suspicion === undefined || !isNews(suspicion, accuser)) return null
  suspicions.set(member, confirm(suspicion, accuser, env))
  return suspicion.accusers.length
}

/** When the first of some suspicions has lasted long enough. */
export function firstDeadline(suspicions: Suspicions): number {
  if (!(suspicions instanceof Map)) return suspicions.firstDeadline()
  let first = NEVER
  for (const { deadlineTick } of suspicions.values()) first = Math.min(first, deadlineTick)
  return first
}

/** The members whose suspicions have lasted long enough at a tick, in the order in which they came to be. */
export function dueAt(suspicions: Suspicions, tick: number): readonly number[] {
  if (firstDeadline(suspicions) > tick) return NOBODY
  if (!(suspicions instanceof Map)) return suspicions.dueAt(tick)
  return [...suspicions.values()].flatMap(({ member, deadlineTick }) =>
    deadlineTick <= tick ? [member] : [],
  )
}

const NOBODY: readonly number[] = []

/** How long a suspicion lasts that so many have confirmed. */
export function timeoutMs(
  { confirmations: wanted, leastMs, mostMs }: SuspicionBounds,
  confirmed: number,
): number {
  if (wanted < 1) return leastMs
  const share = ln(confirmed + 1) / ln(wanted + 1)
  return Math.max(leastMs, Math.floor(mostMs - (mostMs - leastMs) * share))
}
