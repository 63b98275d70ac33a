/** Summarises a run up to a position, for comparison with another. */
import type { Trace } from '../trace.ts'
import { type Outage, outagesAt } from './outages.ts'
import { roundStatsBefore } from './round-stats.ts'

export interface RunSummary {
  /** The number of outages, and how many of them every observer detected. */
  readonly failures: number
  readonly noticed: number
  /** The mean ticks until the first detection; null if there was none. */
  readonly firstTicks: number | null
  /** The mean ticks until all observers had detected it. */
  readonly detectionTicks: number | null
  /** The mean ticks until all had declared it dead, which is later if a suspicion comes first. */
  readonly declaringTicks: number | null
  readonly doubts: number
  /** Per node that was up, per round. */
  readonly messages: number
  readonly bytes: number
}

/** Summarises the completed rounds before a position that are still in memory. */
export function summarizeRun(trace: Trace, position: number): RunSummary {
  const rounds = roundStatsBefore(trace, Math.floor(position / trace.ticksPerRound))
  const nodeRounds = rounds.reduce((sum, { up }) => sum + up, 0)
  const sum = (of: 'messages' | 'bytes' | 'doubts'): number =>
    rounds.reduce((total, round) => total + round[of], 0)
  const outages = outagesAt(trace, position)
  const noticed = outages.filter(({ notice }) => notice.believers === 0 && notice.detected > 0)
  const declared = noticed.filter(({ notice }) => notice.declaredDead === notice.detected)
  return {
    failures: outages.length,
    noticed: noticed.length,
    firstTicks: meanTicks(
      outages.filter((outage) => outage.noticed.size > 0),
      'noticed',
      Math.min,
    ),
    detectionTicks: meanTicks(noticed, 'noticed', Math.max),
    declaringTicks: meanTicks(declared, 'givenUp', Math.max),
    doubts: sum('doubts'),
    messages: nodeRounds === 0 ? 0 : sum('messages') / nodeRounds,
    bytes: nodeRounds === 0 ? 0 : sum('bytes') / nodeRounds,
  }
}

/** Returns the mean ticks from an outage's start to its first or last detection or declaration. */
function meanTicks(
  outages: readonly Outage[],
  what: 'noticed' | 'givenUp',
  of: (...ticks: readonly number[]) => number,
): number | null {
  const times = outages.map((outage) => of(...outage[what].values()) - outage.tick)
  return times.length === 0 ? null : times.reduce((total, time) => total + time, 0) / times.length
}
