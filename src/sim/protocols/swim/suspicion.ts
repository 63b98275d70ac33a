/**
 * Suspicion timers. A timer starts at the maximum timeout and each independent confirmation shortens it
 * (Lifeguard, section IV; memberlist, suspicion.go). If no confirmations are expected, it starts at the
 * minimum.
 */

import { ln } from '../../core/math/math.ts'
import type { Env } from '../../core/protocol.ts'
import { durationTicks, NEVER, tickIn } from '../../core/time/clock.ts'
import type { SuspicionBounds } from './limits.ts'

export interface Suspicion {
  readonly member: number
  readonly bounds: SuspicionBounds
  readonly startTick: number
  /** When the suspicion times out. */
  readonly deadlineTick: number
  /** The original accuser, followed by those that confirmed. */
  readonly accusers: readonly number[]
}

/** The running suspicions, oldest first. */
export type Suspicions = Map<number, Suspicion> | PackedSuspicions

/** A compact equivalent of the Map. */
export interface PackedSuspicions {
  readonly size: number
  /** The suspected members. */
  keys(): Iterable<number>
  get(member: number): Suspicion | undefined
  /** Adds a new suspicion or updates an existing one. */
  set(member: number, suspicion: Suspicion): void
  delete(member: number): boolean
  /** Whether this accuser would count as a new confirmation. */
  acceptsAccuser(member: number, accuser: number): boolean
  /** The earliest deadline. */
  firstDeadline(): number
  /** The members whose suspicions have timed out, oldest first. */
  dueAt(tick: number): readonly number[]
}

/** Creates a suspicion that starts now. */
export function createSuspicion(
  member: number,
  accuser: number,
  bounds: SuspicionBounds,
  env: Env,
): Suspicion {
  const deadlineTick = tickIn(timeoutMs(bounds, 0), env)
  return { member, bounds, startTick: env.tick, deadlineTick, accusers: [accuser] }
}

/** Returns the suspicion with one more confirmation. */
export function confirm(suspicion: Suspicion, accuser: number, env: Env): Suspicion {
  const { member, bounds, startTick, accusers } = suspicion
  const deadlineTick = startTick + durationTicks(timeoutMs(bounds, accusers.length), env)
  return { member, bounds, startTick, deadlineTick, accusers: [...accusers, accuser] }
}

/** Whether the accuser is new and more confirmations are still expected. */
export function isNewConfirmation({ accusers, bounds }: Suspicion, accuser: number): boolean {
  return accusers.length <= bounds.confirmations && !accusers.includes(accuser)
}

/** Confirms a running suspicion. Returns the number of confirmations, or null if this one does not count. */
export function confirmSuspicion(
  suspicions: Suspicions,
  member: number,
  accuser: number,
  env: Env,
): number | null {
  if (!(suspicions instanceof Map) && !suspicions.acceptsAccuser(member, accuser)) return null
  const suspicion = suspicions.get(member)
  if (suspicion === undefined || !isNewConfirmation(suspicion, accuser)) return null
  suspicions.set(member, confirm(suspicion, accuser, env))
  return suspicion.accusers.length
}

/** Returns the earliest deadline, or NEVER. */
export function firstDeadline(suspicions: Suspicions): number {
  if (!(suspicions instanceof Map)) return suspicions.firstDeadline()
  let first = NEVER
  for (const { deadlineTick } of suspicions.values()) first = Math.min(first, deadlineTick)
  return first
}

/** Returns the members whose suspicions have timed out by `tick`, oldest first. */
export function dueAt(suspicions: Suspicions, tick: number): readonly number[] {
  if (firstDeadline(suspicions) > tick) return NOBODY
  if (!(suspicions instanceof Map)) return suspicions.dueAt(tick)
  return [...suspicions.values()].flatMap(({ member, deadlineTick }) =>
    deadlineTick <= tick ? [member] : [],
  )
}

const NOBODY: readonly number[] = []

/** Returns the suspicion timeout after `confirmed` confirmations. */
export function timeoutMs(
  { confirmations: wanted, minMs, maxMs }: SuspicionBounds,
  confirmed: number,
): number {
  if (wanted < 1) return minMs
  const share = ln(confirmed + 1) / ln(wanted + 1)
  return Math.max(minMs, Math.floor(maxMs - (maxMs - minMs) * share))
}
