/**
 * Lesson: topologies. A rumour moves at most one link per round, so the diameter bounds its spread time: n on
 * a line and √n on a grid, against log n on the full graph (Feige, Peleg, Raghavan and Upfal 1990).
 */

import type { TopologyName } from '../../../../sim/core/parameters/cluster-parameters.ts'
import type { Lesson, LessonSetup, Question } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { tickWhenAllInformed } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const RUMOUR = { member: 0, stamp: 1 }
const LAST_ROUND = 60

/** No node loses interest before the last round, and the only messages are the rumour itself. */
const gossip = (topology: TopologyName, nodes: number, seed: number): LessonSetup => ({
  scenario: { protocol: 'rumour', nodes, seed, params: { topology, feedback: false, k: 100 } },
  viewState: { view: 'graph', followed: RUMOUR },
  roundsPerSecond: 3,
})

const spreading: Omit<Question, keyof LessonSetup | 'claim'> = {
  askedTick: 1,
  lastRound: LAST_ROUND,
  form: { kind: 'number', unit: 'rounds', minimum: 1, maximum: LAST_ROUND, step: 1 },
  end: (played) => tickWhenAllInformed(played, RUMOUR),
  answer: ({ trace }, tick) => [Math.floor(tick / trace.ticksPerRound)],
  showsPartialAnswer: true,
  figures: ({ trace }, tick) => ({
    rounds: { value: Math.floor(tick / trace.ticksPerRound), unit: 'rounds' },
    nodes: { value: trace.nodes, unit: 'nodes' },
  }),
}

export const lesson: Lesson = {
  questions: [
    {
      // With this seed, most hops take the two rounds that they take on average.
      ...gossip('line', 16, 70),
      ...spreading,
      isEstimate: true,
      mistakes: [[15, 16]],
      claim: { minPercent: 90, holds: ([rounds = 0]) => rounds >= 20 && rounds <= 40 },
    },
    {
      ...gossip('grid', 64, 10),
      ...spreading,
      // Selecting the far corner highlights the rumour's path to it.
      markedNode: () => 63,
      isEstimate: true,
      mistakes: [[56, LAST_ROUND]],
      claim: { minPercent: 90, holds: ([rounds = 0]) => rounds >= 20 && rounds <= 36 },
    },
  ],
  practice: gossip('subnets', 32, 1),
}

export const texts: LessonTranslations = { en, zh }
