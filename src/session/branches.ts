/**
 * Branches and the undo history. Acting in the past creates a branch and keeps the old one. A branch stores
 * only a scenario and a position, since the rest can be recomputed.
 */

import { err, ok, type Result } from '../sim/core/result.ts'
import type { Action, Scenario } from '../sim/core/scenario.ts'
import type { Place } from './player/player-state.ts'
import type { TopicState } from './topic/topic-reducer.ts'
import type { ViewState } from './view-state.ts'

/** How an action created a branch: it was added, replaced another, or was removed. */
export const CHANGE_KINDS = ['act', 'edit', 'removal'] as const
type ChangeKind = (typeof CHANGE_KINDS)[number]

export interface Branch {
  readonly id: number
  /** The branch that it forked from; null for a root. */
  readonly parent: number | null
  /** The action at which it forked. */
  readonly cause: Action | null
  readonly change: ChangeKind
  readonly scenario: Scenario
  /** Where the cursor was left. */
  readonly cursorTick: number
  /** The furthest position that has been shown. */
  readonly seenTick: number
  /** The name that the user gave it. */
  readonly name: string | null
}

export const MAXIMUM_BRANCHES = 1000

/** Checks that `more` further branches fit. A file with more than the maximum could not be opened again. */
export function checkBranchLimit(branches: readonly Branch[], more = 1): Result<number> {
  const count = branches.length + more
  return count > MAXIMUM_BRANCHES ? err('too-many-branches', { maximum: MAXIMUM_BRANCHES }) : ok(count)
}

/** Creates a branch without a parent. */
export function rootBranch(id: number, scenario: Scenario): Branch {
  const none = { parent: null, cause: null, change: 'act', name: null } as const
  return { id, ...none, scenario, cursorTick: 0, seenTick: 0 }
}

/** Whether the branches have never been viewed or edited and can be discarded. */
export function isUntouched([only, ...others]: readonly Branch[]): boolean {
  if (only === undefined) return true
  const { seenTick, name, scenario } = only
  return others.length === 0 && seenTick === 0 && name === null && scenario.actions.length === 0
}

/** Returns the branches with one of them updated. */
export function updateBranch(
  branches: readonly Branch[],
  id: number,
  change: Partial<Branch>,
): readonly Branch[] {
  return branches.map((branch) => (branch.id === id ? { ...branch, ...change } : branch))
}

/** Shifts all ids by `offset`, to append the tree to other branches. */
export function renumberBranches(branches: readonly Branch[], offset: number): readonly Branch[] {
  return branches.map((branch) => ({
    ...branch,
    id: branch.id + offset,
    parent: branch.parent === null ? null : branch.parent + offset,
  }))
}

/** The state to which one undo or redo returns. */
export interface UndoStep {
  readonly branch: number
  readonly scenario: Scenario
  readonly cursorTick: number
  /** The tick that further faults would have shared; see `Wanted`. */
  readonly instantTick: number | null
  /** The comparison at the time; see `ViewState`. */
  readonly twin: object | null
  /** What opening another run cleared from the view state, and returning restores. */
  readonly cleared?: Pick<ViewState, 'caption' | 'observer' | 'hideTruth'>
  readonly topic: TopicState
  readonly returnPlace: Place | null
  /** The edit; null if the step switched the branch or the comparison. */
  readonly change: ScheduleChange | null
  /** Whether the step changed a setting in place, so that undoing it keeps the view too. */
  readonly isRerun?: true
  /** Set if the step started a race, and so moved the cursor and chose the topic. It holds what the race set up. */
  readonly raced?: Raced
  /** Whether the step opened another protocol or size, and left the faults behind. */
  readonly isSwitch?: boolean
  /** Marks the start of a gesture. `undone` is the redo stack, which returns if the gesture comes to nothing. */
  readonly gesture?: { readonly key: object; readonly undone: readonly UndoStep[] }
}

interface Raced {
  readonly scenario: Scenario
  readonly fault: Action | null
  /** The branches as they were before the race. */
  readonly branches: readonly Branch[]
}

/** An action that was added, changed or removed. */
export interface ScheduleChange {
  readonly kind: ChangeKind
  readonly action: Action
  /** All the actions that it put in the schedule. */
  readonly added?: readonly Action[]
}

/** Older steps are dropped; their branches stay. */
const MAX_UNDO_STEPS = 200

/** Returns an undo or redo stack with a step appended. */
export function pushUndoStep(history: readonly UndoStep[], step: UndoStep): readonly UndoStep[] {
  return [...history, step].slice(-MAX_UNDO_STEPS)
}

/** Returns the history without its last step, with references to `branch` redirected to `now`. */
export function popUndoStep(history: readonly UndoStep[], branch: number, now: number): readonly UndoStep[] {
  return history.slice(0, -1).map((step) => (step.branch === branch ? { ...step, branch: now } : step))
}
