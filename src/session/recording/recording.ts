/**
 * A recording connects what is known of a run to the engine that computes it. It settles rounds on demand,
 * replays evicted ones, and is rewritten when the scenario changes. This file has the interface and the full
 * trace; `samples/sample-recording.ts` has the round samples.
 */

import { scheduleOf } from '../../sim/core/actions/schedule.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import type { MessageStorm } from '../../sim/core/user-code/message-storm.ts'
import type { Engine, EngineListener } from '../../sim/engine/engine.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { createRunEventReader } from '../../sim/trace/queries/run-events.ts'
import { createTrace, type RoundSpan, type Trace, type TraceChunk } from '../../sim/trace/trace.ts'
import { unlessAborted } from '../commands/command-queue.ts'
import type { RoundSamples } from '../samples/round-samples.ts'
import { createDetails, type Details } from './details.ts'

/**
 * A full trace has every message and change of belief. Round samples have the beliefs about one member. An
 * incident has what a real cluster logged, and no engine: see `incident/replay.ts`.
 */
export type RecordingKind = 'trace' | 'samples' | 'incident'

/** The traced engine runs as many nodes as its registry allows, and the fast engine runs more. */
export function recordingKindOf({ nodes }: Pick<Scenario, 'nodes'>, traced: Registry): RecordingKind {
  return nodes > traced.maximumNodes ? 'samples' : 'trace'
}

export interface Recording {
  readonly kind: RecordingKind
  readonly samples: RoundSamples | null
  readonly trace: Trace
  /** Message contents and timers. */
  readonly details: Details
  /** The events so far. */
  readonly events: readonly ClusterEvent[]
  /** Why no round follows the trace's last, if messages multiplied in it. */
  readonly storm?: MessageStorm | null
  /** Starts the nodes, so that the first position can be drawn. */
  start(): Promise<void>
  /** Moves a preview's nodes into their own workers now. */
  handOver?(): Promise<unknown>
  /**
   * Settles the rounds before `round` in batches, notifying after each. Stops early if `wanted` returns
   * false.
   */
  settle(round: number, wanted?: () => boolean): Promise<void>
  /** Like `settle`, at background priority. */
  settleInBackground(round: number): Promise<void>
  /**
   * Ensures that the rounds from just before `round` to `last` are in memory. Resolves to whether the
   * replayed digests match.
   */
  ensureInMemory(round: number, wanted?: () => boolean, last?: number): Promise<boolean>
  /** Switches to a scenario that differs from `tick` on. It may recompute the rounds before `round` at once. */
  fork(scenario: Scenario, tick: number, round: number): Promise<void>
  /** The first position from `tick` on at which the cursor can rest. */
  restingTick(tick: number): number
  /** Where playback that is drawn at `tick` can stop or take an action without recomputing much. */
  presentTick(tick: number): number
  /** The round that forward playback needs settled, at a position given in rounds. */
  roundToPrefetch(position: number, roundsPerSecond: number): number
  /** Called when the cursor or the view state has changed. */
  refresh(): void
  dispose(): void
}

export type StartEngine = (scenario: Scenario, listener: EngineListener) => Engine

/** Rounds per request, so that a long seek shows progress and can be cancelled. */
export const BATCH_ROUNDS = 32

/** How many rounds playback needs in reserve so that it does not stall. */
export function prefetchRounds(roundsPerSecond: number): number {
  return Math.min(2 + Math.ceil(roundsPerSecond / 4), 16)
}

export interface MemoryLimits {
  /** The trace's memory budget. Defaults to TRACE_BUDGET_BYTES. */
  readonly budgetBytes: number | undefined
  /** Whether the memory guard is on for the current move. */
  isGuarded(): boolean
}

interface RecordingOptions extends MemoryLimits {
  readonly scenario: Scenario
  readonly registry: Registry
  readonly startEngine: StartEngine
  readonly listener: EngineListener
  /** Called whenever the trace has changed. */
  onChange(): void
  /** Called when message contents and timers have arrived. */
  onDetails(): void
}

