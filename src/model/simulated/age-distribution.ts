/** How old the timestamps are that running nodes hold for each other, and how many of them are marked stale. */
import { LIVE, STALE } from '../../sim/core/belief.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { Source } from '../presenters/presenter.ts'
import { ageMeasureOf } from './ages.ts'

const MAX_ROUNDS = 50
/** A larger cluster is sampled over fewer rounds, because this runs at every render. */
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

/** Returns null if the protocol has no timestamps that expire, or if there are none yet. */
export function ageDistribution(source: Source): AgeDistribution | null {
  const measure = ageMeasureOf(source)
  if (measure?.kind !== 'timestamp') return null
  const { trace, frame, schedule } = source.run
  const { nodes, ticksPerRound } = trace
  const end = Math.floor(frame.tick / ticksPerRound)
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
  return { rounds, timeoutMs: measure.limit, bins }
}
