/** Slow nodes, which run only on some ticks. */

import type { ActiveFault } from './active-fault.ts'

/** Returns the first tick at or after `tick` on which the node runs. */
export type Slowdown = (tick: number) => number

/** Creates a node's slowdown from the `slow` faults, or returns null if it has none. */
export function createSlowdown(activeFaults: readonly ActiveFault[], node: number): Slowdown | null {
  const slow: { readonly from: number; readonly until: number; readonly every: number }[] = []
  for (const { fault, action, from, until } of activeFaults)
    if (fault.question === 'pace' && fault.node(action) === node && until > from)
      slow.push({ from, until, every: fault.every(action) })
  if (slow.length === 0) return null
  return (tick) => {
    let at = tick
    for (const { from, until, every } of slow)
      if (at >= from && at < until) at = Math.min(until, Math.ceil(at / every) * every)
    return at
  }
}
