import type { Action, Scenario } from '../core/scenario.ts'
import type { ChangeKind } from './branches.ts'

/** The state to which one undo returns. */
export interface UndoStep {
  readonly branch: number
  readonly scenario: Scenario
  readonly cursorTick: number
  /** The comparison at the time; see `ViewState`. */
  readonly twin: object | null
  /** The edit; null if the step switched the branch or the comparison. */
  readonly change: ScheduleChange | null
}

/** An action that was added, changed or removed. */
export interface ScheduleChange {
  readonly kind: ChangeKind
  readonly action: Action
}

/** Older steps are dropped; their branches stay. */
const MAX_UNDO_STEPS = 200

/** Returns the history with a step appended that leads back to the current state. */
export function pushUndoStep(
  run: Omit<UndoStep, 'change'> & { readonly history: readonly UndoStep[] },
  change: ScheduleChange | null,
): readonly UndoStep[] {
  const { branch, scenario, cursorTick, twin, history } = run
  return [...history, { branch, scenario, cursorTick, twin, change }].slice(-MAX_UNDO_STEPS)
}

/** Returns the history without its last step, with references to `branch` redirected to `now`. */
export function popUndoStep(history: readonly UndoStep[], branch: number, now: number): readonly UndoStep[] {
  return history.slice(0, -1).map((step) => (step.branch === branch ? { ...step, branch: now } : step))
}
