/**
 * Lesson: push and pull. At first, both about double the number of informed nodes in each round. Near
 * the end, the uninformed share shrinks by a factor of e per round with push, and is squared each round with
 * pull (Demers et al. 1987, section 1.3).
 */

import type { Lesson, LessonSetup, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { informedByRound, tickWhenAllInformed } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const RUMOUR = { member: 0, stamp: 1 }
const NODES = 64
const HALF = NODES / 2
const CURVE = { view: 'spread', chart: 'curve' }
/** With this seed, both runs are typical, and pass half in the same round with the same number of nodes. */
const SEED = 1002
/** The two runs share a cursor, and push has reached all nodes by then. */
const COMPARED_TICK = 110

const spreading = (exchange: 'push' | 'pull', seed: number): LessonSetup => ({
  scenario: {
    protocol: 'rumour',
    nodes: NODES,
    seed,
    params: { exchange, feedback: false, k: 100, latencyMinTicks: 1, latencyMaxTicks: 2 },
  },
  viewState: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 1,
})

/** Counts the rounds from half of the nodes knowing the rumour to all of them. */
const roundsFromHalf = (played: ScenarioTrace, tick: number): number => {
  const known = informedByRound(played, RUMOUR, tick)
  const half = known.findIndex((count) => count >= HALF)
  return half < 0 ? 0 : known.length - 1 - half
}

const question = (): Omit<Question, keyof LessonSetup | 'claim'> => ({
  version: 3,
  // In both runs, more than half of the nodes know it by then, for the first time.
  askedTick: 60,
  lastRound: 40,
  form: { kind: 'number', unit: 'rounds', minimum: 1, maximum: 16, step: 1 },
  end: (played) => tickWhenAllInformed(played, RUMOUR),
  answer: (played, tick) => [roundsFromHalf(played, tick)],
  figures: (played, tick) => ({ rounds: { value: roundsFromHalf(played, tick), unit: 'rounds' } }),
  showsPartialAnswer: true,
})

export const lesson: Lesson = {
  questions: [
    {
      ...spreading('push', SEED),
      ...question(),
      evidence: () => CURVE,
      isEstimate: true,
      mistakes: [[1, 1]],
      claim: { minPercent: 90, holds: ([rounds = 0]) => rounds >= 4 },
    },
    {
      ...spreading('pull', SEED),
      ...question(),
      evidence: () => ({ ...CURVE, comparedWith: spreading('push', SEED), tick: COMPARED_TICK }),
      isEstimate: true,
      mistakes: [[5, 7]],
      claim: { minPercent: 95, holds: ([rounds = 0]) => rounds <= 3 },
    },
  ],
  practice: {
    ...spreading('pull', 4),
    check: {
      kind: 'number',
      firstRound: 5,
      lastRound: 16,
      isEstimate: true,
      answer: (played, tick) => informedByRound(played, RUMOUR, tick).findIndex((count) => count >= HALF),
    },
  },
}

export const texts: LessonTranslations = { en, zh }
