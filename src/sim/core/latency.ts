/** Message latency, and its bounds under a scenario's faults. */

import type { ActiveFault } from './active-fault.ts'
import { drawOnce } from './rng.ts'
import type { Scenario } from './scenario.ts'

/** In ticks. */
export interface LatencyBounds {
  /** At least 1, since no message arrives in the tick in which it was sent. */
  readonly min: number
  readonly max: number
}

/**
 * Returns a message's latency in ticks, before faults. The draw is keyed by the message, so other messages do
 * not affect it.
 */
export function latencyTicks(
  { params, seed }: Scenario,
  from: number,
  tick: number,
  to: number,
  seq: number,
): number {
  const { latencyMinTicks: min, latencyMaxTicks: max } = params
  if (min === max) return min
  return min + drawOnce(max - min + 1, seed, from, tick, 'latency', to ^ (seq << 14))
}

/** Returns the latency bounds, taking all scheduled link faults into account. */
export function latencyBounds({ params }: Scenario, activeFaults: readonly ActiveFault[]): LatencyBounds {
  const baseMax = params.latencyMaxTicks
  let min = params.latencyMinTicks
  let max = baseMax
  for (const { action, fault } of activeFaults)
    if (fault.question === 'delay') {
      min = Math.min(min, fault.minTicks(action))
      max = Math.max(max, fault.maxTicks(action, baseMax))
    }
  return { min: Math.max(1, min), max }
}
