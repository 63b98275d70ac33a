/** Real time, in the ticks of a scenario. Here alone, of all that runs a node, a clock is read and a timer is set. */
import type { Pace } from '../core/clock.ts'

export interface RealClock {
  /** The tick that it is. */
  tick(): number
  /** Calls once, as soon as a tick has come, in place of whatever was to be called before. */
  wakeAt(tick: number, action: () => void): void
  stop(): void
}

/** No timer of Node's lasts longer. */
const LONGEST_MS = 2_147_483_647

/** A clock that begins now, at tick 0. */
export function createClock({ roundMs, ticksPerRound }: Pace): RealClock {
  const ms = createStopwatch()
  let timer: NodeJS.Timeout | undefined
  const wakeAt = (tick: number, action: () => void): void => {
    clearTimeout(timer)
    const waitMs = Math.ceil((tick * roundMs) / ticksPerRound - ms())
    timer = setTimeout(
      () => {
        if (tickAt(ms()) >= tick) action()
        else wakeAt(tick, action)
      },
      Math.min(LONGEST_MS, Math.max(0, waitMs)),
    )
  }
  const tickAt = (now: number): number => Math.floor((now * ticksPerRound) / roundMs)
  return { tick: () => tickAt(ms()), wakeAt, stop: () => clearTimeout(timer) }
}

/** Tells the milliseconds since it was made. */
export function createStopwatch(): () => number {
  const startMs = performance.now()
  return () => performance.now() - startMs
}

/** Calls once after so many milliseconds, unless it is called off by what this returns. */
export function after(ms: number, action: () => void): () => void {
  const timer = setTimeout(action, ms)
  return () => clearTimeout(timer)
}

/** Milliseconds since 1970: no two processes of one machine that follow each other begin with the same. */
export function epochMs(): number {
  return Date.now()
}
