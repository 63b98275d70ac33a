import { NEVER } from '../../core/clock.ts'
import type { LeanProcess } from './lean-host.ts'

/** Processes that end of their own accord, and when. */
export interface Quits {
  /** Looks whether a process has made up its mind. */
  hear(process: LeanProcess): void
  forget(node: number): void
  /** When the first of them ends; NEVER when none does. */
  nextTick(): number
  dueAt(tick: number): readonly number[]
}

/** Those of these processes that have made up their minds. */
export function createQuits(processes: readonly (LeanProcess | null)[]): Quits {
  const ticks = new Map<number, number>()
  let next = NEVER
  const hear = ({ node, state }: LeanProcess): void => {
    if (state.quitTick === undefined) return
    ticks.set(node, state.quitTick)
    next = Math.min(next, state.quitTick)
  }
  for (const process of processes) if (process) hear(process)
  return {
    hear,
    forget(node) {
      if (ticks.delete(node)) next = Math.min(NEVER, ...ticks.values())
    },
    nextTick: () => next,
    dueAt: (tick) => (next > tick ? [] : [...ticks].flatMap(([node, at]) => (at <= tick ? [node] : []))),
  }
}
