/**
 * The session: one run as the page sees it. It owns the scenario, the cursor and the view state, and every
 * user action goes through it.
 */

import { scenarioDeclaration } from '../sim/core/custom-protocol.ts'
import type { Declaration } from '../sim/core/protocol.ts'
import type { InputError, Result } from '../sim/core/result.ts'
import { type Registry, readScenario, type Scenario } from '../sim/core/scenario.ts'
import { type FaultSchedule, scheduleOf } from '../sim/core/schedule.ts'
import type { Frame } from '../sim/trace/frame.ts'
import type { ClusterEvent } from '../sim/trace/queries/cluster-event.ts'
import type { Trace } from '../sim/trace/trace.ts'
import { type BranchCommands, createBranchCommands } from './branch-commands.ts'
import { createBranchSwitcher } from './branch-switcher.ts'
import { createCommandQueue } from './command-queue.ts'
import type { Details } from './details.ts'
import { createPlayer, type Player } from './player/player.ts'
import { createRecorder } from './recorder.ts'
import type { RecordingKind, StartEngine } from './recording.ts'
import type { RoundSamples } from './samples/round-samples.ts'
import { createScheduleCommands, type ScheduleCommands } from './schedule-commands.ts'
import { isRunFragment, readFragment, type SharedRun } from './share/link.ts'
import { createShareCommands, type ShareCommands } from './share/share-commands.ts'
import { initialRunState, type RunState } from './state.ts'
import { createStore, type Watched } from './store.ts'
import { createViewState, type ViewState, type ViewStateStore } from './view-state.ts'

export interface Run extends BranchCommands, ScheduleCommands, ShareCommands {
  /** The protocols and faults that a scenario may use. */
  readonly registry: Registry
  readonly store: Watched<RunState>
  /** Resolves when the cursor has reached the position in the link. */
  readonly opened: Promise<void>
  /** Moves the cursor. */
  readonly player: Player
  /** The selection, the current view and other display state. */
  readonly viewState: ViewStateStore
  /** The nodes' protocol. A load may replace it. */
  readonly protocol: Declaration
  /** What is recorded of this run. A load may change it. */
  readonly kind: RecordingKind
  /** The round samples of a large cluster; null for any other kind of recording. */
  readonly samples: RoundSamples | null
  /** A load replaces the trace. With round samples it has its size and rounds, but no events. */
  readonly trace: Trace
  /** Message contents and timers. A load replaces them. */
  readonly details: Details
  /** The events of all settled rounds, which may extend past the cursor. */
  readonly events: readonly ClusterEvent[]
  /** The frame at the drawn position. It is mutated in place, so do not retain it. */
  readonly frame: Frame
  /** The drawn position, which may be fractional. */
  readonly shownTick: number
  /** The scenario's schedule. A new object whenever the scenario changes. */
  readonly schedule: FaultSchedule
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
  /** Clears the error being shown. */
  dismiss(): void
  /** The digest of the trace from the start to the cursor. */
  digest(): string
  /** Returns a copy of the frame at the cursor. */
  frameAtCursor(): Frame
}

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
    get kind() {
      return cursor.recording.kind
    },
    get samples() {
      return cursor.recording.samples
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
    get schedule() {
      return scheduleOf(store.get().scenario, registry.faults)
    },
    reportError,
    dismiss: () => store.set({ problem: null }),
    digest: cursor.digest,
    frameAtCursor: cursor.frameAtCursor,
  }
}

/** Opens the run in a URL fragment, or the default scenario if the fragment is missing or invalid. */
export function openRun(fragment: string, options: Omit<RunOptions, 'scenario' | 'shared' | 'problem'>): Run {
  const { registry } = options
  const read = isRunFragment(fragment) ? readFragment(fragment, registry) : null
  if (read?.ok) return createRun({ ...options, scenario: read.value.scenario, shared: read.value })
  return createRun({ ...options, scenario: defaultScenario(registry), problem: read?.problem ?? null })
}

/**
 * The scenario for a first visit. With push-pull, a two-second timeout is enough: a killed node is detected
 * after eight rounds, without false positives. The parameters' defaults are the original system's, where it
 * takes twenty; they cannot change because links omit them. A fixed latency lets each round end with its
 * replies delivered.
 */
const DEFAULT_SCENARIO = {
  params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 },
}

function defaultScenario(registry: Registry): Scenario {
  const read = readScenario(DEFAULT_SCENARIO, registry)
  if (!read.ok) throw new Error('the opening scenario is no scenario')
  return read.value
}
