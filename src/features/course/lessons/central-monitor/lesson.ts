/**
 * Lesson: centralised monitoring. One node monitors all the others, and they trust its list. That is simple
 * and fast, but the monitor is a single point of failure.
 */

import type { Lesson, LessonSetup } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import {
  countSuspecting,
  durationBetween,
  endAtTick,
  hasGoneThrough,
  tickAfterDetection,
} from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const MONITOR = 0
const DEAD = 5
const KILLED_TICK = 200
const LAST_TICK = 600

const central = (actions: readonly object[]): LessonSetup => ({
  scenario: { protocol: 'central', nodes: 12, seed: 7, params: { tFailMs: 1000 }, actions },
  viewState: { view: 'graph' },
  roundsPerSecond: 2,
})

export const lesson: Lesson = {
  questions: [
    {
      ...central([{ at: KILLED_TICK, kind: 'kill', node: DEAD }]),
      viewState: { view: 'graph', focus: DEAD, oneRow: true },
      askedTick: KILLED_TICK + 1,
      lastRound: 60,
      form: { kind: 'number', unit: 'ms', minimum: 0, maximum: 10_000, step: 100 },
      end: (played) => tickAfterDetection(played, DEAD),
      answer: (played, tick) => [durationBetween(played, KILLED_TICK, tick).value],
      figures: (played, tick) => ({ after: durationBetween(played, KILLED_TICK, tick) }),
      evidence: () => ({
        view: 'space-time',
        story: { rangeMs: [4750, 6500], omit: ['losses', 'values'] },
        tick: 260,
      }),
      isEstimate: true,
      mistakes: [[1000, 1000]],
      claim: { minPercent: 100, holds: ([ms = 0]) => ms <= 2000 },
    },
    {
      ...central([
        { at: KILLED_TICK, kind: 'kill', node: MONITOR },
        { at: KILLED_TICK + 20, kind: 'kill', node: DEAD },
      ]),
      roundsPerSecond: 8,
      askedTick: KILLED_TICK + 21,
      lastRound: LAST_TICK / 10,
      form: { kind: 'choice', choices: 3 },
      evidence: () => ({ view: 'graph', focus: MONITOR }),
      end: endAtTick(LAST_TICK),
      answer(played, tick) {
        const detectors = [MONITOR, DEAD].map((node) => countSuspecting(played, node, tick))
        if (detectors.every((count) => count === 0)) return [2]
        return [detectors.every((count) => count > 0) ? 0 : 1]
      },
      figures: (played, tick) => ({ after: durationBetween(played, KILLED_TICK, tick) }),
      claim: { minPercent: 100, holds: ([who]) => who === 2 },
    },
  ],
  practice: {
    ...central([{ at: KILLED_TICK, kind: 'kill', node: MONITOR }]),
    isDone: (played, tick) => hasGoneThrough(played, MONITOR, ['down', 'up'], tick),
  },
}

export const texts: LessonTranslations = { en, zh }
