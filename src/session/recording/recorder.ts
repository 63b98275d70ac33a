/** Manages the current recording: starts a new one, or rewrites it from where the scenario changed. */

import type { InputError } from '../../sim/core/result.ts'
import { type Registry, type Scenario, withAction } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import type { Crash } from '../../sim/engine/engine.ts'
import { type Cursor, createCursor } from '../player/cursor.ts'
import type { PlayerState } from '../player/player-state.ts'
import { atScaleOf, type Device, workersOn } from '../samples/limits.ts'
import type { StartWorkers } from '../samples/runner.ts'
import { createSampleRecording } from '../samples/sample-recording.ts'
import type { SampleView } from '../samples/sampler.ts'
import { closingIncident, type RunState } from '../state.ts'
import type { Store } from '../store.ts'
import { sampledMember } from '../topic/topic.ts'
import type { ViewState, ViewStateStore } from '../view-state.ts'
import { divergence } from './divergence.ts'
import {
  createTraceRecording,
  type MemoryLimits,
  type Recording,
  recordingKindOf,
  type StartEngine,
} from './recording.ts'

interface RecorderOptions extends MemoryLimits {
  readonly store: Store<RunState>
  readonly viewState: ViewStateStore
  readonly registry: Registry
  /** The position that the first run opens at. */
  readonly firstTick: number
  readonly startEngine: StartEngine
  readonly startPreview?: StartEngine | undefined
  readonly startWorkers: StartWorkers | undefined
  readonly device: Device
  /** Called when the frame or the recording has changed. Both are mutated in place, so no store says so. */
  announce(): void
}

export interface Recorder {
  readonly cursor: Cursor
  /** Drops the recording for an empty one of another scenario, to be shown at `tick`. `state` changes along with it. */
  open(scenario: Scenario, tick: number, state: Partial<RunState>): void
  /** Ends the preview of a run that has just opened. A rerun keeps its own, because its slider may move again. */
  handOver(): Promise<unknown>
  /**
   * Makes the recording that of a scenario. It is forked if possible. Otherwise another is recorded up to `tick`,
   * and only then shown. Resolves to false, with the old one in place, if that was aborted or has failed.
   */
  record(scenario: Scenario, tick: number, isRerun: boolean, signal: AbortSignal): Promise<boolean>
  /** Whether one thread would reach `tick` in only a moment. */
  canPreview(scenario: Scenario, tick: number): boolean
  /** The first position from `tick` on at which a scenario's cursor can rest. */
  restingTick(scenario: Scenario, tick: number): number
}

/** A recording that is not shown yet. */
interface Replacement {
  readonly scenario: Scenario
  readonly recording: Recording
  readonly crashes: readonly Crash[]
  /** The position that it is being computed for. */
  tick: number
}

/** The most work that a preview may take: rounds × nodes × (nodes + NODE_COST). It allows 64 nodes 100 rounds. */
const MAX_PREVIEW_COST = 800_000
/** What a node's round costs apart from its list, in list entries. */
const NODE_COST = 60
/** Rounds between two reports of a slow replacement's progress. */
const PROGRESS_ROUNDS = 8

const FRESH_RUN = { failure: null, crashes: [], rerunProgress: null } as const

