/** Timing assumptions that protocols make about latency. The settings form warns when one is violated. */
import type { ScenarioParams } from './cluster-parameters.ts'
import { bad, type Problem } from './problem.ts'

/** The maximum one-way latency, in ms. */
export function latencyMs({ latencyMaxTicks, roundMs, ticksPerRound }: ScenarioParams): number {
  return Math.ceil((latencyMaxTicks * roundMs) / ticksPerRound)
}

/**
 * With one heartbeat per round, T_fail must exceed a round plus the latency. Otherwise healthy members time
 * out again and again.
 */
export function silencePremise(params: ScenarioParams & { readonly tFailMs: number }): Problem | null {
  const neededMs = params.roundMs + latencyMs(params)
  return params.tFailMs > neededMs ? null : bad('silence-too-short', { name: 'tFailMs', neededMs }).problem
}
