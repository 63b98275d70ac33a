/**
 * Lesson: detecting a failure. With timestamps, no message announces a failure: each node times out by its
 * own clock, all at nearly the same moment. Timestamps are passed on, so one broken link does not look like a
 * failure (van Renesse, Minsky and Hayden 1998).
 */
import { clusterEventsOf } from '../../../../sim/trace/queries/event-log.ts'
import { someNode } from '../../challenge.ts'
import type { Lesson, LessonSetup, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import {
  countSuspecting,
  durationBetween,
  endAtTick,
  firstEvent,
  hasGoneThrough,
  tickAfterDetection,
  tickAfterEvent,
} from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const DEAD = 5
const KILLED_TICK = 200
/** The round's messages have arrived by then. */
const ASK_AFTER_TICKS = 9
const BEHIND = 1
const AHEAD = 3
const CUT_OFF = 0
const CUT_END_TICK = 600

const cluster = (actions: readonly object[]): LessonSetup => ({
  scenario: { nodes: 6, seed: 7, actions },
  viewState: { view: 'graph', focus: DEAD, oneRow: true },
  roundsPerSecond: 4,
})

const KILL = { at: KILLED_TICK, kind: 'kill', node: DEAD }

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

/** Indices of the third question's choices. */
const ALL_MARK_IT = 0
const ONE_MARKS_IT = 1
const NOBODY_MARKS_IT = 2

export const lesson: Lesson = {
  questions: [
    {
      ...cluster([KILL]),
      askedTick: KILLED_TICK + ASK_AFTER_TICKS,
      lastRound: 60,
      form: { kind: 'choice', choices: 3 },
      end: (played) => tickAfterDetection(played, DEAD),
      finalStep: (played) => firstEvent(played, 'all-noticed', DEAD),
      answer: (played, tick) => [
        detectionSpread(played, tick).value <= 1500 ? EACH_BY_ITSELF : ONE_INFORMS_ALL,
      ],
      figures: (played, tick) => ({ all: durationBetween(played, KILLED_TICK, tick) }),
      claim: { minPercent: 95, holds: ([how]) => how === EACH_BY_ITSELF },
    },
    {
      ...cluster([
        { at: 100, kind: 'offset', node: BEHIND, aheadMs: -1000 },
        { at: 100, kind: 'offset', node: AHEAD, aheadMs: 1000 },
        KILL,
      ]),
      askedTick: KILLED_TICK + ASK_AFTER_TICKS,
      lastRound: 60,
      form: { kind: 'nodes', except: [DEAD] },
      // It ends on no step, which would dim the other tables.
      end: (played) => tickAfterEvent(played, 'first-noticed', DEAD),
      answer: (played) => [firstDetector(played)],
      figures: (played, tick) => ({
        who: { value: firstDetector(played), unit: 'node' },
        first: durationBetween(played, KILLED_TICK, tick),
      }),
      claim: { minPercent: 95, holds: ([who]) => who === AHEAD },
    },
    {
      ...cluster([
        { at: KILLED_TICK, kind: 'cut', from: DEAD, to: CUT_OFF },
        { at: KILLED_TICK, kind: 'cut', from: CUT_OFF, to: DEAD },
      ]),
      askedTick: KILLED_TICK + ASK_AFTER_TICKS,
      lastRound: CUT_END_TICK / 10,
      form: { kind: 'choice', choices: 3 },
      // One timestamp's path leads around the cut.
      evidence: () => ({ view: 'graph', followed: { member: DEAD, stamp: 13_250 }, selected: CUT_OFF }),
      end: endAtTick(CUT_END_TICK),
      answer(played, tick) {
        const count = countSuspecting(played, DEAD, tick)
        if (count === 0) return [NOBODY_MARKS_IT]
        return [count === played.trace.nodes - 1 ? ALL_MARK_IT : ONE_MARKS_IT]
      },
      figures: () => ({}),
      claim: { minPercent: 95, holds: ([who]) => who === NOBODY_MARKS_IT },
    },
  ],
  finalPicture: { question: 0 },
  practice: {
    ...cluster([]),
    viewState: { view: 'graph' },
    isDone: (played, tick) =>
      someNode(played.trace, (node) => hasGoneThrough(played, node, ['down', 'first-noticed', 'up'], tick)),
  },
}

export const texts: LessonTranslations = { en, zh }
