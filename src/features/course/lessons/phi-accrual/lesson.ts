/**
 * Lesson: fixed and adaptive timeouts. The phi accrual detector (Hayashibara et al. 2004) records the
 * intervals between a member's heartbeats and suspects it once the current silence is improbable. So it
 * adapts when the delays begin to vary, which a fixed timeout does not.
 */

import type { Evidence, Lesson, Question } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { countFalsePositivesBetween, endAtTick } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const TICKS_PER_ROUND = 10
const SLOW_TICK = 30 * TICKS_PER_ROUND
const EARLY_END_TICK = 60 * TICKS_PER_ROUND
const LATE_TICK = 90 * TICKS_PER_ROUND
const LAST_TICK = 120 * TICKS_PER_ROUND
/** The detector has adapted if the last rounds have fewer false positives than this. The first have over a hundred. */
const ADAPTED_BELOW = 15

const WATCHED = 2

const ADAPTS = 0
const CONTINUES = 1

const detector = (protocol: string, params: object): Omit<Question, 'claim'> => ({
  scenario: {
    protocol,
    nodes: 10,
    seed: 7,
    params: { ...params, latencyMinTicks: 1, latencyMaxTicks: 2 },
    actions: [{ at: SLOW_TICK, kind: 'latency', minTicks: 1, maxTicks: 60 }],
  },
  viewState: { view: 'graph', focus: WATCHED, muted: ['message beat', 'message request', 'message reply'] },
  roundsPerSecond: 8,
  askedTick: SLOW_TICK,
  lastRound: LAST_TICK / TICKS_PER_ROUND,
  form: { kind: 'choice', choices: 2 },
  end: endAtTick(LAST_TICK),
  answer: (played, tick) => [
    countFalsePositivesBetween(played, LATE_TICK, tick) < ADAPTED_BELOW ? ADAPTS : CONTINUES,
  ],
  figures: (played, tick) => ({
    early: { value: countFalsePositivesBetween(played, SLOW_TICK, EARLY_END_TICK), unit: 'count' },
    middle: { value: countFalsePositivesBetween(played, EARLY_END_TICK, LATE_TICK), unit: 'count' },
    late: { value: countFalsePositivesBetween(played, LATE_TICK, tick), unit: 'count' },
  }),
})

const fixed = detector('all-to-all', { tFailMs: 900 })

/** One pair's silences, and the whole cluster's false positives in every 30 rounds. */
const DEADLINE: Evidence = {
  view: 'space-time',
  focus: WATCHED,
  story: { observer: 0, rangeMs: [0, 30_000], countMs: 7500, maxSilenceMs: 2000 },
}

export const lesson: Lesson = {
  questions: [
    { ...fixed, evidence: () => DEADLINE, claim: { minPercent: 100, holds: ([how]) => how === CONTINUES } },
    {
      // It starts from the true interval. A longer estimate would hide the slowdown, and leave nothing to adapt to.
      ...detector('phi', { carrier: 'direct', monitors: 0, pauseMs: 0, estimateMs: 250 }),
      version: 2,
      evidence: () => ({ ...DEADLINE, comparedWith: fixed }),
      claim: {
        minPercent: 95,
        holds: ([how], { early }) => how === ADAPTS && (early?.value ?? 0) > 5 * ADAPTED_BELOW,
      },
    },
  ],
  practice: {
    ...fixed,
    // With this seed, this pair has the longest gap.
    viewState: { ...DEADLINE, focus: 5, story: { ...DEADLINE.story, observer: 8 } },
    startTick: LAST_TICK,
    slider: {
      // At 1.6 s the longest gap would end in the very tick of its timeout, and be drawn across the line.
      range: { name: 'tFailMs', minimum: 500, maximum: 2100, step: 200 },
      threshold: 1700,
      valueIn: ({ params }) => Number(params.tFailMs),
      scenarioWith: (tFailMs) => detector('all-to-all', { tFailMs }).scenario,
    },
    isDone: (played, tick) => tick >= LAST_TICK && countFalsePositivesBetween(played, 0, tick) === 0,
  },
}

export const texts: LessonTranslations = { en, zh }
