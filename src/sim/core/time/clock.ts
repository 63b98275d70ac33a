/**
 * Virtual time. A run counts whole ticks and a node's clock reads whole milliseconds, so ages over whole
 * rounds are exact and "older than" gives the same result in every JavaScript engine.
 */
import type { Env } from '../protocol.ts'
export interface TimeBase {
  readonly roundMs: number
  readonly ticksPerRound: number
}

/** A tick that is never reached. It fits 31 bits because ticks are stored in 32-bit words. */
export const NEVER = 2147483647

/** The clock's reading at a tick, in whole virtual ms. */
export function clockAt(tick: number, timeBase: TimeBase): number {
  return Math.floor((tick * timeBase.roundMs) / timeBase.ticksPerRound)
}

/** The first tick at which the clock reads more than `ms`; NEVER when that lies beyond all ticks. */
export function firstTickAfter(ms: number, timeBase: TimeBase): number {
  return Math.min(NEVER, Math.ceil(((ms + 1) * timeBase.ticksPerRound) / timeBase.roundMs))
}

/**
 * The round that a tick belongs to; round r is made of the ticks r·ticksPerRound … (r+1)·ticksPerRound − 1.
 */
export function roundOf(tick: number, timeBase: TimeBase): number {
  return Math.floor(tick / timeBase.ticksPerRound)
}

// Timers on a node's monotonic clock. Drift shortens or lengthens them; setting the wall clock does not.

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
