/**
 * A fixed time-out, or a learnt one. The accrual detector (Hayashibara and others 2004) remembers how long it usually takes
 * until it hears of a member, and doubts it when its silence has become unlikely. So it learns what is usual in a network
 * that has become slow; a fixed time-out does not.
 */
import { alarmsBetween, atTick } from '../evidence.ts'
import type { Lesson, Question } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const TICKS_PER_ROUND = 10
const SLOW_TICK = 30 * TICKS_PER_ROUND
const LATE_TICK = 90 * TICKS_PER_ROUND
const LAST_TICK = 120 * TICKS_PER_ROUND
/** Fewer alarms than these at the end, and it has got used to it. */
const FEW = 5

const GETS_USED = 0
const GOES_ON = 1

const detector = (protocol: string, params: object): Omit<Question, 'claim'> => ({
  scenario: {
    protocol,
    nodes: 10,
    seed: 7,
    params: { ...params, latencyMinTicks: 1, latencyMaxTicks: 2 },
    actions: [{ at: SLOW_TICK, kind: 'latency', minTicks: 1, maxTicks: 60 }],
  },
  looks: { view: 'graph' },
  roundsPerSecond: 8,
  askedTick: SLOW_TICK,
  lastRound: LAST_TICK / TICKS_PER_ROUND,
  form: { kind: 'choice', choices: 2 },
  end: atTick(LAST_TICK),
  answer: (played, tick) => [alarmsBetween(played, LATE_TICK, tick) < FEW ? GETS_USED : GOES_ON],
  figures: (played, tick) => ({
    all: { value: alarmsBetween(played, SLOW_TICK, tick), unit: 'count' },
    late: { value: alarmsBetween(played, LATE_TICK, tick), unit: 'count' },
  }),
})

const FIXED = { tFailMs: 900 }

export const lesson: Lesson = {
  questions: [
    { ...detector('all-to-all', FIXED), claim: { ofHundred: 100, holds: ([how]) => how === GOES_ON } },
    {
      ...detector('phi', { carrier: 'direct', pauseMs: 0 }),
      claim: { ofHundred: 95, holds: ([how]) => how === GETS_USED },
    },
  ],
  turn: detector('all-to-all', { tFailMs: 2000 }),
}

export const texts: LessonTexts = { en, zh }
