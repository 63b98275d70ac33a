/**
 * Five seconds, once a second. News travels from node to node, so it is old when it arrives, and the older the more nodes
 * there are. Who waits equally long for every cluster takes healthy members of a large one for dead.
 */
import { isDoubt } from '../../core/belief.ts'
import { frameAt } from '../../trace/derived.ts'
import { atTick } from '../evidence.ts'
import type { Lesson, Played, Question } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const TICKS_PER_ROUND = 4
const FROM_ROUND = 30
const TO_ROUND = 80

/** How often a healthy member was doubted: of all who could judge it, at the start of each round. */
const percentDoubted = ({ trace }: Played, tick: number): number => {
  const { nodes, ticksPerRound } = trace
  let doubted = 0
  let judged = 0
  for (let round = FROM_ROUND; round * ticksPerRound < tick; round++) {
    const { beliefs } = frameAt(trace, round * ticksPerRound + 1)
    doubted += beliefs.reduce((sum, belief) => sum + Number(isDoubt(belief)), 0)
    judged += nodes * (nodes - 1)
  }
  return Math.round((100 * doubted) / Math.max(1, judged))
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
  looks: { view: 'graph' },
  roundsPerSecond: 8,
  askedTick: FROM_ROUND * TICKS_PER_ROUND,
  lastRound: TO_ROUND,
  form: { kind: 'number', unit: 'percent', minimum: 0, maximum: 100, step: 1 },
  end: atTick(TO_ROUND * TICKS_PER_ROUND),
  answer: (played, tick) => [percentDoubted(played, tick)],
  figures: (played, tick) => ({
    share: { value: percentDoubted(played, tick), unit: 'percent' },
    nodes: { value: nodes, unit: 'nodes' },
  }),
})

export const lesson: Lesson = {
  questions: [
    { ...healthy(10), claim: { ofHundred: 95, holds: ([share = 0]) => share >= 5 && share <= 20 } },
    { ...healthy(40), claim: { ofHundred: 95, holds: ([share = 0]) => share >= 45 } },
  ],
  turn: healthy(20),
}

export const texts: LessonTexts = { en, zh }
