/** Finds the user's own cluster: the run without what a comparison's latest question has added to it. */

import { LATENCY } from '../../sim/core/parameters/cluster-parameters.ts'
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { UndoStep } from '../branches.ts'
import type { RunState } from '../state.ts'
import { comparisonScenario, indexOfAction } from './comparison.ts'

/** Returns the step that started the latest race, unless a link or a file has replaced the run since. */
export function latestRaceStep(history: readonly UndoStep[]): UndoStep | undefined {
  const step = history.findLast(({ raced, cleared, isSwitch }) => raced || (cleared && !isSwitch))
  return step?.raced && step
}

/** Whether another size or protocol has been opened since a step. That has dropped the race's crash and update. */
export function hasSwitchedSince(step: UndoStep, history: readonly UndoStep[]): boolean {
  return history.slice(history.indexOf(step)).some(({ isSwitch }) => isSwitch)
}

/** The user's later changes stay. Only a restart of the node that the question killed goes with that kill. */
export function ownClusterOf(
  { wantedScenario: now, history }: Pick<RunState, 'wantedScenario' | 'history'>,
  registry: Registry,
): Scenario {
  const step = latestRaceStep(history)
  if (!step?.raced || step.scenario.protocol !== now.protocol) return now
  if (step === history.at(-1)) return step.scenario
  const { scenario: after, fault } = step.raced
  const isChangedSince = (name: string): boolean => now.params[name] !== after.params[name]
  // The latency's parameters depend on each other. Restoring only some would change the user's value, or be invalid.
  const isSetByUser = (name: string): boolean =>
    LATENCY.includes(name) ? LATENCY.some(isChangedSince) : isChangedSince(name)
  const changes = Object.entries(step.scenario.params)
    .filter(([name, value]) => after.params[name] !== value && !isSetByUser(name))
    .map(([name, value]) => ({ name, value }))
  const hasFault = fault && !hasSwitchedSince(step, history) && indexOfAction(now.actions, fault) >= 0
  const without = hasFault ? [fault, ...restartAfter(fault, now)] : []
  if (changes.length + without.length === 0) return now
  const own = comparisonScenario(now, { changes, without, also: [] }, registry)
  return own.ok ? own.value : now
}

function restartAfter(kill: Action, { actions }: Scenario): Action[] {
  return actions
    .filter(({ kind, node, at }) => kind === 'restart' && node === kill.node && at >= kill.at)
    .slice(0, 1)
}
