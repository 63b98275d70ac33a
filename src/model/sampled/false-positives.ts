/** Counts a large cluster's false positives. Its samples show one member once a round, so a count is a lower bound. */

import { ACCUSATION_ROUNDS } from '../../session/topic/topic.ts'
import { isFailed, LIVE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { LEFT } from '../../sim/core/records/event.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import type { FalsePositives } from '../../sim/trace/queries/failure-record.ts'
import { eventsBefore, pausedBefore, perSample, type SampledRun, storedUpTo, tickOf } from './failures.ts'

type Mistakes = Pick<FalsePositives, 'givenUp' | 'suspected'>

/** Counts the mistakes that must have been made between two samples, or from the start if `before` is null. */
function mistakesBetween(run: SampledRun, before: RoundSample | null, after: RoundSample): Mistakes {
  const { member } = after
  const mistakes = { givenUp: 0, suspected: 0 }
  const fromTick = before ? tickOf(run, before) : 0
  const events = eventsBefore(run, tickOf(run, after))
  const recent = events.filter(({ tick }) => tick >= fromTick)
  const started = new Set(recent.filter(({ kind }) => kind === 'up').map(({ node }) => node))
  // After a leave or an earlier crash, the verdicts at a kill may be right.
  const isFirstEnd =
    before?.round === after.round - 1 &&
    !recent.some((event) => event.kind === 'down' && event.node === member && event.reason === LEFT)
  const beliefs = after.up[member] === 1 ? after.beliefs : isFirstEnd && after.beliefsAtKill
  if (!beliefs || before?.up[member] === 0 || started.has(member)) return mistakes
  const wasDown = events.some(({ kind, node }) => kind === 'down' && node === member)
  const wasPaused = pausedBefore(run, fromTick).has(member) || recent.some(({ node }) => node === member)
  for (let observer = 0; observer < beliefs.length; observer++) {
    const to = beliefs[observer] as number
    if (to === LIVE || observer === member) continue
    const from = before && !started.has(observer) ? (before.beliefs[observer] as number) : UNKNOWN
    const mayBeOutOfDate = from === UNKNOWN && wasDown
    if (isFailed(to) && !isFailed(from) && !mayBeOutOfDate) mistakes.givenUp++
    if (from === LIVE && to === SUSPECT && !wasPaused) mistakes.suspected++
  }
  return mistakes
}

const mistakesInRound = perSample((run, sample) => {
  const before = run.samples.at(sample.round - 1)
  return before?.member === sample.member ? mistakesBetween(run, before, sample) : null
})

/** Whether one of the last few rounds had a false positive about the focus member. */
export function wasAccusedRecently(run: SampledRun, now: RoundSample): boolean {
  return [...Array(ACCUSATION_ROUNDS).keys()].some((back) => {
    const sample = run.samples.at(now.round - back)
    const mistakes = sample?.member === now.member ? mistakesInRound(run, sample) : null
    return mistakes !== null && mistakes.givenUp + mistakes.suspected > 0
  })
}

/** What a count of false positives was taken from. */
export interface Coverage {
  /** The members that have had the focus. */
  readonly members: readonly number[]
  readonly fromRound: number
}

/** Adds up the false positives that the stored samples prove. A change of the focus keeps those counted so far. */
export function falsePositivesIn(
  run: SampledRun,
  now: RoundSample,
): { falsePositives: FalsePositives; coverage: Coverage } {
  const falsePositives = { givenUp: 0, suspected: 0, first: null, latest: null }
  const stored = storedUpTo(run, now)
  const latestByMember = new Map<number, RoundSample>()
  for (const sample of stored) {
    const before = latestByMember.get(sample.member) ?? null
    const { givenUp, suspected } =
      (before && mistakesInRound(run, sample)) ?? mistakesBetween(run, before, sample)
    falsePositives.givenUp += givenUp
    falsePositives.suspected += suspected
    latestByMember.set(sample.member, sample)
  }
  return {
    falsePositives,
    coverage: { members: [...latestByMember.keys()], fromRound: stored[0]?.round ?? 0 },
  }
}
