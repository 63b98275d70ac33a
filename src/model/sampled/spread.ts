import { CONVERGED_FRACTION, type RoundSamples } from '../../session/samples/round-samples.ts'
import type { Run } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { ABSENT } from '../../sim/core/members/belief.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import type { Spread } from '../cluster.ts'
import { isRumourOver } from '../simulated/rumour-end.ts'
import {
  gossipModeMismatch,
  gossipModeOf,
  isDisturbed,
  type TheoryApplicability,
} from '../simulated/spread-theory.ts'
import { countHolders, newestStamp, sampleCounts, stampIndexIn } from './counts.ts'

type History = Pick<RoundSamples, 'current' | 'history'>

/** Returns the followed stamp; null if it does not exist yet, or the samples are about another member. */
export function followedStamp(samples: History, followed: Followed | null): number | null {
  if (followed === null || samples.current?.member !== followed.member) return null
  if (followed.round === undefined) return followed.stamp
  const history = samples.history(followed.round)
  const [before] = history
  if (before?.round !== followed.round) return null
  const first = history.find((sample) => newestStamp(sample) > newestStamp(before))
  return first ? newestStamp(first) : null
}

interface SampledSpread {
  /** The last sample before any message carried the stamp. */
  readonly start: RoundSample
  /** The number of nodes that have the stamp, indexed by rounds since `start`. */
  readonly counts: readonly number[]
  /**
   * The number of rounds after `start` until every node that was up had the stamp; null if that has not
   * happened.
   */
  readonly full: number | null
}

/** Returns the spread up to the cursor; null if it has not begun, or its first rounds are not stored. */
export function sampledSpread(samples: History, followed: Followed): SampledSpread | null {
  const stamp = followedStamp(samples, followed) ?? ABSENT
  const history = samples.history(followed.round ?? 0)
  const first = history.findIndex((sample) => countHolders(sample, stamp) > 0)
  const since = history.slice(Math.max(0, first - 1))
  const [start] = since
  if (!start || first < 0 || (first === 0 && start.round > 0)) return null
  // Start the curve at 1, the origin. The samples may skip that count, as a stamp can be created and sent in
  // one round.
  const counts = since.map((sample, round) => (round === 0 ? 1 : countHolders(sample, stamp)))
  const full = since.findIndex((sample, round) => counts[round] === countUpIn(sample))
  return { start, counts, full: full < 0 ? null : full }
}

/**
 * Returns which nodes have the followed update, and since when; null if the samples are about another member. They
 * do not record who passed it to whom.
 */
export function spreadInSamples({ samples, protocol, schedule }: Run, followed: Followed): Spread | null {
  const now = samples?.current
  if (!samples || now?.member !== followed.member) return null
  const stamp = followedStamp(samples, followed)
  const firstIndex = stampIndexIn(now, stamp ?? ABSENT)
  const has = (node: number): boolean => (now.has[node] as number) >= firstIndex
  const { start, counts = [], full = null } = sampledSpread(samples, followed) ?? {}
  const arrivals = start && stamp !== null ? arrivalRounds(samples, start.round, stamp) : null
  return {
    origin: followed.member,
    stamp,
    isRumour: spreadsRumour(protocol),
    hasDiedOut: () => spreadsRumour(protocol) && hasDiedOut(samples, now, schedule),
    has,
    round(node) {
      if (!arrivals || !has(node)) return null
      return node === followed.member ? 0 : (arrivals[node] as number)
    },
    rounds: start ? now.round - start.round : null,
    infectionEdges: null,
    progress: () => ({ counts, took: full }),
    isByReply: () => false,
    wastedCalls: () => [],
  }
}

const knownArrivals = new WeakMap<RoundSample, { readonly key: string; readonly rounds: Int16Array }>()

/** Returns, for each node that has the stamp, how many rounds after `startRound` it got it. */
function arrivalRounds(samples: History, startRound: number, stamp: number): Int16Array {
  const now = samples.current as RoundSample
  const key = `${stamp} ${startRound}`
  const known = knownArrivals.get(now)
  if (known?.key === key) return known.rounds
  const rounds = new Int16Array(now.up.length)
  for (const sample of samples.history(startRound)) {
    const first = stampIndexIn(sample, stamp)
    const { has, round } = sample
    // This visits every node in every round, which is too slow with `forEach`.
    for (let node = 0; node < has.length; node++)
      if ((has[node] as number) < first) rounds[node] = round - startRound + 1
  }
  knownArrivals.set(now, { key, rounds })
  return rounds
}

/**
 * Returns the epidemic model for the `rounds` rounds after the sample `start`, or the reason why it does not
 * apply. While the model is still being computed, both `theory` and `mismatch` are null.
 */
export function theoryForSamples(
  { scenario, activeFaults, timeBase }: FaultSchedule,
  samples: Pick<RoundSamples, 'theory'>,
  start: RoundSample,
  rounds: number,
): TheoryApplicability {
  const madeTick = start.round * timeBase.ticksPerRound
  const tick = madeTick + rounds * timeBase.ticksPerRound
  const isFaulty = start.up.includes(0) || isDisturbed({ activeFaults, events: [], madeTick, tick })
  const mismatch = gossipModeMismatch(scenario) ?? (isFaulty ? 'disturbed' : null)
  if (mismatch !== null) return { theory: null, mismatch }
  if (start.live <= CONVERGED_FRACTION) return { theory: null, mismatch: 'notConverged' }
  return { theory: samples.theory(gossipModeOf(scenario, scenario.nodes)), mismatch: null }
}

export function countUpIn(sample: RoundSample): number {
  return sampleCounts(sample).observers + (sample.up[sample.member] as number)
}

/** Whether the rumour has died out at a sample. */
export function hasDiedOut(
  samples: Pick<RoundSamples, 'at'>,
  { round }: RoundSample,
  schedule: FaultSchedule,
): boolean {
  return isRumourOver((each) => samples.at(each)?.spreaders !== 0, round, schedule)
}
