/**
 * Lesson: clock skew. A timestamp is written by one clock and checked against another. A node whose clock is
 * behind is marked stale while it runs, and one whose clock was ahead looks alive after it has died.
 * Heartbeat counters use only the local clock and have neither problem (van Renesse et al. 1998).
 */

import type { Lesson } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import {
  countSuspectedBy,
  countSuspecting,
  durationBetween,
  firstEvent,
  tickAfterDetection,
} from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const WRONG = 3
const SKEW_TICK = 200
const END_TICK = 400
const KILLED_TICK = 240
/** The round's messages have arrived by then. */
const ASK_AFTER_TICKS = 9

const NOBODY = 0
const IT_MARKS_ALL = 1
const ALL_MARK_IT = 2

export const lesson: Lesson = {
  questions: [
    {
      scenario: {
        nodes: 6,
        seed: 7,
        actions: [{ at: SKEW_TICK, kind: 'offset', node: WRONG, aheadMs: -6000 }],
      },
      viewState: { view: 'graph', focus: WRONG, oneRow: true },
      roundsPerSecond: 4,
      askedTick: SKEW_TICK + ASK_AFTER_TICKS,
      lastRound: END_TICK / 10,
      form: { kind: 'choice', choices: 3 },
      end: ({ trace }) => (trace.rounds * trace.ticksPerRound >= END_TICK ? END_TICK : null),
      finalStep: (played) => firstEvent(played, 'false-alarm', WRONG),
      answer(played, tick) {
        const others = played.trace.nodes - 1
        if (countSuspecting(played, WRONG, tick) === others) return [ALL_MARK_IT]
        return [countSuspectedBy(played, WRONG, tick) === others ? IT_MARKS_ALL : NOBODY]
      },
      figures: (played, tick) => ({
        doubters: { value: countSuspecting(played, WRONG, tick), unit: 'nodes' },
      }),
      claim: { minPercent: 100, holds: ([who]) => who === ALL_MARK_IT },
    },
    {
      scenario: {
        nodes: 6,
        seed: 7,
        actions: [
          { at: SKEW_TICK, kind: 'offset', node: WRONG, aheadMs: 60_000 },
          { at: KILLED_TICK, kind: 'kill', node: WRONG },
        ],
      },
      viewState: { view: 'graph', focus: WRONG, oneRow: true },
      roundsPerSecond: 16,
      askedTick: KILLED_TICK + ASK_AFTER_TICKS,
      lastRound: 320,
      form: { kind: 'number', unit: 'ms', minimum: 0, maximum: 120_000, step: 1000 },
      end: (played) => tickAfterDetection(played, WRONG),
      finalStep: (played) => firstEvent(played, 'all-noticed', WRONG),
      answer: (played, tick) => [durationBetween(played, KILLED_TICK, tick).value],
      figures: (played, tick) => ({ after: durationBetween(played, KILLED_TICK, tick) }),
      evidence: () => ({ view: 'space-time', story: { observer: 0, rangeMs: [0, 75_000] } }),
      mistakes: [[5000, 5000]],
      claim: { minPercent: 100, holds: ([ms = 0]) => ms > 60_000 && ms < 70_000 },
    },
  ],
  finalPicture: { question: 0 },
  practice: {
    scenario: {
      protocol: 'heartbeats',
      nodes: 6,
      seed: 7,
      actions: [{ at: SKEW_TICK, kind: 'offset', node: WRONG, aheadMs: -6000 }],
    },
    viewState: { view: 'graph', focus: WRONG },
    roundsPerSecond: 4,
    isOptional: true,
    check: {
      kind: 'yes-no',
      firstRound: SKEW_TICK / 10,
      lastRound: 80,
      answer: (played) => firstEvent(played, 'false-alarm', WRONG) !== null,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
