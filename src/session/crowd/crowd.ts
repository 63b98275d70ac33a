/**
 * The session for a large cluster ("crowd") of thousands of nodes. It stores a round sample of the focus
 * member for each round, so that any round can be shown again. Acting in the past restarts the cluster and
 * replays it to that point. The session stays, paused, while its dialog is closed.
 */
import { ok, type Result } from '../../sim/core/result.ts'
import { readAction, type Scenario, withAction } from '../../sim/core/scenario.ts'
import type { GossipMode } from '../../sim/core/spread-theory.ts'
import type { BlockPosition } from '../../sim/engine/fast/belief-blocks.ts'
import { supportsFastEngine } from '../../sim/engine/fast/fast-engine.ts'
import type { RoundSample } from '../../sim/engine/fast/round-sample.ts'
import type { CrowdWorkers } from '../../sim/engine/workers/crowd/crowd-workers.ts'
import { startCrowdWorkers } from '../../sim/engine/workers/crowd/start-crowd.ts'
import { FAULTS } from '../../sim/faults/registry.ts'
import { sameScenario } from '../equality.ts'
import type { Watched } from '../store.ts'
import { createCrowdDriver } from './driver.ts'
import { shardsFor } from './shards.ts'
import {
  type CrowdHistoryEntry,
  type CrowdState,
  type CrowdView,
  createCrowdStore,
  hasStopped,
  pushCrowdHistory,
  shownSampleOf,
  withMark,
} from './state.ts'

/** An action to apply, and when. */
export interface CrowdActionRequest {
  /** The unvalidated action. */
  readonly raw: object
  /** Null means the end of the shown round, or the next round boundary that is still possible. */
  readonly tick: number | null
  /** The sample being shown. */
  readonly now: RoundSample
  /** The rounds that the workers have run or are running. An action at the present comes after them. */
  readonly ordered: number
}

/** The effect of an action. */
export interface CrowdActionResult {
  readonly scenario: Scenario
  /** The first round that changes. */
  readonly round: number
  /** Whether the cluster must be replayed from the start. */
  readonly isAnew: boolean
  readonly change: Partial<CrowdState> & Pick<CrowdState, 'samples'>
}

const FAULT_REGISTRY = { faults: FAULTS }

/** Schedules an action. Later actions that were already shown are dropped; those still to come stay. */
function applyCrowdAction(
  state: CrowdState,
  { raw, tick, now, ordered }: CrowdActionRequest,
): Result<CrowdActionResult> {
  const { nodes, actions, params } = state.scenario
  const isLast = state.shown === state.samples.length - 1
  const seen = Math.max(state.samples.at(-1)?.round ?? now.round, ordered)
  const at = tick ?? (isLast ? seen : now.round) * params.ticksPerRound
  const action = readAction({ ...raw, at }, { faults: FAULTS, nodes })
  if (!action.ok) return action
  const kept = actions.filter((earlier) => earlier.at <= at || earlier.at >= seen * params.ticksPerRound)
  const scenario = withAction({ ...state.scenario, actions: kept }, action.value)
  const round = Math.min(seen, Math.floor(at / params.ticksPerRound))
  // A fault that the fast engine does not support needs the traced engine, which has to start from tick 0.
  const isAnew =
    round < seen ||
    hasStopped(state) ||
    shardsFor(state.scenario, state.shards) !== shardsFor(scenario, state.shards) ||
    supportsFastEngine(state.scenario, FAULT_REGISTRY) !== supportsFastEngine(scenario, FAULT_REGISTRY)
  const samples = state.samples.filter((sample) => sample.round <= round)
  const marks = state.marks.filter((mark) => mark <= round)
  const shown = Math.min(state.shown, samples.length - 1)
  const awaited = isAnew ? { round: 0, until: round } : null
  const change = {
    scenario,
    samples,
    shown,
    left: now,
    marks,
    awaited,
    isNext: false,
    lost: null,
    fits: null,
  }
  return ok({ scenario, round, isAnew, change })
}

export {
  type BeliefBlocks,
  BLOCK_KINDS,
  type BlockPosition,
  blockSide,
  OBSERVER_DOWN,
} from '../../sim/engine/fast/belief-blocks.ts'
export type { RoundSample } from '../../sim/engine/fast/round-sample.ts'
export { CONVERGED_FRACTION, type CrowdState, hasStopped, shownSampleOf } from './state.ts'

export interface Crowd extends Watched<{ readonly state: CrowdState | null }> {
  /**
   * Replaces the cluster with one for a validated scenario. `gossipMode` is null if there is no theory for it.
   */
  begin(scenario: Scenario, gossipMode: GossipMode | null, shards?: number): void
  /** Opens a shared view, runs to the end of `round` and pauses there. */
  open(view: CrowdView, round: number, gossipMode: GossipMode | null, shards?: number): void
  play(): void
  pause(): void
  /** Sets the speed in rounds per second. */
  setSpeed(perSecond: number): void
  /** Shows the next round, running it if necessary. */
  step(): void
  /** Shows a stored round by its index among the samples. */
  show(index: number): void
  /** Changes the focus member. Its earlier rounds are backfilled by another worker. */
  setFocus(member: number): void
  /** Selects a node, or none. */
  selectNode(node: number | null): void
  /** Samples the belief matrix with one block in detail, or stops with null. */
  selectBlock(block: BlockPosition | null): void
  /** Follows the focus member's next timestamp. */
  follow(): void
  /**
   * Injects a fault and shows the following round. `tick` defaults to the end of the shown or running round.
   * Returns null if there is no cluster yet.
   */
  inject(raw: object, tick?: number | null): Result<Scenario> | null
  /** Returns to the cluster before the last action or restart, at its last shown round. */
  undo(): void
  /** Reverses the last undo. */
  redo(): void
}

