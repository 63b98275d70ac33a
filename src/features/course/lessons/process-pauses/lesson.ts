/**
 * Lesson: process pauses. A process that is paused, for example by garbage collection, is not told so. When
 * it resumes, its member list is out of date, and by its clock all the others have timed out.
 */

import { isSuspectedOrFailed } from '../../../../sim/core/members/belief.ts'
import type { Act } from '../../../../sim/trace/queries/acts.ts'
import type { Lesson } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { countFalsePositivesBetween, countSuspectedBy, firstStep } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const PAUSED = 5
const PAUSE_TICK = 200
const RESUME_TICK = 600
/** The node checks its timeouts at the start of its next round. */
const CHECK_TICK = RESUME_TICK + 2

const NOBODY = 0
const A_FEW = 1
const ALL = 2

const marksStale = ({ changes }: Act): boolean => changes.some(({ to }) => isSuspectedOrFailed(to))

const MS_PER_TICK = 25

const pausedFor = (ms: number): object => ({
  nodes: 12,
  seed: 7,
  actions: [{ at: PAUSE_TICK, kind: 'freeze', node: PAUSED, forTicks: ms / MS_PER_TICK }],
})

export const lesson: Lesson = {
  questions: [
    {
      scenario: {
        nodes: 12,
        seed: 7,
        // By default, rows this old would be removed and not marked stale.
        params: { tCleanupMs: 60_000 },
        actions: [{ at: PAUSE_TICK, kind: 'freeze', node: PAUSED, forTicks: RESUME_TICK - PAUSE_TICK }],
      },
      viewState: { view: 'graph', focus: PAUSED, oneRow: true },
      roundsPerSecond: 1,
      askedTick: RESUME_TICK - 15,
      lastRound: 62,
      form: { kind: 'choice', choices: 3 },
      end: ({ trace }) => (trace.rounds * trace.ticksPerRound >= CHECK_TICK ? CHECK_TICK : null),
      finalStep: (played) => firstStep(played, RESUME_TICK, (act) => act.node === PAUSED && marksStale(act)),
      answer(played, tick) {
        const suspected = countSuspectedBy(played, PAUSED, tick)
        if (suspected === played.trace.nodes - 1) return [ALL]
        return [suspected === 0 ? NOBODY : A_FEW]
      },
      figures: (played, tick) => ({
        doubted: { value: countSuspectedBy(played, PAUSED, tick), unit: 'nodes' },
      }),
      // After the step, whose spotlight would dim the column.
      evidence: () => ({ view: 'matrix', tick: CHECK_TICK }),
      markedNode: () => PAUSED,
      claim: { minPercent: 100, holds: ([who]) => who === ALL },
    },
  ],
  practice: {
    scenario: pausedFor(1000),
    viewState: {
      view: 'space-time',
      focus: PAUSED,
      // With this seed, n11 is the last to get the first timestamp after the pause.
      story: { observer: 11, rangeMs: [2000, 14_000], maxSilenceMs: 8000 },
    },
    roundsPerSecond: 4,
    startTick: 14_000 / MS_PER_TICK,
    slider: {
      range: { name: 'pause', minimum: 250, maximum: 6000, step: 250 },
      threshold: 3000,
      valueIn: ({ actions }) => Number(actions.find(({ kind }) => kind === 'freeze')?.forTicks) * MS_PER_TICK,
      scenarioWith: pausedFor,
    },
    // Much later, a timestamp may be late by chance.
    isDone: (played, tick) => countFalsePositivesBetween(played, PAUSE_TICK, Math.min(tick, RESUME_TICK)) > 0,
  },
}

export const texts: LessonTranslations = { en, zh }
