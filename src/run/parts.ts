import type { Result } from '../core/problem.ts'
import type { Registry } from '../core/scenario.ts'
import type { ViewStateStore } from './looks.ts'
import type { Recorder } from './recorder.ts'
import type { BranchSwitcher } from './screen.ts'
import type { RunState } from './state.ts'
import type { Store } from './store.ts'
import type { Enqueue } from './turns.ts'

/** The parts of a session that its commands use. */
export interface CommandContext {
  readonly registry: Registry
  readonly store: Store<RunState>
  readonly viewState: ViewStateStore
  readonly recorder: Recorder
  readonly switcher: BranchSwitcher
  /** Queues a command that changes the run. */
  readonly enqueue: Enqueue
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
}
