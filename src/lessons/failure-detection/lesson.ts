/**
 * Lesson: detecting a failure. With timestamps, no message announces a failure: each node times out by its
 * own clock, all at nearly the same moment. In SWIM (Das, Gupta and Motivala 2002), each node pings one other
 * per period, and a node that gets no ack spreads the suspicion.
 */
import { clusterEventsOf } from '../../sim/trace/queries/event-log.ts'
import type { Lesson, ScenarioTrace } from '../lesson.ts'
import type { LessonTranslations } from '../lesson-text.ts'
import { durationBetween, tickAfterEvent } from '../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const DEAD = 5
const KILLED_TICK = 200
const SWIM_KILLED_TICK = 100
/** Staggered, because in lock step two nodes often ping the dead one in the same period and tie for first. */
const SWIM_PARAMS = { stagger: true, roundMs: 2000 }

/** Returns the time from the first detection to `tick`. */
const detectionSpread = (played: ScenarioTrace, tick: number) =>
  durationBetween(played, tickAfterEvent(played, 'first-noticed', DEAD) ?? tick, tick)

const firstDetector = ({ trace }: ScenarioTrace): number => {
  const first = clusterEventsOf(trace).find((item) => item.kind === 'first-noticed' && item.node === DEAD)
  return first?.kind === 'first-noticed' ? first.observer : -1
}

/** Indices of the first question's choices. */
const ONE_INFORMS_ALL = 0
const EACH_BY_ITSELF = 1

export const lesson: Lesson = {
  questions: [
    {
      scenario: { nodes: 6, seed: 7, actions: [{ at: KILLED_TICK, kind: 'kill', node: DEAD }] },
      viewState: { view: 'graph' },
      roundsPerSecond: 4,
      askedTick: KILLED_TICK + 1,
      lastRound: 60,
      form: { kind: 'choice', choices: 3 },
      end: (played) => tickAfterEvent(played, 'all-noticed', DEAD),
      answer: (played, tick) => [
        detectionSpread(played, tick).value <= 1500 ? EACH_BY_ITSELF : ONE_INFORMS_ALL,
      ],
      figures: (played, tick) => ({ all: durationBetween(played, KILLED_TICK, tick) }),
      claim: { minPercent: 95, holds: ([how]) => how === EACH_BY_ITSELF },
    },
    {
      scenario: {
        protocol: 'swim',
        nodes: 6,
        seed: 7,
        params: SWIM_PARAMS,
        actions: [{ at: SWIM_KILLED_TICK, kind: 'kill', node: DEAD }],
      },
      viewState: { view: 'graph' },
      roundsPerSecond: 1,
      askedTick: SWIM_KILLED_TICK + 1,
      lastRound: 60,
      form: { kind: 'nodes', except: [DEAD] },
      end: (played) => tickAfterEvent(played, 'all-noticed', DEAD),
      answer: (played) => [firstDetector(played)],
      markedNode: (played) => firstDetector(played),
      figures: (played, tick) => ({
        who: { value: firstDetector(played), unit: 'node' },
        first: durationBetween(
          played,
          SWIM_KILLED_TICK,
          tickAfterEvent(played, 'first-noticed', DEAD) ?? tick,
        ),
        all: durationBetween(played, SWIM_KILLED_TICK, tick),
      }),
      // One node detects the failure, and the others learn of it later.
      claim: {
        minPercent: 95,
        holds: ([who = DEAD], { first, all }) =>
          who !== DEAD && (all?.value ?? 0) - (first?.value ?? 0) >= 500,
      },
    },
  ],
  turn: {
    scenario: { protocol: 'swim', nodes: 6, seed: 2, params: SWIM_PARAMS },
    viewState: { view: 'graph' },
    roundsPerSecond: 1,
  },
}

export const texts: LessonTranslations = { en, zh }
