/**
 * Lesson: timeouts and cluster size. Detection time depends only on T_fail, not on the number of nodes. But
 * false positives increase with size, because updates take longer to spread.
 */

import type { Lesson, Question } from '../lesson.ts'
import type { LessonTranslations } from '../lesson-text.ts'
import { countFalsePositivesBetween, durationBetween, endAtTick, tickAfterEvent } from '../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const T_FAIL_MS = 2500
const DEAD = 5
const KILLED_TICK = 300
const FROM_TICK = 300
const TO_TICK = 700

const scenario = (nodes: number, actions: readonly object[] = []): object => ({
  nodes,
  seed: 7,
  params: { tFailMs: T_FAIL_MS },
  actions,
})

const falsePositiveQuestion = (nodes: number, maximum: number, step: number): Omit<Question, 'claim'> => ({
  scenario: scenario(nodes),
  viewState: { view: 'graph' },
  roundsPerSecond: 8,
  askedTick: FROM_TICK,
  lastRound: TO_TICK / 10,
  form: { kind: 'number', unit: 'alarms', minimum: 0, maximum, step },
  end: endAtTick(TO_TICK),
  answer: (played, tick) => [countFalsePositivesBetween(played, FROM_TICK, tick)],
  showsPartialAnswer: true,
  figures: (played, tick) => ({
    alarms: { value: countFalsePositivesBetween(played, FROM_TICK, tick), unit: 'alarms' },
    nodes: { value: nodes, unit: 'nodes' },
  }),
})

export const lesson: Lesson = {
  questions: [
    {
      scenario: scenario(32, [{ at: KILLED_TICK, kind: 'kill', node: DEAD }]),
      viewState: { view: 'graph' },
      roundsPerSecond: 2,
      askedTick: KILLED_TICK + 1,
      lastRound: 50,
      form: { kind: 'number', unit: 'ms', minimum: 0, maximum: 20_000, step: 500 },
      end: (played) => tickAfterEvent(played, 'all-noticed', DEAD),
      answer: (played, tick) => [durationBetween(played, KILLED_TICK, tick).value],
      figures: (played, tick) => ({ after: durationBetween(played, KILLED_TICK, tick) }),
      claim: { minPercent: 95, holds: ([ms = 0]) => ms <= 3000 },
    },
    {
      ...falsePositiveQuestion(32, 1000, 10),
      claim: { minPercent: 95, holds: ([count = 0]) => count >= 100 },
    },
  ],
  turn: falsePositiveQuestion(8, 100, 1),
}

export const texts: LessonTranslations = { en, zh }
