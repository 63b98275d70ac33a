/**
 * Telling and asking. When few know the news, who knows it should tell it: each telling hits somebody new. When nearly all
 * know it, whoever does not should ask: nearly each asking hits somebody who knows (Demers and others 1987, section 1.3:
 * the share without the news falls in push by 1/e a round, in pull to its square).
 */
import { knownByAll, knownByRound } from '../knowing.ts'
import type { Experiment, Lesson, Played, Question } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const RUMOUR = { member: 0, stamp: 1 }
const NODES = 64
const HALF = NODES / 2

const spreading = (exchange: 'push' | 'pull', seed: number): Experiment => ({
  scenario: {
    protocol: 'rumour',
    nodes: NODES,
    seed,
    params: { exchange, feedback: false, k: 100, latencyMinTicks: 1, latencyMaxTicks: 2 },
  },
  looks: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 1,
})

/** How many rounds it took from half of the nodes to all of them. */
const fromHalf = (played: Played, tick: number): number => {
  const known = knownByRound(played, RUMOUR, tick)
  const half = known.findIndex((count) => count >= HALF)
  return half < 0 ? 0 : known.length - 1 - half
}

const question = (): Omit<Question, keyof Experiment | 'askedTick' | 'claim'> => ({
  lastRound: 40,
  form: { kind: 'number', unit: 'rounds', minimum: 1, maximum: 16, step: 1 },
  end: (played) => knownByAll(played, RUMOUR),
  answer: (played, tick) => [fromHalf(played, tick)],
  figures: (played, tick) => ({ rounds: { value: fromHalf(played, tick), unit: 'rounds' } }),
  grows: true,
})

export const lesson: Lesson = {
  questions: [
    {
      ...spreading('push', 3),
      ...question(),
      askedTick: 60,
      claim: { ofHundred: 90, holds: ([rounds = 0]) => rounds >= 4 },
    },
    {
      ...spreading('pull', 3),
      ...question(),
      askedTick: 50,
      claim: { ofHundred: 95, holds: ([rounds = 0]) => rounds <= 3 },
    },
  ],
  turn: spreading('pull', 4),
}

export const texts: LessonTexts = { en, zh }