/** Starts recording the store's scenario. */
export function createRecorder({
  store,
  viewState,
  device,
  firstTick,
  startEngine,
  startPreview = startEngine,
  startWorkers,
  announce,
  ...options
}: RecorderOptions): Recorder {
  /** It outlives an aborted call of `record`, so that a step during a slow rerun does not restart it. */
  let replacement: Replacement | null = null
  let showsRerun = false
  const onError = (error: InputError): void => store.set({ error })
  const recordCrash = (crash: Crash): void => {
    let { scenario, wantedScenario, crashes } = store.get()
    // A script's crash is reported again if the engine repeats its round after a storm.
    const isSame = ({ tick, nodes }: Crash): boolean => tick === crash.tick && nodes[0] === crash.nodes[0]
    if (crash.recurs && crashes.some(isSame)) return
    const isWanted = scenario === wantedScenario
    if (!crash.recurs)
      for (const node of crash.nodes) scenario = withAction(scenario, { at: crash.tick, kind: 'crash', node })
    store.set({ scenario, crashes: [...crashes, crash], ...(isWanted && { wantedScenario: scenario }) })
  }
  const isTraced = (scenario: Scenario): boolean => recordingKindOf(scenario, options.registry) === 'trace'
  const canPreview: Recorder['canPreview'] = (scenario, tick) => {
    const { nodes, code } = scenario
    // Only the mesh isolates a script's nodes, and a comparison would restart its own mesh for every value.
    if (code !== undefined || viewState.get().twin !== null) return false
    return isTraced(scenario) && roundsTo(scenario, tick) * nodes * (nodes + NODE_COST) <= MAX_PREVIEW_COST
  }
  /** Starts a recording. Crashes before it becomes the current one are collected in `early`. */
  const start = (scenario: Scenario, isPreview: boolean, early: Crash[] = []): Recording => {
    const isShown = (): boolean => cursor.recording === recording
    const onFailure = (failure: InputError | null): void => {
      if (!isShown()) return
      cursor.store.set({ playing: false })
      store.set({ status: 'failed', failure })
    }
    const onChange = (): void => {
      if (!isShown()) return
      cursor.store.set({ settledRounds: recording.trace.rounds })
      store.set({ status: 'ready', failure: null })
      announce()
    }
    const position = (): PlayerState => {
      if (replacement?.recording !== recording) return cursor.store.get()
      return { ...cursor.store.get(), cursorTick: replacement.tick, shownTick: replacement.tick }
    }
    const recording: Recording =
      recordingKindOf(scenario, options.registry) === 'samples'
        ? createSampleRecording({
            scenario,
            workers: workersOn(device, scenario),
            startWorkers,
            view: () => sampleViewOf(scenario, position(), viewState.get()),
            onChange,
            onDetails: announce,
            onFailure,
            onError,
          })
        : createTraceRecording({
            ...options,
            scenario,
            startEngine: isPreview ? startPreview : startEngine,
            listener: {
              crashed: (crash) => (isShown() ? recordCrash(crash) : early.push(crash)),
              failed: () => onFailure(null),
            },
            onChange,
            onDetails: announce,
          })
    return recording
  }
  const { scenario: first } = store.get()
  const cursor = createCursor(start(first, canPreview(first, firstTick)), onError, announce)
  store.set({ kind: cursor.recording.kind })
  cursor.store.watch(() => cursor.recording.refresh())
  viewState.watch(() => {
    // A comparison needs both traces.
    if (cursor.recording.kind !== 'trace') viewState.set({ twin: null })
    cursor.recording.refresh()
  })

  const dropReplacement = (): void => {
    replacement?.recording.dispose()
    replacement = null
    store.set({ rerunProgress: null })
  }
  // A replacement that has not started may be waiting for a download. That must not hold up the next change.
  store.watch(() => {
    const { wantedScenario, rerunProgress } = store.get()
    if (rerunProgress === 0 && replacement?.scenario !== wantedScenario) dropReplacement()
  })

  const replace: Recorder['record'] = async (scenario, tick, isRerun, signal) => {
    const isPreview = isRerun && canPreview(scenario, tick)
    if (replacement === null) {
      const crashes: Crash[] = []
      const recording = start(scenario, isPreview, crashes)
      replacement = { scenario, recording, crashes, tick }
    }
    replacement.tick = tick
    const { recording, crashes } = replacement
    const { trace } = recording
    // A preview always finishes, so that the picture moves while a slider does.
    const isWanted = (): boolean => replacement !== null && (isPreview || !signal.aborted)
    const { playing, cursorTick } = cursor.store.get()
    const shownTick = playing && tick === cursorTick ? cursor.shownTick : tick
    const rounds = roundsTo(scenario, Math.max(tick, shownTick))
    let settled = -1
    // A recording that has failed settles no more rounds.
    while (settled < trace.rounds && trace.rounds < rounds && isWanted()) {
      settled = trace.rounds
      if (!isPreview) store.set({ rerunProgress: settled / rounds })
      await recording.settle(Math.min(rounds, isPreview ? NEVER : settled + PROGRESS_ROUNDS), isWanted)
    }
    if (trace.rounds > rounds)
      await recording.ensureInMemory(Math.floor(tick / trace.ticksPerRound), isWanted)
    if (!isWanted() || (trace.rounds < rounds && !recording.storm)) return false

    if (scenario.nodes < store.get().scenario.nodes) viewState.fit(scenario.nodes)
    cursor.recording.dispose()
    cursor.continueIn(recording)
    showsRerun = isRerun
    store.set({ ...FRESH_RUN, status: 'ready', scenario, kind: recording.kind })
    cursor.put({ ...cursor.store.get(), cursorTick: tick, shownTick })
    replacement = null
    crashes.forEach(recordCrash)
    return true
  }

  return {
    cursor,
    canPreview,
    restingTick: (scenario, tick) =>
      isTraced(scenario) || tick === 0 ? tick : roundsTo(scenario, tick) * scenario.params.ticksPerRound,
    handOver: async () => showsRerun || cursor.recording.handOver?.(),
    open(scenario, tick, state) {
      dropReplacement()
      viewState.leave()
      if (!isTraced(scenario)) viewState.set({ twin: null })
      store.set({ ...state, ...closingIncident(store.get()), ...FRESH_RUN, status: 'starting', scenario })
      cursor.recording.dispose()
      showsRerun = false
      cursor.open(start(scenario, canPreview(scenario, tick)))
      store.set({ kind: cursor.recording.kind })
    },
    async record(scenario, tick, isRerun, signal) {
      if (replacement?.scenario !== scenario) dropReplacement()
      const shown = store.get().scenario
      const from = shown === scenario ? null : divergence(shown, scenario, options.registry.faults)
      if (from === -1 || (from !== null && isRerun)) return replace(scenario, tick, isRerun, signal)
      const { recording, shownTick, seenTick } = cursor
      store.set({ scenario })
      if (from !== null) {
        const drawn = Math.min(Math.max(cursor.store.get().cursorTick, shownTick), Math.max(seenTick, tick))
        // The engine computes that whole round again, and reports the script's crashes that still happen.
        const roundStart = from - (from % scenario.params.ticksPerRound)
        store.set({
          crashes: store.get().crashes.filter((crash) => !crash.recurs || crash.tick < roundStart),
        })
        await recording.fork(scenario, from, Math.ceil(drawn / scenario.params.ticksPerRound))
        cursor.rewind(from)
      }
      await recording.start()
      return recording === cursor.recording
    },
  }
}

/** How many rounds it takes to show a position. */
function roundsTo({ params }: Scenario, tick: number): number {
  return Math.max(1, Math.ceil(tick / params.ticksPerRound))
}

/** Returns what a large cluster has to be sampled for. */
function sampleViewOf(
  { nodes, protocol, params }: Scenario,
  { cursorTick, shownTick, destinationTick, playing }: PlayerState,
  viewState: ViewState,
): SampleView {
  const roundAt = (tick: number): number => Math.floor(tick / params.ticksPerRound)
  return {
    round: roundAt(cursorTick),
    shownRound: roundAt(shownTick),
    destination: destinationTick === null ? null : roundAt(destinationTick),
    playing,
    member: atScaleOf({ protocol })?.onlyMember ?? sampledMember(viewState, nodes),
    node: viewState.selected,
  }
}
