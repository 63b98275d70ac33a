/**
 * Drives a large cluster: playback timing, backfilling the focus member's earlier rounds, and computing the
 * theoretical curve.
 */
import type { RoundSample } from '../../fleet/crowd/column.ts'
import type { CrowdWorkers } from '../../fleet/crowd/crowd-workers.ts'
import { type CrowdPlayback, createCrowdPlayback } from './beat.ts'
import { type CrowdBackfill, createCrowdBackfill } from './past.ts'
import { type CrowdRunner, createCrowdRunner } from './runner.ts'
import { appendSample, CONVERGED_FRACTION } from './state.ts'
import type { CrowdStore } from './store.ts'
import { type CrowdTheory, createCrowdTheory } from './theory.ts'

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
