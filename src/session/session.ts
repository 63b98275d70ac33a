/**
 * The session: one run as the page sees it. It owns the scenario, the cursor and the view state, and every
 * user action goes through it.
 */

import { type FaultSchedule, scheduleOf } from '../sim/core/actions/schedule.ts'
import type { Declaration } from '../sim/core/protocol.ts'
import type { InputError, Result } from '../sim/core/result.ts'
import type { Registry, Scenario } from '../sim/core/scenario.ts'
import { scenarioDeclaration, withUndeclaredKinds } from '../sim/core/user-code/custom-protocol.ts'
import type { Frame } from '../sim/trace/frame.ts'
import type { Incident } from '../sim/trace/incident.ts'
import type { ClusterEvent } from '../sim/trace/queries/cluster-event.ts'
import type { Trace } from '../sim/trace/trace.ts'
import { type BranchCommands, createBranchCommands } from './commands/branch-commands.ts'
import { createCommands } from './commands/command-queue.ts'
import { createRunHistory, type History } from './commands/history.ts'
import { createMessageLoss, type MessageLoss } from './commands/lose-message.ts'
import { createReconciler } from './commands/reconciler.ts'
import { createScheduleCommands, type ScheduleCommands } from './commands/schedule-commands.ts'
import { createVisitCommands, type VisitCommands } from './commands/visit-commands.ts'
import { createRaceCommands, type RaceCommands } from './comparison/race-commands.ts'
import { defaultScenario } from './default-scenario.ts'
import { createIncidentCommands, type IncidentCommands, withIncidents } from './incident/commands.ts'
import type { Replay } from './incident/replay.ts'
import type { Controls } from './player/controls.ts'
import { createPlayer, type Player } from './player/player.ts'
import type { Details } from './recording/details.ts'
import { createMemoryGuard, type MemoryGuard } from './recording/memory-guard.ts'
import { createRecorder } from './recording/recorder.ts'
import type { RecordingKind, StartEngine } from './recording/recording.ts'
import { createRerunCommands, type RerunCommands } from './rerun/commands.ts'
import { type Device, megabytesToConfirm, withLargeClusters } from './samples/limits.ts'
import type { RoundSamples } from './samples/round-samples.ts'
import type { StartWorkers } from './samples/runner.ts'
import { runsOriginalRule, stormPauseAfter } from './script/original-rule.ts'
import { firstScriptCrash } from './script/script-crash.ts'
import { isRunFragment, readFragment, type SharedRun } from './share/link.ts'
import { createShareCommands, type ShareCommands } from './share/share-commands.ts'
import { initialRunState, type RunState } from './state.ts'
import { positionAfterAction } from './steps/steps.ts'
import { createCounter, createStore, type Watched } from './store.ts'
import { watchAccusations } from './topic/accused.ts'
import { followedIn } from './topic/followed.ts'
import { topicOf } from './topic/topic.ts'
import { isTruthHidden, observerOf } from './view-as.ts'
import { createViewState, type ViewState, type ViewStateStore } from './view-state.ts'

/**
 * The state and commands that are valid whichever recording is shown: a simulated run or an incident from real
 * logs. It deliberately has no `frame`. While an incident is open, that frame would belong to the hidden simulated
 * run, and a view could show it by mistake.
 */
export type Session = Common & Shown

/** A session with its simulated run. Only what owns that run, such as a lesson or the API, keeps it during an incident. */
export type Run = Session & Simulation & Recorded

/**
 * A session as a component receives it. It lacks the `Recorded` members, which change without a render. `useLive`
 * subscribes to them and returns the whole session.
 */
export type SessionHandle = Common & ({ readonly simulation: RunHandle; readonly replay: null } | Replaying)

export type RunHandle = SessionHandle & Simulation

/** The whole session or run behind a handle. */
export type Live<Handle> = Handle extends RunHandle ? Run : Session

/** Reads a run without subscribing to it: in an event handler, an effect or a painter, but never to render. */
export const peek = <Handle extends SessionHandle>(run: Handle) => run as SessionHandle as Live<Handle>

/** The simulated run, or else the replay of the incident behind which it waits. */
type Shown = { readonly simulation: Run; readonly replay: null } | Replaying

interface Replaying {
  readonly simulation: null
  readonly replay: Replay
}

interface Common
  extends BranchCommands,
    History,
    IncidentCommands,
    RaceCommands,
    RerunCommands,
    ScheduleCommands,
    ShareCommands,
    VisitCommands {
  /** The protocols, faults and node count of a run with a full trace, as in a lesson or a comparison. */
  readonly registry: Registry
  /** What `load`, links and files accept: large clusters too. */
  readonly loadRegistry: Registry
  readonly device: Device
  readonly store: Watched<RunState>
  /** Counts every change of what the run shows: its stores, the frame, the recording and an incident's replay. */
  readonly changes: Watched<number>
  /** Resolves when the cursor has reached the position in the link. */
  readonly opened: Promise<unknown>
  /** Moves the cursor of the recording that is shown: the open incident's replay, or else the player. */
  readonly controls: Controls
  /** The selection, the current view and other display state. */
  readonly viewState: ViewStateStore
  /** What is recorded of this run. A load may change it. */
  readonly kind: RecordingKind
  readonly incident: Incident | null
  /** Whether a rerun is fast enough to follow a slider as it moves. */
  canPreview(): boolean
  /** Shows the result's error, if any, and returns the result. */
  reportError<T>(result: Result<T>): Result<T>
  /** Clears the error being shown. */
  dismiss(): void
}

