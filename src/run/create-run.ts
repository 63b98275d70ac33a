import { scenarioDeclaration } from '../core/own-protocol.ts'
import { scheduleOf } from '../core/plan.ts'
import type { InputError, Result } from '../core/problem.ts'
import type { Registry, Scenario } from '../core/scenario.ts'
import { createBranchCommands } from './branch-commands.ts'
import { createViewState, type ViewState } from './looks.ts'
import { createPlayer } from './player/player.ts'
import { createRecorder } from './recorder.ts'
import type { StartEngine } from './recording.ts'
import type { Run } from './run.ts'
import { createScheduleCommands } from './schedule-commands.ts'
import { createBranchSwitcher } from './screen.ts'
import type { SharedRun } from './share/link.ts'
import { createShareCommands } from './share/share-commands.ts'
import { initialRunState, type RunState } from './state.ts'
import { createStore } from './store.ts'
import { createCommandQueue } from './turns.ts'

export interface RunOptions {
  /** The protocols and faults that a scenario may use. */
  readonly registry: Registry
  readonly startEngine: StartEngine
  /** A validated scenario. */
  readonly scenario: Scenario
  /** The initial view state. */
  readonly viewState?: Partial<ViewState>
  /** The position and view state from a link. Defaults to the start. */
  readonly shared?: SharedRun
  /** An error to show from the start, such as a broken link. */
  readonly problem?: InputError | null
  /** The trace's memory budget. Defaults to TRACE_BUDGET_BYTES. */
  readonly budgetBytes?: number | undefined
  /** The nodes start only after this promise resolves. */
  readonly after?: Promise<unknown>
}

/** Creates a session and starts its engine. */
export function createRun({ registry, startEngine, scenario, ...options }: RunOptions): Run {
  const { shared, problem = null, budgetBytes, after } = options
  const store = createStore<RunState>({ ...initialRunState(scenario), problem })
  const viewState = createViewState(options.viewState)
  const enqueue = createCommandQueue()
  const showError = (problem: InputError): void => store.set({ problem })
  const reportError = <T>(result: Result<T>): Result<T> => {
    if (!result.ok) showError(result.problem)
    return result
  }
  const recorder = createRecorder({ store, viewState, registry, startEngine, budgetBytes })
  const { cursor } = recorder
  const switcher = createBranchSwitcher({ store, viewState, recorder, faults: registry.faults })
  const parts = { registry, store, viewState, recorder, switcher, enqueue, reportError }
  const { openShared, ...sharing } = createShareCommands(parts)
  void enqueue(async () => {
    await after
    return cursor.recording.settle(1)
  })
  const opened = shared ? openShared(shared) : Promise.resolve()

  return {
    ...createBranchCommands(parts),
    ...createScheduleCommands(parts),
    ...sharing,
    registry,
    store,
    viewState,
    opened,
    player: createPlayer(cursor, enqueue, showError),
    get protocol() {
      return scenarioDeclaration(store.get().scenario, registry)
    },
    get trace() {
      return cursor.recording.trace
    },
    get details() {
      return cursor.recording.details
    },
    get events() {
      return cursor.recording.events
    },
    get frame() {
      return cursor.frame
    },
    get shownTick() {
      return cursor.shownTick
    },
    get plan() {
      return scheduleOf(store.get().scenario, registry.faults)
    },
    reportError,
    dismiss: () => store.set({ problem: null }),
    digest: cursor.digest,
    frameAtCursor: cursor.frameAtCursor,
  }
}
