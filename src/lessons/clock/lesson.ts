/**
 * A wrong clock. A timestamp is read off one clock and judged by another. Who lags behind is thought dead while it lives; who
 * ran ahead is thought alive after it has died. Counters judged by one's own clock alone know neither (van Renesse 1998).
 */
import { between, doubtedBy, doubtersOf, newsAbout } from '../evidence.ts'
import type { Lesson } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const WRONG = 3
const SET_TICK = 200
const LOOKED_AT_TICK = 400
const KILLED_TICK = 240

const NOBODY = 0
const IT_DOUBTS_ALL = 1
const ALL_DOUBT_IT = 2

export const lesson: Lesson = {
  questions: [
    {
      scenario: {
        nodes: 6,
        seed: 7,
        actions: [{ at: SET_TICK, kind: 'offset', node: WRONG, aheadMs: -6000 }],
      },
      looks: { view: 'graph', focus: WRONG },
      roundsPerSecond: 4,
      askedTick: SET_TICK + 1,
      lastRound: LOOKED_AT_TICK / 10,
      form: { kind: 'choice', choices: 3 },
      end: ({ trace }) => (trace.rounds * trace.ticksPerRound >= LOOKED_AT_TICK ? LOOKED_AT_TICK : null),
      answer(played, tick) {
        const others = played.trace.nodes - 1
        if (doubtersOf(played, WRONG, tick) === others) return [ALL_DOUBT_IT]
        return [doubtedBy(played, WRONG, tick) === others ? IT_DOUBTS_ALL : NOBODY]
      },
      figures: (played, tick) => ({
        doubters: { value: doubtersOf(played, WRONG, tick), unit: 'nodes' },
        doubted: { value: doubtedBy(played, WRONG, tick), unit: 'nodes' },
      }),
      claim: { ofHundred: 100, holds: ([who]) => who === ALL_DOUBT_IT },
    },
    {
      scenario: {
        nodes: 6,
        seed: 7,
        actions: [
          { at: SET_TICK, kind: 'offset', node: WRONG, aheadMs: 60_000 },
          { at: KILLED_TICK, kind: 'kill', node: WRONG },
        ],
      },
      looks: { view: 'graph' },
      roundsPerSecond: 16,
      askedTick: KILLED_TICK + 1,
      lastRound: 320,
      form: { kind: 'number', unit: 'ms', minimum: 0, maximum: 120_000, step: 1000 },
      end: (played) => newsAbout(played, 'all-noticed', WRONG),
      answer: (played, tick) => [between(played, KILLED_TICK, tick).value],
      figures: (played, tick) => ({ after: between(played, KILLED_TICK, tick) }),
      claim: { ofHundred: 100, holds: ([ms = 0]) => ms > 60_000 && ms < 70_000 },
    },
  ],
  turn: {
    scenario: {
      protocol: 'heartbeats',
      nodes: 6,
      seed: 7,
      actions: [{ at: SET_TICK, kind: 'offset', node: WRONG, aheadMs: -6000 }],
    },
    looks: { view: 'graph', focus: WRONG },
    roundsPerSecond: 4,
  },
}

export const texts: LessonTexts = { en, zh }
