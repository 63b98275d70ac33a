/** Timing assumptions that protocols make about latency. The settings form warns when one is violated. */
import type { ScenarioParams } from './cluster-parameters.ts'
import { err, type InputError } from './result.ts'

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
  return params.tFailMs > neededMs ? null : err('silence-too-short', { name: 'tFailMs', neededMs }).problem
}
