/** Message latency: its bounds under a scenario's faults, and what protocols assume about it. */
import type { ActiveFault } from '../actions/active-fault.ts'
import { drawOnce } from '../math/rng.ts'
import type { ScenarioParams } from '../parameters/cluster-parameters.ts'
import { err, type InputError } from '../result.ts'
import type { Scenario } from '../scenario.ts'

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
    if (fault.category === 'delay') {
      min = Math.min(min, fault.minTicks(action))
      max = Math.max(max, fault.maxTicks(action, baseMax))
    }
  return { min: Math.max(1, min), max }
}

// Timing assumptions that protocols make about latency. The settings form warns when one is violated.

/** The maximum one-way latency, in ms. */
export function maxLatencyMs({ latencyMaxTicks, roundMs, ticksPerRound }: ScenarioParams): number {
  return Math.ceil((latencyMaxTicks * roundMs) / ticksPerRound)
}

/**
 * With one heartbeat per round, T_fail must exceed a round plus the latency. Otherwise healthy members time
 * out again and again.
 */
export function checkTimeoutAssumption(
  params: ScenarioParams & { readonly tFailMs: number },
): InputError | null {
  const neededMs = params.roundMs + maxLatencyMs(params)
  return params.tFailMs > neededMs ? null : err('silence-too-short', { name: 'tFailMs', neededMs }).error
}

/** Opening a stream costs one extra one-way latency. */
export const HANDSHAKE = 1
