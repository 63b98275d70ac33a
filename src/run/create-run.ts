import { declarationIn } from '../core/own-protocol.ts'
import { planOf } from '../core/plan.ts'
import type { Problem, Result } from '../core/problem.ts'
import type { Registry, Scenario } from '../core/scenario.ts'
import { createBranchCommands } from './branch-commands.ts'
import { createLooks, type Looks } from './looks.ts'
import { createPlayer } from './player/player.ts'
import { createRecorder } from './recorder.ts'
import type { StartFleet } from './recording.ts'
import type { Run } from './run.ts'
import { createScheduleCommands } from './schedule-commands.ts'
import { createScreen } from './screen.ts'
import type { Shared } from './share/link.ts'
import { createShareCommands } from './share/share-commands.ts'
import { openingState, type RunState } from './state.ts'
import { createStore } from './store.ts'
import { createTurns } from './turns.ts'

export interface RunOptions {
  /** The protocols and faults that a scenario may use. */
  readonly registry: Registry
  readonly startFleet: StartFleet
  /** A validated scenario. */
  readonly scenario: Scenario
  /** The initial view state. */
  readonly looks?: Partial<Looks>
  /** The position and view state from a link. Defaults to the start. */
  readonly shared?: Shared
  /** An error to show from the start, such as a broken link. */
  readonly problem?: Problem | null
  /** The trace's memory budget. Defaults to TRACE_BUDGET_BYTES. */
  readonly budgetBytes?: number | undefined
  /** The nodes start only after this promise resolves. */
  readonly after?: Promise<unknown>
}

/** Creates a session and starts its engine. */
export function createRun({ registry, startFleet, scenario, ...options }: RunOptions): Run {
  const { shared, problem = null, budgetBytes, after } = options
  const store = createStore<RunState>({ ...openingState(scenario), problem })
  const looks = createLooks(options.looks)
  const enqueue = createTurns()
  const showError = (problem: Problem): void => store.set({ problem })
  const reportError = <T>(result: Result<T>): Result<T> => {
    if (!result.ok) showError(result.problem)
    return result
  }
  const recorder = createRecorder({ store, looks, registry, startFleet, budgetBytes })
  const { cursor } = recorder
  const switcher = createScreen({ store, looks, recorder, faults: registry.faults })
  const parts = { registry, store, looks, recorder, switcher, enqueue, reportError }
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
    looks,
    opened,
    player: createPlayer(cursor, enqueue, showError),
    get protocol() {
      return declarationIn(store.get().scenario, registry)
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
      return planOf(store.get().scenario, registry.faults)
    },
    reportError,
    dismiss: () => store.set({ problem: null }),
    digest: cursor.digest,
    frameAtCursor: cursor.frameAtCursor,
  }
}