/** Real time, at the default round length. */
const DEFAULT_ROUNDS_PER_SECOND = 4

export function createCrowd(start: (shards?: number) => CrowdWorkers = startCrowdWorkers): Crowd {
  const store = createCrowdStore()
  const { state: current, change } = store
  const { runner, playback, backfill, theory, step } = createCrowdDriver(store, start)
  let gossipMode: GossipMode | null = null
  /** A playing cluster gets the new data with its next round; a paused one has to ask for it. */
  const refreshIfPaused = (): void => {
    if (!current()?.playing) void runner.run(0)
  }
  /** The round being run to, or else the last one stored. */
  const lastRound = (): number => Math.max(runner.wanted(), current()?.samples.at(-1)?.round ?? 0)

  const begin = (
    crowd: CrowdHistoryEntry,
    playing: boolean,
    stacks: Pick<CrowdState, 'history' | 'undone'>,
  ): void => {
    const { view, round, samples, shards } = crowd
    runner.restart(shardsFor(view.scenario, shards))
    backfill.cancel()
    gossipMode = crowd.gossipMode
    theory.begin(gossipMode)
    runner.want(round)
    const { perSecond = DEFAULT_ROUNDS_PER_SECOND, block = null } = current() ?? {}
    const seen = { samples, shown: samples.length - 1, left: null, isNext: false, awaited: null, past: null }
    const noErrors = { theory: null, slowRound: null, lost: null, fits: null }
    store.renew({ ...view, ...seen, ...noErrors, ...stacks, block, playing, perSecond, shards })
    // Show round 0, before any message, while the first round is being computed.
    void runner.run(0)
  }
  /** A cluster that failed before showing anything is not added to the history. */
  const pushHistory = (
    history: readonly CrowdHistoryEntry[],
    state: CrowdState,
  ): readonly CrowdHistoryEntry[] =>
    shownSampleOf(state) === null && hasStopped(state)
      ? history
      : pushCrowdHistory(history, state, lastRound(), gossipMode)
  /** Starts another cluster and adds the current one to the undo history. */
  const replace = (next: Omit<CrowdHistoryEntry, 'samples'>, playing: boolean): void => {
    const old = current()
    const { history = [], undone = [] } = old ?? {}
    const isOther = old !== null && !sameScenario(old.scenario, next.view.scenario)
    begin(
      { ...next, samples: [] },
      playing,
      isOther ? { history: pushHistory(history, old), undone: [] } : { history, undone },
    )
  }

  return {
    get: store.get,
    watch: store.watch,
    play: playback.play,
    step,
    begin(scenario, known, shards = 1) {
      // Only node 0 starts a rumour. Otherwise pick a member away from the drawing's edge and from the line
      // between two halves.
      const member = scenario.protocol === 'rumour' ? 0 : Math.floor((7 * scenario.nodes) / 12)
      replace(
        { view: { scenario, member, close: null, marks: [0] }, round: 0, gossipMode: known, shards },
        true,
      )
    },
    open: (view, round, known, shards = 1) => replace({ view, round, gossipMode: known, shards }, false),
    undo() {
      const state = current()
      const last = state?.history.at(-1)
      if (state && last)
        begin(last, false, { history: state.history.slice(0, -1), undone: pushHistory(state.undone, state) })
    },
    redo() {
      const state = current()
      const next = state?.undone.at(-1)
      if (state && next)
        begin(next, false, { history: pushHistory(state.history, state), undone: state.undone.slice(0, -1) })
    },
    pause: () => change({ playing: false }),
    setSpeed: (perSecond) => change({ perSecond }),
    show(index) {
      const last = (current()?.samples.length ?? 0) - 1
      change({ shown: Math.max(0, Math.min(last, index)), isNext: false, playing: false })
    },
    setFocus(member) {
      const state = current()
      if (state === null) return
      backfill.cancel()
      // If the focus changes during a replay, still return to the round that was shown.
      runner.want(hasStopped(state) ? (state.samples.at(-1)?.round ?? 0) : lastRound())
      if (hasStopped(state)) runner.restart(shardsFor(state.scenario, state.shards))
      const marks = withMark(state.marks, Math.max(runner.wanted(), runner.reached()))
      change({ member, samples: [], shown: -1, left: shownSampleOf(state), marks, lost: null, fits: null })
      void runner.run(0)
    },
    selectNode(close) {
      change({ close })
      if (close !== null) refreshIfPaused()
    },
    selectBlock(block) {
      change({ block })
      if (block !== null) refreshIfPaused()
    },
    follow() {
      const { marks = [], samples = [] } = current() ?? {}
      change({ marks: withMark(marks, lastRound()), shown: samples.length - 1, isNext: false })
      playback.play()
    },
    inject(raw, tick = null) {
      const state = current()
      const now = state && shownSampleOf(state)
      if (state === null || now === null) return null
      const done = applyCrowdAction(state, { raw, tick, now, ordered: runner.ordered() })
      if (!done.ok) return done
      const { scenario, round, isAnew, change: cut } = done.value
      const history = pushHistory(state.history, state)
      if (isAnew) runner.restart(shardsFor(scenario, state.shards))
      // If a request is pending, the call below does nothing, so record the target round.
      runner.want(round + 1)
      // The rounds being backfilled have changed too.
      if (cut.samples.length === 0) backfill.cancel()
      change({ ...cut, history, undone: [] })
      void runner.run(1)
      return ok(scenario)
    },
  }
}

/** The page's instance. */
export const crowd = createCrowd()
