/** Runs variants of a scenario, with other seeds or settings, in the background. */

import { scheduleOf } from '../sim/core/actions/schedule.ts'
import type { Registry, Scenario } from '../sim/core/scenario.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import { startTrials } from '../sim/engine/workers/trials.ts'
import { createTrace, type Trace } from '../sim/trace/trace.ts'

export interface OtherRun {
  readonly scenario: Scenario
  readonly trace: Trace
}

/** Returns copies of a scenario with the next `seeds` seeds, to show how much is due to chance. */
export function withOtherSeeds(scenario: Scenario, seeds: number): readonly Scenario[] {
  return Array.from({ length: seeds }, (_, by) => ({ ...scenario, seed: (scenario.seed + by + 1) >>> 0 }))
}

/**
 * Runs the scenarios one after another in a worker and calls `onRun` for each, or `onLost` if the worker
 * fails. Returns a function that cancels.
 */
export function runOthers(
  scenarios: readonly Scenario[],
  registry: Registry,
  rounds: number,
  onRun: (run: OtherRun) => void,
  onLost: () => void = () => undefined,
): () => void {
  const trials = startTrials()
  let isActive = true
  const runAll = async (): Promise<void> => {
    for (const scenario of scenarios) {
      const chunks = isActive ? await trials.run({ scenario, rounds }) : []
      if (!isActive) break
      if (chunks.length === 0) {
        onLost()
        break
      }
      const trace = createTrace({
        nodes: scenario.nodes,
        ticksPerRound: scenario.params.ticksPerRound,
        notes: scenarioDeclaration(scenario, registry).notes?.length,
        absent: scheduleOf(scenario, registry.faults).absent,
      })
      for (const chunk of chunks) trace.append(chunk)
      onRun({ scenario, trace })
    }
    trials.dispose()
  }
  void runAll()
  return () => {
    isActive = false
    trials.dispose()
  }
}
