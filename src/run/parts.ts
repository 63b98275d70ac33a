import type { Result } from '../core/problem.ts'
import type { Registry } from '../core/scenario.ts'
import type { LooksStore } from './looks.ts'
import type { Recorder } from './recorder.ts'
import type { Screen } from './screen.ts'
import type { RunState } from './state.ts'
import type { Store } from './store.ts'
import type { InTurn } from './turns.ts'

/** The parts of a session that its commands use. */
export interface RunParts {
  readonly registry: Registry
  readonly store: Store<RunState>
  readonly looks: LooksStore
  readonly recorder: Recorder
  readonly switcher: Screen
  /** Queues a command that changes the run. */
  readonly enqueue: InTurn
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
}