interface Simulation {
  /** Moves the simulated run's cursor. */
  readonly player: Player
  /** The nodes' protocol. A load may replace it. */
  readonly protocol: Declaration
  readonly memoryGuard: MemoryGuard
  /** Null for a second run, whose cursor only follows the page's. */
  readonly loseMessage: MessageLoss['loseMessage'] | null
  /** Makes a program's call. Its moves never stop to ask a person. */
  byProgram<T>(call: () => Promise<T>): Promise<T>
  /** Has the nodes' own workers carry out a command that was just given, instead of a new run's preview. */
  inWorkers<T>(command: Promise<T>): Promise<T>
}

/** The recording and the cursor's place in it. */
interface Recorded {
  /** The scenario's schedule. A new object whenever the scenario changes. */
  readonly schedule: FaultSchedule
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
  /** Whether that frame is still the empty first one, on the way to a later position. */
  readonly isOpening: boolean
  /** The position that the commands have asked for. The cursor may not be there yet. */
  readonly wantedTick: number
  /** The tick of the faults that the paused run has just advanced to show; null once it has moved on. */
  readonly instantTick: number | null
  /** The drawn position, which may be fractional. */
  readonly shownTick: number
  /** The digest of the trace from the start to the cursor; null without a full trace. */
  digest(): string | null
  /** Returns a copy of the frame at the cursor. */
  frameAtCursor(): Frame
}

/** The props of a component that works with both a simulated run and an incident from real logs. */
export interface SessionProps {
  readonly run: SessionHandle
}

/** The props of a component that shows a simulated run. */
export interface RunProps {
  readonly run: RunHandle
}

/** The props of a component that renders with its parent, which has the run from `useLive`. */
export interface LiveProps {
  readonly run: Run
}

export interface RunOptions {
  /** The protocols, faults and node count of the traced engine. A larger cluster runs on the fast engine. */
  readonly registry: Registry
  readonly startEngine: StartEngine
  /** Starts an engine that is ready sooner, for a run that opens or follows a slider. Defaults to `startEngine`. */
  readonly startPreview?: StartEngine
  /** Starts the fast engine. Defaults to Web Workers. */
  readonly startWorkers?: StartWorkers
  readonly device?: Device
  /** A validated scenario. */
  readonly scenario: Scenario
  /** The initial view state. */
  readonly viewState?: Partial<ViewState>
  /** The position and view state from a link. Defaults to the start. */
  readonly shared?: SharedRun
  /** Whether the page chose this run. A file or link then replaces it, unless it has been used. */
  readonly isOpening?: boolean
  /** Set for a second run, which takes its topic from the page's. */
  readonly isFollower?: boolean
  /** An error to show from the start, such as a broken link. */
  readonly error?: InputError | null
  /** The trace's memory budget. Defaults to TRACE_BUDGET_BYTES. */
  readonly budgetBytes?: number | undefined
  /** The run that this one follows, whose memory guard it shares. */
  readonly leader?: Run
  /** The nodes start only after this promise resolves. */
  readonly after?: Promise<unknown>
}

const DEFAULT_DEVICE: Device = { cores: 1, isPhone: false }

