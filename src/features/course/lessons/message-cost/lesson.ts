/**
 * Lesson: the message cost of failure detection. With all-to-all heartbeats, twice the nodes send four times
 * the messages. In SWIM, the load per node does not depend on the cluster size (Das, Gupta and Motivala
 * 2002).
 */
import { roundStatsBefore } from '../../../../sim/trace/queries/round-stats.ts'
import type { Lesson, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { endAtTick } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const TICKS_PER_ROUND = 20
const FROM_ROUND = 20
const TO_ROUND = 40

/** Returns the mean number of messages per node and round. */
const messagesPerNode = ({ trace }: ScenarioTrace, tick: number): number => {
  const rounds = roundStatsBefore(trace, tick / trace.ticksPerRound).filter(
    ({ round }) => round >= FROM_ROUND,
  )
  const sent = rounds.reduce((sum, { messages }) => sum + messages, 0)
  return Math.round(sent / Math.max(1, rounds.length) / trace.nodes)
}

const faultFree = (protocol: string, nodes: number, params: object = {}): Omit<Question, 'claim'> => ({
  scenario: { protocol, nodes, seed: 7, params },
  viewState: { view: 'graph' },
  roundsPerSecond: 4,
  askedTick: FROM_ROUND * TICKS_PER_ROUND,
  lastRound: TO_ROUND,
  form: { kind: 'number', unit: 'messages', minimum: 0, maximum: 100, step: 1 },
  end: endAtTick(TO_ROUND * TICKS_PER_ROUND),
  answer: (played, tick) => [messagesPerNode(played, tick)],
  figures: (played, tick) => ({ messages: { value: messagesPerNode(played, tick), unit: 'messages' } }),
})

/** It has SWIM's timing, so that the two loads can share a scale. */
const allToAll = faultFree('all-to-all', 32, {
  roundMs: 1000,
  ticksPerRound: TICKS_PER_ROUND,
  latencyMinTicks: 1,
  latencyMaxTicks: 2,
  tFailMs: 4000,
})

export const lesson: Lesson = {
  questions: [
    {
      ...allToAll,
      evidence: () => ({ view: 'spread', beside: 'graph', chart: 'traffic' }),
      mistakes: [[32, 32]],
      claim: { minPercent: 100, holds: ([messages]) => messages === 31 },
    },
    {
      ...faultFree('swim', 32),
      evidence: () => ({ view: 'spread', chart: 'traffic', comparedWith: allToAll }),
      mistakes: [
        [1, 1],
        [3, 100],
      ],
      claim: { minPercent: 100, holds: ([messages]) => messages === 2 },
    },
  ],
  practice: {
    ...faultFree('swim', 64),
    check: {
      kind: 'number',
      firstRound: FROM_ROUND,
      lastRound: TO_ROUND,
      answer: messagesPerNode,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
