/** Finds the user's own cluster: the run without what a comparison's latest question has added to it. */
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { UndoStep } from '../branches.ts'
import type { RunState } from '../state.ts'
import { comparisonScenario, indexOfAction } from './comparison.ts'

/** Returns the step that started the latest race, unless another run has been opened since. */
export function latestRaceStep(history: readonly UndoStep[]): UndoStep | undefined {
  const step = history.findLast(({ raced, cleared }) => raced || cleared)
  return step?.raced && step
}

/** What the user has done since the question stays, except to restart the node that it killed. */
export function ownClusterOf(
  { wantedScenario: now, history }: Pick<RunState, 'wantedScenario' | 'history'>,
  registry: Registry,
): Scenario {
  const step = latestRaceStep(history)
  if (!step?.raced) return now
  if (step === history.at(-1)) return step.scenario
  const { scenario: after, fault } = step.raced
  const before = step.scenario.params
  const changes = Object.entries(before)
    .filter(([name, value]) => after.params[name] !== value && now.params[name] === after.params[name])
    .map(([name, value]) => ({ name, value }))
  const without = fault && indexOfAction(now.actions, fault) >= 0 ? [fault, ...restartAfter(fault, now)] : []
  if (changes.length + without.length === 0) return now
  const own = comparisonScenario(now, { changes, without, also: [] }, registry)
  return own.ok ? own.value : now
}

function restartAfter(kill: Action, { actions }: Scenario): Action[] {
  return actions
    .filter(({ kind, node, at }) => kind === 'restart' && node === kill.node && at >= kill.at)
    .slice(0, 1)
}
