/**
 * Drives a large cluster: playback timing, backfilling the focus member's earlier rounds, and computing the
 * theoretical curve.
 */

import type { GossipMode } from '../../sim/core/spread-theory.ts'
import type { RoundSample } from '../../sim/engine/fast/round-sample.ts'
import type { CrowdWorkers } from '../../sim/engine/workers/crowd/crowd-workers.ts'
import { type CrowdRunner, createCrowdRunner } from './runner.ts'
import {
  appendSample,
  CONVERGED_FRACTION,
  type CrowdProgress,
  type CrowdStore,
  type CrowdView,
  MAX_ROUND_SAMPLES,
} from './state.ts'

/** The parts that drive a large cluster, wired together. */
export interface CrowdDriver {
  readonly runner: CrowdRunner
  readonly playback: CrowdPlayback
  readonly backfill: CrowdBackfill
  readonly theory: CrowdTheory
  /** Shows the next round, running it if necessary. */
  step(): void
}

export function createCrowdDriver(store: CrowdStore, start: (shards?: number) => CrowdWorkers): CrowdDriver {
  const theory = createCrowdTheory(store, start)
  const backfill = createCrowdBackfill(store, start)
  /** Stores and shows a sample, unless the focus member has changed since it was requested. */
  const onSample = (sample: RoundSample): void => {
    const state = store.state()
    if (state === null || sample.member !== state.member) return
    if (sample.live > CONVERGED_FRACTION) void theory.compute()
    store.change(appendSample(state, sample))
    if (state.samples.length === 0 && sample.round > 0) void backfill.find(sample.round)
  }
  /** Replaces the latest sample after it was requested again, or stores it if there are none. */
  const onResample = (sample: RoundSample): void => {
    const state = store.state()
    if (state?.samples.length === 0) onSample(sample)
    else if (sample.member === state?.member) {
      if (sample.live > CONVERGED_FRACTION) void theory.compute()
      store.change({ samples: [...state.samples.slice(0, -1), sample] })
    }
  }
  const runner = createCrowdRunner({
    store,
    start,
    take: onSample,
    retake: onResample,
    playOn: (tookMs) => playback.playOn(tookMs),
  })
  const step = (): void => {
    const state = store.state()
    if (state === null) return
    const { samples, shown } = state
    if (shown < samples.length - 1) store.change({ shown: shown + 1, isNext: true })
    else {
      // A step requested during a running round adds one more.
      runner.want(Math.max(runner.wanted(), samples.at(-1)?.round ?? runner.reached()) + 1)
      void runner.run(1)
    }
  }
  const playback = createCrowdPlayback({ store, step, isUnderWay: runner.isUnderWay })
  return { runner, playback, backfill, theory, step }
}

/** Shows round after round at the selected speed, or as fast as they can be computed. */
interface CrowdPlayback {
  play(): void
  /** Schedules the next round, given how long the last one took. */
  playOn(tookMs: number): void
}

interface CrowdPlaybackOptions {
  readonly store: CrowdStore
  step(): void
  /** Whether a round is being computed. If so, the runner continues playback when it is done. */
  isUnderWay(): boolean
}

function createCrowdPlayback({ store, step, isUnderWay }: CrowdPlaybackOptions): CrowdPlayback {
  let timer: ReturnType<typeof setTimeout> | undefined
  const advance = (): void => {
    if (!store.state()?.playing || isUnderWay()) return
    step()
    if (!isUnderWay()) playOn(0)
  }
  const playOn = (tookMs: number): void => {
    const state = store.state()
    if (state === null) return
    clearTimeout(timer)
    timer = setTimeout(advance, Math.max(0, 1000 / state.perSecond - tookMs))
  }
  return {
    playOn,
    play() {
      const state = store.state()
      if (state === null || state.playing) return
      store.change({ playing: true })
      advance()
    },
  }
}

/** Backfills the samples of the rounds before a member got the focus. */
interface CrowdBackfill {
  /** Computes the samples before a round and prepends them. */
  find(until: number): Promise<void>
  /** Cancels the backfill. */
  cancel(): void
}

function createCrowdBackfill(store: CrowdStore, start: () => CrowdWorkers): CrowdBackfill {
  let worker: CrowdWorkers | null = null
  const cancel = (): void => {
    worker?.dispose()
    worker = null
    store.change({ past: null })
  }
  return {
    cancel,
    async find(until) {
      const state = store.state()
      if (state === null) return
      const started = start()
      worker = started
      const first = Math.max(0, until - MAX_ROUND_SAMPLES + 1)
      const earlier = await replayRoundSamples(started, state, { first, until }, (past) => {
        if (worker === started) store.change({ past })
      })
      const now = store.state()
      if (worker !== started || now === null) return
      cancel()
      store.change({
        samples: [...earlier, ...now.samples],
        shown: now.shown + earlier.length,
        isNext: false,
      })
    },
  }
}

/** Rounds between progress reports. A thousand nodes run about a hundred rounds per second. */
const PROGRESS_ROUNDS = 10

/**
 * Replays the samples of the rounds in [first, until) in a separate worker while the cluster continues.
 * Returns none if there is not enough memory for both.
 */
export async function replayRoundSamples(
  worker: CrowdWorkers,
  { scenario, member }: CrowdView,
  { first, until }: { readonly first: number; readonly until: number },
  onProgress: (progress: CrowdProgress) => void,
): Promise<readonly RoundSample[]> {
  const samples: RoundSample[] = []
  for (let rounds = first; rounds < until; rounds++) {
    const response = await worker.run({ scenario, rounds, member, close: null, block: null })
    if ('shard' in response || 'fits' in response) return []
    samples.push(response)
    if (rounds % PROGRESS_ROUNDS === 0) onProgress({ round: rounds, until: until - 1 })
  }
  return samples
}

/** Computes the theoretical spread curve in a separate worker. */
interface CrowdTheory {
  /** Resets for a new cluster. `gossipMode` is null if there is no theory for it. */
  begin(gossipMode: GossipMode | null): void
  /** Computes the curve once. It takes seconds, so call it only when it can be shown. */
  compute(): Promise<void>
}

function createCrowdTheory(store: CrowdStore, start: () => CrowdWorkers): CrowdTheory {
  let worker: CrowdWorkers | null = null
  /** The gossip mode, until the curve has been requested. */
  let gossipMode: GossipMode | null = null
  return {
    begin(known) {
      worker?.dispose()
      worker = null
      gossipMode = known
    },
    async compute() {
      const state = store.state()
      const known = gossipMode
      if (state === null || known === null) return
      gossipMode = null
      const started = start()
      worker = started
      const theory = await started.computeTheory(state.scenario.nodes, known)
      started.dispose()
      if (started === worker) store.change({ theory })
    },
  }
}
