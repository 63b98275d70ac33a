/**
 * Lesson: timeouts and false positives. Gossiped timestamps are already old when they arrive, and older in a
 * larger cluster. A timeout that suits a small cluster therefore marks healthy members of a large one stale.
 */
import { isSuspectedOrFailed } from '../../../../sim/core/members/belief.ts'
import { frameAt } from '../../../../sim/trace/derived.ts'
import type { Lesson, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { countFalsePositivesBetween, endAtTick, hasGoneThrough } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const TICKS_PER_ROUND = 4
/** No timestamp is older than the timeout yet, so no stale entry gives the answer away. */
const ASKED_ROUND = 5
const FROM_ROUND = 30
const TO_ROUND = 80
/** The closing exercise opens so long after its kill that even the slider's longest timeout has run out. */
const PRACTICE_ROUND = 62
const KILL = { at: FROM_ROUND * TICKS_PER_ROUND, kind: 'kill', node: 3 }
const AGES = { view: 'spread', chart: 'timestamps' }

/**
 * Returns the percentage of (observer, member) pairs that are marked stale, sampled at the start of each
 * round.
 */
const percentStale = ({ trace }: ScenarioTrace, tick: number): number => {
  const { nodes, ticksPerRound } = trace
  let stale = 0
  let pairs = 0
  for (let round = FROM_ROUND; round * ticksPerRound < tick; round++) {
    const { beliefs } = frameAt(trace, round * ticksPerRound + 1)
    stale += beliefs.reduce((sum, belief) => sum + Number(isSuspectedOrFailed(belief)), 0)
    pairs += nodes * (nodes - 1)
  }
  return Math.round((100 * stale) / Math.max(1, pairs))
}

const healthy = (nodes: number): Omit<Question, 'claim'> => ({
  scenario: {
    nodes,
    seed: 7,
    params: {
      roundMs: 1000,
      tFailMs: 5000,
      tCleanupMs: 600_000,
      ticksPerRound: TICKS_PER_ROUND,
      latencyMinTicks: 1,
      latencyMaxTicks: 2,
    },
  },
  // The question is about all members, and the graph tells of one at a time.
  viewState: { view: 'matrix' },
  roundsPerSecond: 8,
  askedTick: ASKED_ROUND * TICKS_PER_ROUND,
  lastRound: TO_ROUND,
  form: { kind: 'number', unit: 'percent', minimum: 0, maximum: 100, step: 1 },
  end: endAtTick(TO_ROUND * TICKS_PER_ROUND),
  answer: (played, tick) => [percentStale(played, tick)],
  figures: (played, tick) => ({
    share: { value: percentStale(played, tick), unit: 'percent' },
    nodes: { value: nodes, unit: 'nodes' },
  }),
})

export const lesson: Lesson = {
  questions: [
    {
      ...healthy(10),
      evidence: () => AGES,
      offersSliders: true,
      isEstimate: true,
      mistakes: [[0, 0]],
      claim: { minPercent: 95, holds: ([share = 0]) => share >= 5 && share <= 20 },
    },
    {
      ...healthy(40),
      evidence: () => ({ ...AGES, comparedWith: healthy(10) }),
      isEstimate: true,
      mistakes: [[5, 15]],
      claim: { minPercent: 95, holds: ([share = 0]) => share >= 45 },
    },
  ],
  finalPicture: { question: 0 },
  practice: {
    ...healthy(20),
    scenario: { ...healthy(20).scenario, actions: [KILL] },
    viewState: AGES,
    startTick: PRACTICE_ROUND * TICKS_PER_ROUND,
    // Rewinding to before the first false positive, or choosing another protocol, does not find the timeout.
    isDone: (played, tick) =>
      played.scenario.protocol === 'timestamps' &&
      tick >= PRACTICE_ROUND * TICKS_PER_ROUND &&
      hasGoneThrough(played, KILL.node, ['down', 'all-noticed'], tick) &&
      countFalsePositivesBetween(played, 0, tick) === 0,
  },
}

export const texts: LessonTranslations = { en, zh }