/** Starts an engine with an empty trace. */
export function createTraceRecording(options: RecordingOptions): Recording {
  const { scenario, registry, listener, onChange, isGuarded } = options
  const protocol = scenarioDeclaration(scenario, registry)
  let schedule = scheduleOf(scenario, registry.faults)
  const trace = createTrace({
    nodes: scenario.nodes,
    ticksPerRound: scenario.params.ticksPerRound,
    notes: protocol.notes?.length,
    absent: schedule.absent,
    budgetBytes: options.budgetBytes,
  })
  const readRunEvents = createRunEventReader(trace, protocol)
  // Read the events from the first round on, before a small budget can evict any.
  readRunEvents(schedule)
  // A terminated worker never answers, so calls to the engine end with the recording.
  const life = new AbortController()
  const { signal } = life
  const engine = options.startEngine(scenario, {
    crashed(crash) {
      details.cut(Math.floor(crash.tick / trace.ticksPerRound))
      listener.crashed(crash)
    },
    failed(message) {
      // A failed engine returns no rounds, so `settle` would loop forever.
      life.abort()
      listener.failed(message)
    },
  })

  let storm: MessageStorm | null = null
  const stormInForce = (): MessageStorm | null => (storm?.isPrecaution && !isGuarded() ? null : storm)
  const append = (chunks: readonly TraceChunk[]): void => {
    for (const chunk of chunks) trace.append(chunk)
    onChange()
  }
  const settle = async (
    round: number,
    wanted: () => boolean = () => true,
    inBackground = false,
  ): Promise<void> => {
    while (!signal.aborted && !stormInForce() && trace.rounds < round && wanted()) {
      const until = Math.min(round, trace.rounds + BATCH_ROUNDS)
      const chunks = await unlessAborted(engine.advance(until, inBackground, isGuarded()), signal)
      if (chunks === null) return
      append(chunks)
      storm = trace.rounds < until && engine.storm ? await unlessAborted(engine.storm(), signal) : null
    }
  }

  /** Replays evicted rounds in batches, starting at a keyframe. */
  const replay = async (span: RoundSpan, wanted: () => boolean = () => true): Promise<boolean> => {
    let same = true
    for (let missing = trace.missing(span); missing !== null && same; missing = trace.missing(span)) {
      const until = Math.min(missing.to, missing.from + BATCH_ROUNDS)
      const chunks = await unlessAborted(engine.replay(missing.from, until), signal)
      if (chunks === null || !wanted()) return same
      same = trace.restore(chunks, span)
      onChange()
    }
    return same
  }

  const details = createDetails(trace, (round) => engine.inspect(round), options.onDetails)

  return {
    kind: 'trace',
    samples: null,
    trace,
    details,
    get events() {
      return readRunEvents(schedule)
    },
    get storm() {
      return stormInForce()
    },
    start: () => settle(1),
    handOver: async () => engine.handOver && unlessAborted(engine.handOver(), signal),
    settle: (round, wanted) => settle(round, wanted),
    settleInBackground: (round) => settle(round, undefined, true),
    // A message on screen may have been sent this many rounds earlier.
    ensureInMemory: (round, wanted, last = round) =>
      replay({ from: round - 1 - schedule.flightRounds, to: last + 1 }, wanted),
    async fork(next, tick, round) {
      schedule = scheduleOf(next, registry.faults)
      const from = await unlessAborted(engine.fork(next, tick), signal)
      if (from === null) return
      await replay({ from, to: from })
      // Recompute the shown rounds before cutting the trace, so that there is always something to draw.
      const chunks = await unlessAborted(engine.advance(Math.max(round, from), false, isGuarded()), signal)
      if (chunks === null) return
      storm = null
      trace.cut(from)
      details.cut(from)
      append(chunks)
    },
    restingTick: (tick) => tick,
    presentTick: (tick) => tick,
    roundToPrefetch: (position, roundsPerSecond) => Math.floor(position) + prefetchRounds(roundsPerSecond),
    refresh: () => undefined,
    dispose() {
      life.abort()
      engine.dispose()
    },
  }
}
