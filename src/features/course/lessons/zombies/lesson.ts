/**
 * Lesson: zombies. A node that removes a dead member at once mistakes the next old entry for a new member and
 * lists it as alive. So van Renesse, Minsky and Hayden (1998) remove it only after 2 × T_fail, and stale
 * entries must not be gossiped.
 */
import { LIVE, STALE } from '../../../../sim/core/members/belief.ts'
import { frameAt } from '../../../../sim/trace/derived.ts'
import type { KeyStep, Lesson, Question, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { endAtTick, firstStep } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const DEAD = 5
const TICKS_PER_ROUND = 4
const KILLED_TICK = 30 * TICKS_PER_ROUND
const MINUTE_LATER_TICK = KILLED_TICK + 60 * TICKS_PER_ROUND

/** Counts the nodes that listed the dead node as alive at any time in the ten rounds before `tick`. */
const believers = ({ trace }: ScenarioTrace, tick: number): number => {
  const found = new Set<number>()
  for (let at = tick - 10 * TICKS_PER_ROUND; at <= tick; at++) {
    const { nodes, beliefs, up } = frameAt(trace, at)
    for (let observer = 0; observer < nodes; observer++)
      if (up[observer] === 1 && beliefs[observer * nodes + DEAD] === LIVE) found.add(observer)
  }
  return found.size
}

/** Returns the step in which a node first takes the dead one for a new member. */
const firstZombie = (played: ScenarioTrace): KeyStep | null =>
  firstStep(
    played,
    KILLED_TICK,
    ({ changes }) => changes.some(({ member, from, to }) => member === DEAD && from !== STALE && to === LIVE),
    DEAD,
  )

const FORGOTTEN = 0
const STILL_BELIEVED = 1

const death = (params: Readonly<Record<string, unknown>>): Omit<Question, 'claim'> => ({
  scenario: {
    protocol: 'heartbeats',
    nodes: 6,
    // Zombies come and go. With this seed, all who have listed one lately still do when the run ends.
    seed: 14,
    params: {
      roundMs: 1000,
      ticksPerRound: TICKS_PER_ROUND,
      latencyMinTicks: 1,
      latencyMaxTicks: 2,
      tFailMs: 8000,
      ...params,
    },
    actions: [{ at: KILLED_TICK, kind: 'kill', node: DEAD }],
  },
  viewState: { view: 'graph', focus: DEAD, oneRow: true },
  roundsPerSecond: 8,
  askedTick: KILLED_TICK + 1,
  lastRound: MINUTE_LATER_TICK / TICKS_PER_ROUND,
  form: { kind: 'choice', choices: 2 },
  end: endAtTick(MINUTE_LATER_TICK),
  evidence: () => ({ view: 'space-time', story: { rangeMs: [28_000, 90_000], omit: ['losses', 'values'] } }),
  answer: (played, tick) => [believers(played, tick) > 0 ? STILL_BELIEVED : FORGOTTEN],
  figures: (played, tick) => ({ believers: { value: believers(played, tick), unit: 'nodes' } }),
})

export const lesson: Lesson = {
  questions: [
    {
      ...death({ tCleanupMs: 8000, withhold: false }),
      pauses: (played) => [firstZombie(played)],
      claim: { minPercent: 95, holds: ([what]) => what === STILL_BELIEVED },
    },
    {
      ...death({ tCleanupMs: 16_000, withhold: true }),
      claim: { minPercent: 95, holds: ([what]) => what === FORGOTTEN },
    },
  ],
  finalPicture: { question: 0 },
  practice: {
    ...death({ tCleanupMs: 16_000, withhold: false }),
    viewState: { view: 'graph', focus: DEAD },
    isOptional: true,
    check: {
      kind: 'yes-no',
      firstRound: 47,
      lastRound: MINUTE_LATER_TICK / TICKS_PER_ROUND,
      answer: (played) => firstZombie(played) === null,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
