import { detectMany, warmUp } from '../../../../src/analysis/detection-trial.ts'
import { readScenario, type Scenario } from '../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

const TRIALS = 500

/** Simulated results for a memberlist cluster of a given size. */
export function bandOf(nodes: number) {
  const scenarioOf = (params: object): Scenario =>
    liveScenario({ protocol: 'swim', nodes, params: { dialect: 'memberlist', ...params } })
  return bandIn(scenarioOf({ pushPullMs: 0 }), scenarioOf({}))
}

/** Returns a scenario with random phases and a fast network, like a real cluster. */
export function liveScenario({
  params,
  ...rest
}: {
  readonly params: object
  readonly [key: string]: unknown
}): Scenario {
  const network = { ticksPerRound: 100, latencyMinTicks: 1, latencyMaxTicks: 1, stagger: true }
  const scenario = readScenario({ ...rest, seed: 1, params: { ...network, ...params } }, LOCAL_REGISTRY)
  if (!scenario.ok) throw new Error(scenario.error.code)
  return scenario.value
}

/** Returns the minimum and maximum over many simulated trials, in periods since a kill at a random time. */
export function bandIn(scenario: Scenario, warm = scenario) {
  const found = detectMany(scenario, warmUp(warm), TRIALS, 40)
  const all = (key: 'firstSuspicion' | 'allSuspicion' | 'firstDead' | 'allDead') =>
    found.map((detection) => detection[key] ?? Number.NaN)
  return {
    suspected: { least: Math.min(...all('firstSuspicion')), most: Math.max(...all('allSuspicion')) },
    dead: { least: Math.min(...all('firstDead')), most: Math.max(...all('allDead')) },
  }
}