/** Creates a session and starts its engine. */
export function createRun({ registry, startEngine, scenario, ...options }: RunOptions): Run {
  const { shared, error = null, budgetBytes, after, startWorkers, device = DEFAULT_DEVICE } = options
  const loadRegistry = withLargeClusters(registry, device)
  const store = createStore<RunState>({ ...initialRunState(scenario), error })
  const viewState = createViewState(options.viewState)
  const changes = createCounter()
  const announce = changes.increment
  const memoryGuard = createMemoryGuard(store, (tick) => player.seek(tick))
  const commands = createCommands(memoryGuard.beginMove)
  const reportError = <T>(result: Result<T>): Result<T> => {
    if (!result.ok) store.set({ error: result.error })
    return result
  }
  // A link that was not confirmed waits, while `scenario` runs in its place.
  const isLinked = shared?.scenario === scenario
  const firstTick = isLinked ? shared.tick : 0
  const recorder = createRecorder({
    store,
    viewState,
    registry,
    firstTick,
    startEngine,
    startPreview: options.startPreview,
    startWorkers,
    device,
    budgetBytes,
    isGuarded: (options.leader?.memoryGuard ?? memoryGuard).isOn,
    announce,
  })
  const { cursor } = recorder
  for (const each of [store, viewState, cursor.store]) each.watch(announce)
  const wanted = createReconciler({ registry, store, viewState }, recorder, firstTick, after)
  const parts = { registry, loadRegistry, store, viewState, cursor, commands, wanted, reportError }
  const { openShared, ...sharing } = createShareCommands(parts, device, options.isOpening ?? false)
  const history = withIncidents(parts, createRunHistory(parts))
  const shown = () => {
    const { trace, schedule, protocol } = run
    const observer = observerOf(parts)
    if (observer !== null)
      return {
        trace,
        schedule,
        protocol,
        topic: { kind: 'observer', member: observer } as const,
        update: null,
      }
    const topic = topicOf({ ...run, frame: cursor.frameAtCursor() })
    const { followsFocus } = cursor.store.get()
    return {
      trace,
      schedule,
      protocol,
      topic: followsFocus ? topic : null,
      update: followsFocus ? followedIn(run) : null,
    }
  }
  const positionAfter = (tick: number): number =>
    run.samples ? wanted.tick : positionAfterAction(run, tick, shown().topic)
  const player: Player = createPlayer(parts, shown, () => {
    const { scenario, crashes } = store.get()
    if (runsOriginalRule(scenario))
      return {
        position: stormPauseAfter(cursor.shownTick, scenario, cursor.recording.trace),
        stopsPrefetch: true,
      }
    const crash = isTruthHidden(parts) ? null : firstScriptCrash(crashes)
    // The debugger shows the selected node's last call.
    return (
      crash && {
        position: crash.position,
        onHit: () => viewState.dispatch({ type: 'select', node: crash.node }),
      }
    )
  })
  const scheduling = createScheduleCommands(parts, positionAfter)
  const loss = createMessageLoss(parts, scheduling, history, shown)
  const opened = Promise.resolve(shared && (isLinked ? openShared : sharing.openLink)(shared))

  const run: Common & Simulation & Recorded & Record<keyof Shown, unknown> = {
    ...createBranchCommands(parts),
    ...createIncidentCommands(parts, announce),
    ...createRaceCommands(parts, history),
    ...createRerunCommands(parts),
    ...scheduling,
    ...createVisitCommands(parts),
    ...sharing,
    undo: () => commands.run(() => loss.undo()),
    redo: () => commands.run(() => loss.redo()),
    reset: () => commands.run(history.reset),
    canPreview: () => recorder.canPreview(wanted.scenario, wanted.tick),
    registry,
    loadRegistry,
    device,
    store,
    changes,
    viewState,
    opened,
    player,
    get controls() {
      return store.get().replay ?? player
    },
    get protocol() {
      const declared = scenarioDeclaration(store.get().scenario, registry)
      return withUndeclaredKinds(declared, cursor.recording.trace.undeclaredKinds)
    },
    get kind() {
      return store.get().replay ? 'incident' : cursor.recording.kind
    },
    get simulation() {
      return store.get().replay ? null : run
    },
    get replay() {
      return store.get().replay
    },
    get incident() {
      return store.get().replay?.incident ?? null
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
    get isOpening() {
      return cursor.frame.tick === 0 && wanted.tick >= 1
    },
    get wantedTick() {
      return wanted.tick
    },
    get instantTick() {
      return wanted.instantTick
    },
    get shownTick() {
      return cursor.shownTick
    },
    get schedule() {
      return scheduleOf(store.get().scenario, registry.faults)
    },
    memoryGuard,
    loseMessage: options.isFollower ? null : loss.loseMessage,
    byProgram: memoryGuard.byProgram,
    async inWorkers(command) {
      const [result] = await Promise.all([command, recorder.handOver()])
      // A command that had to wait for its turn may have opened another run since.
      await recorder.handOver()
      return result
    },
    reportError,
    dismiss: () => store.set({ error: null }),
    digest: cursor.digest,
    frameAtCursor: cursor.frameAtCursor,
  }
  watchAccusations(run, options.isFollower ?? false)
  return run as Run
}

/**
 * Opens the run in a URL fragment, or the default scenario if the fragment is missing or invalid. A cluster
 * that needs much memory starts only when the user agrees, unless it `isConfirmed` already. `opening` gives the
 * default scenario another size and a position to open at.
 */
export function openRun(
  fragment: string,
  {
    isConfirmed,
    opening,
    ...options
  }: Omit<RunOptions, 'scenario' | 'shared' | 'error'> & {
    readonly isConfirmed?: boolean
    readonly opening?: { readonly nodes: number; readonly tick: number } | undefined
  },
): Run {
  const { registry, device = DEFAULT_DEVICE } = options
  const read = isRunFragment(fragment) ? readFragment(fragment, withLargeClusters(registry, device)) : null
  if (!read?.ok) {
    const scenario = defaultScenario(registry, opening?.nodes)
    const start = opening && { shared: { scenario, tick: opening.tick, viewState: {}, digest: null } }
    return createRun({ ...options, ...start, scenario, isOpening: true, error: read?.error ?? null })
  }
  const shared = read.value
  const asks = !isConfirmed && megabytesToConfirm(shared.scenario, registry, device) !== null
  return createRun({ ...options, scenario: asks ? defaultScenario(registry) : shared.scenario, shared })
}
