/**
 * The pause. A process that stands still, say for its garbage to be collected, does not know it: when it goes on, its lists
 * are old, and by its clock it is the others who were silent.
 */
import { doubtedBy, doubtersOf } from '../evidence.ts'
import type { Lesson } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const FROZEN = 5
const FROZEN_TICK = 200
const GOES_ON_TICK = 600
/** It looks around when it begins its next round. */
const LOOKS_TICK = GOES_ON_TICK + 2

const NOBODY = 0
const A_FEW = 1
const ALL = 2

export const lesson: Lesson = {
  questions: [
    {
      scenario: {
        nodes: 12,
        seed: 7,
        actions: [{ at: FROZEN_TICK, kind: 'freeze', node: FROZEN, forTicks: GOES_ON_TICK - FROZEN_TICK }],
      },
      looks: { view: 'graph' },
      roundsPerSecond: 1,
      askedTick: GOES_ON_TICK - 15,
      lastRound: 62,
      form: { kind: 'choice', choices: 3 },
      end: ({ trace }) => (trace.rounds * trace.ticksPerRound >= LOOKS_TICK ? LOOKS_TICK : null),
      answer(played, tick) {
        const doubted = doubtedBy(played, FROZEN, tick)
        if (doubted === played.trace.nodes - 1) return [ALL]
        return [doubted === 0 ? NOBODY : A_FEW]
      },
      figures: (played, tick) => ({
        doubters: { value: doubtersOf(played, FROZEN, GOES_ON_TICK), unit: 'nodes' },
        doubted: { value: doubtedBy(played, FROZEN, tick), unit: 'nodes' },
      }),
      marks: () => FROZEN,
      claim: { ofHundred: 100, holds: ([who]) => who === ALL },
    },
  ],
  turn: {
    scenario: {
      nodes: 12,
      seed: 7,
      actions: [{ at: FROZEN_TICK, kind: 'freeze', node: FROZEN, forTicks: 120 }],
    },
    looks: { view: 'graph' },
    roundsPerSecond: 4,
  },
}

export const texts: LessonTexts = { en, zh }
