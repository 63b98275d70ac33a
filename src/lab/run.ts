/** Runs one scenario for a number of rounds. */
import type { Scenario } from '../core/scenario.ts'
import { createLocalEngine } from '../fleet/local.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../fleet/registry.ts'
import type { OnProgress } from './progress.ts'
import { createReporter, type RunReport } from './run-report.ts'

export const DEFAULT_ROUNDS = 200
export const MAX_ROUNDS = 1_000_000

interface RunOptions {
  readonly registry?: EngineRegistry
  readonly onProgress?: OnProgress
}

/** Runs a scenario on this thread and reports on it. */
export function runScenario(
  scenario: Scenario,
  rounds: number,
  { registry = LOCAL_REGISTRY, onProgress }: RunOptions = {},
): RunReport {
  const engine = createLocalEngine({ scenario, registry })
  const { read, report } = createReporter(scenario)
  for (let round = 1; round <= rounds; round++) {
    read(engine.run(round * scenario.params.ticksPerRound))
    onProgress?.(round, rounds)
  }
  return report(rounds)
}
