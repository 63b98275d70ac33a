/** How old the timestamps are that running nodes hold for each other, and how many of them are marked stale. */

import type { Run } from '../../session/session.ts'
import { LIVE, STALE } from '../../sim/core/members/belief.ts'
import { createFrameReader, perTrace } from '../../sim/trace/derived.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { lastValue, traceKey } from '../last-value.ts'
import type { Source } from '../presenters/presenter.ts'
import { ageMeasureOf } from './ages.ts'

const MAX_ROUNDS = 50
/** A larger cluster is sampled over fewer rounds, because this runs once a round. */
const MAX_ENTRIES = 100_000
/** A corrupted timestamp can be of any age. Older ones count as this old. */
const MAX_AGE_ROUNDS = 200

export interface AgeDistribution {
  /** How many of the latest rounds were sampled, each at its start. */
  readonly rounds: number
  readonly timeoutMs: number
  /** Shares of all entries. Those at index i are more than i rounds old, and at most i + 1. */
  readonly bins: readonly { readonly live: number; readonly stale: number }[]
}

const pastFrame = createFrameReader()
const cacheOf = perTrace(() => ({ cached: lastValue<AgeDistribution | null>(), close() {} }))

/** Returns null if the protocol has no timestamps that expire, or if there are none yet. */
export function ageDistribution(source: Source): AgeDistribution | null {
  const measure = ageMeasureOf(source)
  if (measure?.kind !== 'timestamp') return null
  const { run } = source
  const end = Math.floor(run.frame.tick / run.trace.ticksPerRound)
  return cacheOf(run.trace).cached(traceKey(run, end), () => sampleAges(run, end, measure.limit))
}

/** Replays the rounds before round `end`. */
function sampleAges({ trace, schedule }: Run, end: number, timeoutMs: number): AgeDistribution | null {
  const { nodes, ticksPerRound } = trace
  const rounds = Math.min(MAX_ROUNDS, Math.ceil(MAX_ENTRIES / nodes ** 2), end - trace.heldFrom(end))
  const counts: { live: number; stale: number }[] = []
  let total = 0
  for (let round = end - rounds; round < end; round++) {
    const tick = round * ticksPerRound
    const past = pastFrame(trace, tick + 1)
    const running = [...past.up.keys()].filter((node) => isRunning(past, node))
    for (const observer of running) {
      const nowMs = schedule.clockOf(observer).at(tick)
      for (const member of running) {
        const pair = observer * nodes + member
        const belief = past.beliefs[pair]
        if (member === observer || (belief !== LIVE && belief !== STALE)) continue
        const age = (nowMs - (past.stamps[pair] as number)) / schedule.scenario.params.roundMs
        const bin = Math.max(1, Math.min(Math.ceil(age), MAX_AGE_ROUNDS)) - 1
        counts[bin] ??= { live: 0, stale: 0 }
        counts[bin][belief === LIVE ? 'live' : 'stale']++
        total++
      }
    }
  }
  if (total === 0) return null
  const bins = Array.from(counts, (count) => ({
    live: (count?.live ?? 0) / total,
    stale: (count?.stale ?? 0) / total,
  }))
  return { rounds, timeoutMs, bins }
}
