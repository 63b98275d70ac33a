/** Manages the current recording: starts a new one, or rewrites it from where the scenario changed. */
import type { InputError } from '../sim/core/result.ts'
import { type Registry, type Scenario, withAction } from '../sim/core/scenario.ts'
import type { Crash } from '../sim/engine/engine.ts'
import { type Cursor, createCursor } from './player/cursor.ts'
import type { PlayerState } from './player/player-state.ts'
import { createTraceRecording, type Recording, recordingKindOf, type StartEngine } from './recording.ts'
import { atScaleOf, type Device, workersOn } from './samples/limits.ts'
import type { StartWorkers } from './samples/runner.ts'
import { createSampleRecording } from './samples/sample-recording.ts'
import type { SampleView } from './samples/sampler.ts'
import type { RunState } from './state.ts'
import type { Store } from './store.ts'
import type { ViewState, ViewStateStore } from './view-state.ts'

interface RecorderOptions {
  readonly store: Store<RunState>
  readonly viewState: ViewStateStore
  readonly registry: Registry
  readonly startEngine: StartEngine
  readonly startWorkers: StartWorkers | undefined
  readonly device: Device
  /** The trace's memory budget. Defaults to TRACE_BUDGET_BYTES. */
  readonly budgetBytes: number | undefined
  /** Called when the frame or the recording has changed. Both are mutated in place, so no store says so. */
  announce(): void
}

export interface Recorder {
  readonly cursor: Cursor
  /** Starts recording another scenario, which has been shown up to `seenTick`. */
  begin(scenario: Scenario, seenTick: number): void
  /** Switches to a scenario that differs from `tick` on. The cursor stays, up to `seenTick`. */
  rewrite(scenario: Scenario, tick: number, seenTick: number): Promise<void>
}

/** Starts recording the store's scenario. */
export function createRecorder({
  store,
  viewState,
  device,
  startWorkers,
  announce,
  ...options
}: RecorderOptions): Recorder {
  const onError = (error: InputError): void => store.set({ error })
  const recordCrash = (crash: Crash): void => {
    let { scenario, crashes } = store.get()
    if (!crash.recurs)
      for (const node of crash.nodes) scenario = withAction(scenario, { at: crash.tick, kind: 'crash', node })
    store.set({ scenario, crashes: [...crashes, crash] })
  }
  /** Starts a recording. Crashes before it becomes the current one are collected in `early`. */
  const start = (scenario: Scenario, early: Crash[] = []): Recording => {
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
    const recording: Recording =
      recordingKindOf(scenario, options.registry) === 'samples'
        ? createSampleRecording({
            scenario,
            workers: workersOn(device, scenario),
            startWorkers,
            view: () => sampleViewOf(scenario, cursor.store.get(), viewState.get()),
            onChange,
            onDetails: announce,
            onFailure,
            onError,
            onLoadError: () => onFailure(null),
          })
        : createTraceRecording({
            ...options,
            scenario,
            listener: {
              crashed: (crash) => (isShown() ? recordCrash(crash) : early.push(crash)),
              failed: () => onFailure(null),
            },
            onChange,
            onDetails: announce,
          })
    return recording
  }
  const cursor = createCursor(start(store.get().scenario), onError, announce)
  store.set({ kind: cursor.recording.kind })
  cursor.store.watch(() => cursor.recording.refresh())
  viewState.watch(() => {
    // A comparison needs both traces.
    if (cursor.recording.kind !== 'trace') viewState.set({ twin: null })
    cursor.recording.refresh()
  })

  /** A new node count needs a new recording, which replaces the old one once it has caught up. */
  const grow = async (scenario: Scenario, round: number, seenTick: number): Promise<void> => {
    const early: Crash[] = []
    const larger = start(scenario, early)
    await larger.settle(Math.max(1, round))
    cursor.recording.dispose()
    viewState.fit(scenario.nodes)
    cursor.continueIn(larger, seenTick)
    store.set({ scenario, kind: larger.kind, error: null })
    early.forEach(recordCrash)
  }

  return {
    cursor,
    begin(scenario, seenTick) {
      cursor.recording.dispose()
      cursor.open(start(scenario), seenTick)
      store.set({ kind: cursor.recording.kind })
    },
    async rewrite(scenario, tick, seenTick) {
      const { recording, shownTick } = cursor
      const { ticksPerRound, nodes } = recording.trace
      const cursorTick = Math.min(Math.max(cursor.store.get().cursorTick, shownTick), seenTick)
      const round = Math.ceil(cursorTick / ticksPerRound)
      if (scenario.nodes !== nodes) return grow(scenario, round, seenTick)
      store.set({ scenario, error: null })
      await cursor.awaitRewrite(recording.fork(scenario, tick, round))
      cursor.rewind(tick, seenTick)
    },
  }
}

/** Returns what a large cluster has to be sampled for. */
function sampleViewOf(
  { nodes, protocol, params }: Scenario,
  { cursorTick, shownTick, destinationTick, playing }: PlayerState,
  { focus, selected, followed }: ViewState,
): SampleView {
  const roundAt = (tick: number): number => Math.floor(tick / params.ticksPerRound)
  // The default is away from the drawing's edge and from the line between two halves.
  const member = focus ?? selected ?? followed?.member ?? Math.floor((7 * nodes) / 12)
  return {
    round: roundAt(cursorTick),
    shownRound: roundAt(shownTick),
    destination: destinationTick === null ? null : roundAt(destinationTick),
    playing,
    member: atScaleOf({ protocol })?.onlyMember ?? (member < nodes ? member : 0),
    node: selected,
  }
}
