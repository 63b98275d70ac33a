import { carryOverActions } from '../sim/core/carry-over.ts'
import type { Action, Registry } from '../sim/core/scenario.ts'
import type { RunState } from './state.ts'

/** Returns the actions that the last change of a setting left behind. Undo restores them. */
export function droppedActions({ history, wantedScenario }: RunState, registry: Registry): readonly Action[] {
  const step = history.at(-1)
  return step?.isRerun ? carryOverActions(step.scenario, wantedScenario, registry).dropped : []
}
