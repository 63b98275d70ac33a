/** One scenario, run for a number of rounds and reported. */
import { number } from '../core/parameter.ts'
import { bad, good } from '../core/problem.ts'
import { readScenario, type Scenario } from '../core/scenario.ts'
import { createLocalFleet } from '../fleet/local.ts'
import { LOCAL_REGISTRY } from '../fleet/registry.ts'
import { command } from './command.ts'
import { readJson } from './read-json.ts'
import { createReporter, type RunReport } from './run-report.ts'

export const run = command({
  name: 'run',
  summary: 'Runs a scenario ("-" is standard input): digest, messages, who noticed each death and when.',
  operand: 'SCENARIO.json',
  options: [
    number('rounds', { unit: 'count', default: 200, minimum: 1, maximum: 1_000_000 }),
    number('shards', { unit: 'count', default: 1, minimum: 1, maximum: 64 }),
  ],
  async run({ rounds, shards }, text, _params, openThreads) {
    const raw = readJson(text)
    if (!raw.ok) return raw
    const scenario = readScenario(raw.value, LOCAL_REGISTRY)
    if (!scenario.ok) return scenario
    if (shards === 1) return good(runScenario(scenario.value, rounds))
    const maximum = openThreads ? scenario.value.nodes : 1
    if (!openThreads || shards > maximum)
      return bad('out-of-range', { name: 'shards', value: shards, minimum: 1, maximum })
    const fleet = openThreads(scenario.value, shards)
    const { read, report } = createReporter(scenario.value)
    try {
      for (let round = 1; round <= rounds; round++) read(await fleet.advance(round))
    } finally {
      fleet.dispose()
    }
    return good(report(rounds))
  },
})

/** Runs a scenario on this thread, and reports on it. */
export function runScenario(scenario: Scenario, rounds: number): RunReport {
  const fleet = createLocalFleet({ scenario, registry: LOCAL_REGISTRY })
  const { read, report } = createReporter(scenario)
  for (let round = 1; round <= rounds; round++) read(fleet.run(round * scenario.params.ticksPerRound))
  return report(rounds)
}
