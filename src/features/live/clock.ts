/** Maps real time to scenario ticks. No other code that runs a node reads a clock or sets a timer. */
import type { TimeBase } from '../../sim/core/time/clock.ts'

export interface RealClock {
  /** Returns the current tick. */
  tick(): number
  /** Schedules a callback for a tick, replacing any earlier one. */
  wakeAt(tick: number, action: () => void): void
  stop(): void
}

/** The longest delay that Node's timers support. */
const MAX_DELAY_MS = 2_147_483_647

/** Creates a clock that starts now, at tick 0. */
export function createClock({ roundMs, ticksPerRound }: TimeBase): RealClock {
  const ms = createStopwatch()
  let timer: NodeJS.Timeout | undefined
  const wakeAt = (tick: number, action: () => void): void => {
    clearTimeout(timer)
    const waitMs = Math.ceil((tick * roundMs) / ticksPerRound - ms())
    // biome-ignore lint/style/noRestrictedGlobals: real members live in real time.
    timer = setTimeout(
      () => {
        if (tickAt(ms()) >= tick) action()
        else wakeAt(tick, action)
      },
      Math.min(MAX_DELAY_MS, Math.max(0, waitMs)),
    )
  }
  const tickAt = (now: number): number => Math.floor((now * ticksPerRound) / roundMs)
  return { tick: () => tickAt(ms()), wakeAt, stop: () => clearTimeout(timer) }
}

/** Returns a function that gives the milliseconds elapsed since this call. */
export function createStopwatch(): () => number {
  // biome-ignore lint/style/noRestrictedGlobals: real members live in real time.
  const startMs = performance.now()
  // biome-ignore lint/style/noRestrictedGlobals: real members live in real time.
  return () => performance.now() - startMs
}

/** Calls `action` after `ms` milliseconds. Returns a function that cancels. */
export function after(ms: number, action: () => void): () => void {
  // biome-ignore lint/style/noRestrictedGlobals: real members live in real time.
  const timer = setTimeout(action, ms)
  return () => clearTimeout(timer)
}

/** Returns the Unix time in milliseconds, which differs between successive processes on one machine. */
export function epochMs(): number {
  // biome-ignore lint/style/noRestrictedGlobals: real members live in real time.
  return Date.now()
}
