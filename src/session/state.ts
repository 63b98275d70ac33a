/** The session's state: the current scenario, the branches and the undo history. */
import type { InputError } from '../sim/core/result.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { Crash } from '../sim/engine/engine.ts'
import { type Branch, rootBranch, type UndoStep } from './branches.ts'

/** Immutable plain data. */
export interface RunState {
  readonly status: 'starting' | 'ready' | 'failed'
  readonly scenario: Scenario
  /** All branches, including the current one. The others hold the position where they were left. */
  readonly branches: readonly Branch[]
  /** The current branch. */
  readonly branch: number
  /** The branch that the last reset or load replaced. */
  readonly previous: number | null
  /** The undo stack, latest last. */
  readonly history: readonly UndoStep[]
  readonly crashes: readonly Crash[]
  /** The last error, until a command succeeds. */
  readonly problem: InputError | null
}

export function initialRunState(scenario: Scenario): RunState {
  return {
    status: 'starting',
    scenario,
    branches: [rootBranch(0, scenario)],
    branch: 0,
    previous: null,
    history: [],
    crashes: [],
    problem: null,
  }
}
