/** Timers on a node's monotonic clock. Drift shortens or lengthens them; setting the wall clock does not. */
import { NEVER } from './clock.ts'
import type { Env } from './protocol.ts'

/** A timer runs at most this many times too slowly, so it fires even if the clock has stopped. */
const SLOWEST = 16

/** Returns the first tick at which the clock has advanced by `ms`, at its current rate. */
export function tickIn(ms: number, env: Env): number {
  const { roundMs, ticksPerRound } = env.params
  const latest = env.tick + Math.ceil((SLOWEST * ms * ticksPerRound) / roundMs)
  return Math.min(NEVER, latest, Math.max(env.tick, env.tickAfterMonotonic(env.monotonicMs + ms - 1)))
}

/** Returns how many ticks the clock needs to advance by `ms`; at least 1. */
export function durationTicks(ms: number, env: Env): number {
  return Math.max(1, tickIn(ms, env) - env.tick)
}
