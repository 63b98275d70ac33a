/**
 * Lesson: how fast gossip spreads. Each informed node pushes to one other per round, so their number doubles
 * until most targets are already informed. That takes a little over log₂ n + ln n rounds (Pittel 1987): eight
 * times the nodes need about twice the time.
 */

import type { Figures, Lesson, LessonSetup, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { informedByRound, tickWhenAllInformed } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const RUMOUR = { member: 0, stamp: 1 }
const FEW = 8
const MANY = 64

/** No node loses interest or sends feedback, so the only messages are the rumour itself. */
const gossip = (nodes: number, seed: number): LessonSetup => ({
  scenario: { protocol: 'rumour', nodes, seed, params: { exchange: 'push', feedback: false, k: 100 } },
  viewState: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 1,
})

const roundsTaken = ({ trace }: ScenarioTrace, tick: number): number => Math.floor(tick / trace.ticksPerRound)

const spreading: Pick<Question, 'askedTick' | 'end' | 'figures'> = {
  askedTick: 1,
  end: (played) => tickWhenAllInformed(played, RUMOUR),
  figures: (played, tick): Figures => ({
    rounds: { value: roundsTaken(played, tick), unit: 'rounds' },
    nodes: { value: played.trace.nodes, unit: 'nodes' },
  }),
}

export const lesson: Lesson = {
  questions: [
    {
      ...gossip(FEW, 16),
      ...spreading,
      lastRound: 24,
      form: { kind: 'number', unit: 'rounds', minimum: 1, maximum: 24, step: 1 },
      answer: (played, tick) => [roundsTaken(played, tick)],
      showsPartialAnswer: true,
      isEstimate: true,
      mistakes: [
        [3, 3],
        [7, 8],
      ],
      claim: { minPercent: 95, holds: ([rounds = 0]) => rounds >= 4 && rounds <= 9 },
    },
    {
      ...gossip(MANY, 3),
      ...spreading,
      lastRound: 24,
      // The next lesson asks how long the second half takes.
      evidence: () => ({ view: 'spread', chart: 'curve', muted: ['second half'] }),
      form: { kind: 'curve', rounds: 40, nodes: MANY },
      answer: (played, tick) => informedByRound(played, RUMOUR, tick),
      showsPartialAnswer: true,
      claim: { minPercent: 95, holds: (known) => known.length - 1 >= 9 && known.length - 1 <= 14 },
    },
  ],
  practice: {
    ...gossip(32, 1),
    isOptional: true,
    check: {
      kind: 'number',
      firstRound: 9,
      lastRound: 24,
      isEstimate: true,
      answer: (played, tick) => roundsTaken(played, spreading.end(played) ?? tick),
    },
  },
}

export const texts: LessonTranslations = { en, zh }
