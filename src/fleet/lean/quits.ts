import { NEVER } from '../../core/clock.ts'
import type { FastProcess } from './lean-host.ts'

/** Tracks the processes that have decided to quit. */
export interface Quits {
  /** Records the process's quit tick, if it has set one. */
  track(process: FastProcess): void
  forget(node: number): void
  /** The earliest quit tick, or NEVER. */
  nextTick(): number
  dueAt(tick: number): readonly number[]
}

export function createQuits(processes: readonly (FastProcess | null)[]): Quits {
  const ticks = new Map<number, number>()
  let next = NEVER
  const track = ({ node, state }: FastProcess): void => {
    if (state.quitTick === undefined) return
    ticks.set(node, state.quitTick)
    next = Math.min(next, state.quitTick)
  }
  for (const process of processes) if (process) track(process)
  return {
    track,
    forget(node) {
      if (ticks.delete(node)) next = Math.min(NEVER, ...ticks.values())
    },
    nextTick: () => next,
    dueAt: (tick) => (next > tick ? [] : [...ticks].flatMap(([node, at]) => (at <= tick ? [node] : []))),
  }
}
