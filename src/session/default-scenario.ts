/** The cluster that the page opens with. */
import { type Registry, readScenario, type Scenario } from '../sim/core/scenario.ts'

/**
 * The scenario for a first visit. With push-pull, a two-second timeout is enough: a killed node is detected
 * after eight rounds, without false positives. The parameters' defaults are the original system's, where it
 * takes twenty. A fixed latency lets each round end with its
 * replies delivered.
 */
const DEFAULT_SCENARIO = {
  params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 },
}

export function defaultScenario(registry: Registry, nodes = 12): Scenario {
  const read = readScenario({ ...DEFAULT_SCENARIO, nodes }, registry)
  if (!read.ok) throw new Error('the opening scenario is no scenario')
  return read.value
}
