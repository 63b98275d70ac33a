/**
 * Lesson: partitions and healing. Nodes that keep contacting their seed nodes find the other half as soon as
 * the partition heals. Nodes that stop contacting dead members stay split, although the network works again.
 */

import { LIVE } from '../../../../sim/core/members/belief.ts'
import type { Lesson, Question } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { firstStep, tickAfterConvergence } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const SIDE_A = '0-5'
/** With this seed, it is the first to reach a seed node on the other side. */
const FAR_NODE = 11

const TOGETHER = 0
const APART = 1

interface Partition {
  readonly protocol: string
  readonly params: Readonly<Record<string, unknown>>
  readonly ticksPerRound: number
  readonly startRound: number
  readonly durationRounds: number
  /** How many rounds to observe after the partition heals. */
  readonly observeRounds: number
}

const partitionQuestion = (options: Partition): Omit<Question, 'claim' | 'roundsPerSecond'> => {
  const { protocol, params, ticksPerRound, startRound, durationRounds, observeRounds } = options
  const healedTick = (startRound + durationRounds) * ticksPerRound
  const lastTick = healedTick + observeRounds * ticksPerRound
  return {
    scenario: {
      protocol,
      params,
      nodes: 12,
      seed: 7,
      actions: [
        {
          at: startRound * ticksPerRound,
          kind: 'partition',
          members: SIDE_A,
          forTicks: durationRounds * ticksPerRound,
        },
      ],
    },
    viewState: { view: 'graph' },
    askedTick: healedTick,
    lastRound: lastTick / ticksPerRound,
    form: { kind: 'choice', choices: 2 },
    end: (played) =>
      tickAfterConvergence(played, healedTick) ??
      (played.trace.rounds * ticksPerRound >= lastTick ? lastTick : null),
    pauses: (played) => [
      firstStep(played, healedTick, ({ changes }) => changes.some(({ to }) => to === LIVE)),
    ],
    answer: (played) => [tickAfterConvergence(played, healedTick) === null ? APART : TOGETHER],
    figures: () => ({}),
  }
}

const timestamps = { protocol: 'timestamps', params: {}, ticksPerRound: 10, startRound: 20 }
const memberlist = {
  protocol: 'swim',
  params: { dialect: 'memberlist' },
  ticksPerRound: 20,
  startRound: 10,
}

const brief = partitionQuestion({ ...memberlist, durationRounds: 8, observeRounds: 60 })

export const lesson: Lesson = {
  questions: [
    {
      ...partitionQuestion({ ...timestamps, durationRounds: 240, observeRounds: 60 }),
      roundsPerSecond: 2,
      evidence: () => ({
        view: 'space-time',
        focus: FAR_NODE,
        story: { rangeMs: [64_400, 67_400], omit: ['values', 'brackets'] },
      }),
      claim: { minPercent: 95, holds: ([how]) => how === TOGETHER },
    },
    {
      ...partitionQuestion({ ...memberlist, durationRounds: 60, observeRounds: 60 }),
      roundsPerSecond: 8,
      claim: { minPercent: 95, holds: ([how]) => how === APART },
    },
  ],
  practice: {
    ...brief,
    roundsPerSecond: 2,
    isOptional: true,
    check: {
      kind: 'yes-no',
      firstRound: brief.askedTick / memberlist.ticksPerRound,
      lastRound: brief.lastRound,
      answer: (played, tick) => brief.answer(played, tick)[0] === TOGETHER,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
