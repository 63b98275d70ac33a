/** The queue that serialises all changes to a session, and the context that its commands share. */
import type { Result } from '../sim/core/result.ts'
import type { Registry } from '../sim/core/scenario.ts'
import type { BranchSwitcher } from './branch-switcher.ts'
import type { Recorder } from './recorder.ts'
import type { RunState } from './state.ts'
import type { Store } from './store.ts'
import type { ViewStateStore } from './view-state.ts'

/** The parts of a session that its commands use. */
export interface CommandContext {
  readonly registry: Registry
  readonly loadRegistry: Registry
  readonly store: Store<RunState>
  readonly viewState: ViewStateStore
  readonly recorder: Recorder
  readonly switcher: BranchSwitcher
  /** Queues a command that changes the run. */
  readonly enqueue: Enqueue
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
}

/** Queues a command. Each command can check whether it is still the latest. */
export type Enqueue = <T>(work: (isLast: () => boolean) => Promise<T>) => Promise<T>

/** Creates a queue. A command that fails does not block the next. */
export function createCommandQueue(): Enqueue {
  let last: Promise<unknown> = Promise.resolve()
  let count = 0
  return (work) => {
    const id = ++count
    const result = last.then(() => work(() => count === id))
    last = result.catch(() => undefined)
    return result
  }
}
