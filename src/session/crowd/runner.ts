/** Sends requests to a large cluster's workers, one at a time, until they reach the target round. */
import type { RoundSample } from '../../sim/engine/fast/round-sample.ts'
import type { CrowdWorkers } from '../../sim/engine/workers/crowd/crowd-workers.ts'
import type { CrowdStore } from './state.ts'

export interface CrowdRunner {
  /** Replaces the workers with fresh ones. */
  restart(shards: number): void
  /** Sets the target round, whether playing or not. */
  want(round: number): void
  /**
   * Replays up to the stored rounds if necessary, then runs `more` new ones. With 0 it resamples the latest
   * round.
   */
  run(more: number): Promise<void>
  wanted(): number
  /** The rounds that the workers have completed. */
  reached(): number
  /** The rounds completed once the pending request returns. */
  ordered(): number
  isUnderWay(): boolean
}

interface CrowdRunnerOptions {
  readonly store: CrowdStore
  start(shards: number): CrowdWorkers
  /** Called with the sample of a new round. */
  take(sample: RoundSample): void
  /** Called with a fresh sample of the latest round. */
  retake(sample: RoundSample): void
  /** Called after each round while playing, with its duration. */
  playOn(tookMs: number): void
}

/** Rounds replayed between progress reports. */
const PROGRESS_ROUNDS = 5
/** A round that takes longer shows a progress note. */
const SLOW_ROUND_MS = 2000

export function createCrowdRunner({ store, start, ...listener }: CrowdRunnerOptions): CrowdRunner {
  let worker: CrowdWorkers | null = null
  let isBusy = false
  let reached = 0
  let ordered = 0
  let wanted = 0
  let slowTimer: ReturnType<typeof setTimeout> | undefined

  const run = async (more: number): Promise<void> => {
    const running = worker
    const before = store.state()
    if (isBusy || before === null || running === null) return
    const seen = before.samples.at(-1)?.round ?? reached
    const rounds = reached < seen ? Math.min(seen, reached + PROGRESS_ROUNDS) : seen + more
    isBusy = true
    ordered = rounds
    const beganMs = performance.now()
    const { scenario, member, close, block } = before
    clearTimeout(slowTimer)
    if (rounds > seen) slowTimer = setTimeout(() => store.change({ slowRound: rounds }), SLOW_ROUND_MS)
    const response = await running.run({ scenario, rounds, member, close, block })
    // The cluster may have been replaced in the meantime.
    if (running !== worker) return
    isBusy = false
    clearTimeout(slowTimer)
    if ('shard' in response)
      return store.change({ lost: response, awaited: null, playing: false, slowRound: null })
    if ('fits' in response)
      return store.change({ fits: response.fits, awaited: null, playing: false, slowRound: null })
    reached = rounds
    const until = Math.max(seen, wanted)
    store.change({ awaited: reached < until ? { round: reached, until } : null, slowRound: null })
    if (rounds > seen) listener.take(response)
    else if (rounds === seen) listener.retake(response)
    const state = store.state()
    if (state === null) return
    if (state.samples.length === 0) return run(0)
    if (rounds < seen + more) return run(more)
    if (rounds < wanted) return run(1)
    if (state.playing) listener.playOn(performance.now() - beganMs)
    // The selection changed while this request was pending.
    else if (state.close !== close || state.block !== block) return run(0)
  }
  return {
    run,
    restart(shards) {
      worker?.dispose()
      worker = start(shards)
      isBusy = false
      reached = 0
      ordered = 0
    },
    want(round) {
      wanted = round
    },
    wanted: () => wanted,
    reached: () => reached,
    ordered: () => ordered,
    isUnderWay: () => isBusy,
  }
}
