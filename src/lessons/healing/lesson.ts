/**
 * A cut, and its healing. Who goes on telling everybody, the doubted too, finds the other side again at once. Who has given
 * the others up for good does not call them any more, and then a healed network is still a cluster in two halves.
 */
import { agreedAfter, between } from '../evidence.ts'
import type { Lesson, Question } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const SIDE_A = '0-5'

const TOGETHER = 0
const APART = 1

interface Cut {
  readonly protocol: string
  readonly params: Readonly<Record<string, unknown>>
  readonly ticksPerRound: number
  readonly cutRound: number
  readonly cutRounds: number
  /** For so long after it is healed one looks. */
  readonly lookRounds: number
}

const cut = (one: Cut): Omit<Question, 'claim' | 'roundsPerSecond'> => {
  const { protocol, params, ticksPerRound, cutRound, cutRounds, lookRounds } = one
  const healedTick = (cutRound + cutRounds) * ticksPerRound
  const lastTick = healedTick + lookRounds * ticksPerRound
  return {
    scenario: {
      protocol,
      params,
      nodes: 12,
      seed: 7,
      actions: [
        {
          at: cutRound * ticksPerRound,
          kind: 'partition',
          members: SIDE_A,
          forTicks: cutRounds * ticksPerRound,
        },
      ],
    },
    looks: { view: 'graph' },
    askedTick: healedTick,
    lastRound: lastTick / ticksPerRound,
    form: { kind: 'choice', choices: 2 },
    end: (played) =>
      agreedAfter(played, healedTick) ?? (played.trace.rounds * ticksPerRound >= lastTick ? lastTick : null),
    answer: (played) => [agreedAfter(played, healedTick) === null ? APART : TOGETHER],
    figures: (played, tick) => ({ after: between(played, healedTick, tick) }),
  }
}

const timestamps = { protocol: 'timestamps', params: {}, ticksPerRound: 10, cutRound: 20 }
const memberlist = {
  protocol: 'swim',
  params: { dialect: 'memberlist' },
  ticksPerRound: 20,
  cutRound: 10,
}

export const lesson: Lesson = {
  questions: [
    {
      ...cut({ ...timestamps, cutRounds: 240, lookRounds: 60 }),
      roundsPerSecond: 2,
      claim: { ofHundred: 95, holds: ([how]) => how === TOGETHER },
    },
    {
      ...cut({ ...memberlist, cutRounds: 60, lookRounds: 60 }),
      roundsPerSecond: 8,
      claim: { ofHundred: 95, holds: ([how]) => how === APART },
    },
  ],
  turn: { ...cut({ ...memberlist, cutRounds: 8, lookRounds: 60 }), roundsPerSecond: 2 },
}

export const texts: LessonTexts = { en, zh }
