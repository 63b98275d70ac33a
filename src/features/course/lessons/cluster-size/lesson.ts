/**
 * Lesson: timeouts and cluster size. With timestamps, detection time depends only on T_fail, not on the number
 * of nodes. But false positives increase with size, because updates take longer to spread.
 */

import type { Lesson, LessonSetup } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import {
  countFalsePositivesBetween,
  durationBetween,
  endAtTick,
  tickAfterDetection,
} from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const T_FAIL_MS = 2500
const DEAD = 5
/** Around this tick, no node has a false positive about the member. */
const KILLED_TICK = 350
/** The round's messages have arrived by then. */
const ASK_AFTER_TICKS = 9
const KILL = { at: KILLED_TICK, kind: 'kill', node: DEAD }
const FROM_TICK = 300
const TO_TICK = 700
/** The pair that the second question names and charts. Both clusters have it. */
const PAIR = { observer: 1, subject: 0 }
/** Among 32 nodes, that pair has just had its only false positive. */
const MISTAKEN_TICK = 322

const scenario = (nodes: number, actions: readonly object[] = []): object => ({
  nodes,
  seed: 7,
  params: { tFailMs: T_FAIL_MS },
  actions,
})

/** What 8 nodes' rate of false positives would give for 32, if each pair of nodes erred as often. */
const PER_PAIR_ESTIMATE = 30
/** The fewest false positives that count as far more than that. */
const FAR_MORE_FROM = 100

/** Indices of the second question's choices. */
const AS_BEFORE = 0
const BY_PAIRS = 1
const FAR_MORE = 2

const healthy = (nodes: number): LessonSetup => ({
  scenario: scenario(nodes),
  viewState: { view: 'graph' },
  roundsPerSecond: 8,
})

export const lesson: Lesson = {
  questions: [
    {
      scenario: scenario(32, [KILL]),
      viewState: { view: 'graph', focus: DEAD, oneRow: true },
      roundsPerSecond: 2,
      version: 2,
      askedTick: KILLED_TICK + ASK_AFTER_TICKS,
      lastRound: 60,
      form: { kind: 'number', unit: 'ms', minimum: 0, maximum: 20_000, step: 500 },
      end: (played) => tickAfterDetection(played, DEAD),
      answer: (played, tick) => [durationBetween(played, KILLED_TICK, tick).value],
      figures: (played, tick) => ({ after: durationBetween(played, KILLED_TICK, tick) }),
      evidence: () => ({
        view: 'space-time',
        story: {
          lanes: [0, 1, 2, 3, 4, DEAD, 6, 7],
          rangeMs: [8250, 12_000],
          omit: ['news', 'losses', 'values'],
        },
        tick: 480,
      }),
      isEstimate: true,
      mistakes: [[9000, 11_000]],
      claim: { minPercent: 95, holds: ([ms = 0]) => ms <= 3000 },
    },
    {
      ...healthy(32),
      viewState: { view: 'graph', focus: PAIR.subject },
      askedTick: MISTAKEN_TICK,
      lastRound: TO_TICK / 10,
      form: { kind: 'choice', choices: 3 },
      evidence: () => ({
        view: 'space-time',
        focus: PAIR.subject,
        story: { observer: PAIR.observer, rangeMs: [7500, 17_500], countMs: 17_500 },
        comparedWith: healthy(8),
      }),
      end: endAtTick(TO_TICK),
      answer(played, tick) {
        const count = countFalsePositivesBetween(played, FROM_TICK, tick)
        if (count >= FAR_MORE_FROM) return [FAR_MORE]
        return [count < PER_PAIR_ESTIMATE / 3 ? AS_BEFORE : BY_PAIRS]
      },
      figures: (played, tick) => ({
        alarms: { value: countFalsePositivesBetween(played, FROM_TICK, tick), unit: 'alarms' },
      }),
      claim: { minPercent: 95, holds: ([count]) => count === FAR_MORE },
    },
  ],
  practice: {
    ...healthy(8),
    isOptional: true,
    check: {
      kind: 'number',
      firstRound: 43,
      lastRound: TO_TICK / 10,
      answer: (played, tick) => countFalsePositivesBetween(played, 0, tick),
    },
  },
}

export const texts: LessonTranslations = { en, zh }
