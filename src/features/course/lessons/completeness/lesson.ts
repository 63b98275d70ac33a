/**
 * Lesson: completeness and accuracy (Chandra and Toueg 1996). A ring in which each node has k watchers, and
 * which is not repaired, is complete for up to k simultaneous crashes. Lost messages make it inaccurate.
 */

import { detectorPropertiesAt } from '../../../../sim/trace/queries/detector-properties.ts'
import type { Lesson, LessonSetup, Question } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import {
  countSuspecting,
  durationBetween,
  endAtTick,
  firstEvent,
  tickAfterEvent,
} from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

/** A small cluster is drawn with tables, which cover the ring's links. */
const NODES = 16
const FAULT_TICK = 100
const LAST_TICK = 300
const TWO = [2, 3]
const THREE = [2, 3, 4]
const ABOUT_N2 = { view: 'graph', focus: 2, oneRow: true } as const

const ring = (actions: readonly object[], repair = false): LessonSetup => ({
  scenario: { protocol: 'ring', nodes: NODES, seed: 7, params: { watchers: 2, repair }, actions },
  viewState: { view: 'graph', focus: 2 },
  roundsPerSecond: 4,
})

const crashes = (nodes: readonly number[]): object[] =>
  nodes.map((node) => ({ at: FAULT_TICK, kind: 'kill', node }))

const afterFault: Pick<Question, 'askedTick' | 'lastRound' | 'end' | 'figures'> = {
  // The round's heartbeats have arrived by then.
  askedTick: FAULT_TICK + 9,
  lastRound: LAST_TICK / 10,
  end: endAtTick(LAST_TICK),
  figures: (played, tick) => ({ after: durationBetween(played, FAULT_TICK, tick) }),
}

export const lesson: Lesson = {
  showsDetectorProperties: true,
  questions: [
    {
      ...ring(crashes(TWO)),
      ...afterFault,
      viewState: ABOUT_N2,
      // The graph tells of one member at a time.
      evidence: () => ({ view: 'graph', beside: 'matrix' }),
      pauses: (played) => [firstEvent(played, 'first-noticed', 2)],
      form: { kind: 'choice', choices: 3 },
      answer: (played, tick) => [TWO.filter((node) => countSuspecting(played, node, tick) > 0).length],
      claim: { minPercent: 100, holds: ([detected]) => detected === 2 },
    },
    {
      ...ring(crashes(THREE)),
      ...afterFault,
      // The caption names the focus member, so n2 gets the focus only with the answer.
      viewState: { view: 'graph', focus: 0 },
      evidence: () => ({ view: 'graph', focus: 2 }),
      form: { kind: 'choice', choices: 4 },
      answer(played, tick) {
        const missed = THREE.findIndex((node) => countSuspecting(played, node, tick) === 0)
        return [missed < 0 ? THREE.length : missed]
      },
      claim: { minPercent: 100, holds: ([missed]) => missed === 0 },
    },
    {
      ...ring([{ at: FAULT_TICK, kind: 'one-way', from: 2, to: 3, forTicks: 80 }]),
      ...afterFault,
      viewState: ABOUT_N2,
      // The mistake is corrected later, so the run stops while it is in the picture.
      end: (played) => tickAfterEvent(played, 'false-alarm', 2) ?? afterFault.end(played),
      // n3's announcements, and the heartbeat from before the cut, would cover the cut link.
      evidence: () => ({ view: 'graph', muted: ['message gone', 'message beat'] }),
      form: { kind: 'choice', choices: 3 },
      answer({ trace }, tick) {
        const { undetected, firstMistake } = detectorPropertiesAt(trace, tick)
        return [firstMistake ? 1 : undetected.length > 0 ? 0 : 2]
      },
      claim: { minPercent: 100, holds: ([lost]) => lost === 1 },
    },
  ],
  practice: ring(crashes(THREE), true),
}

export const texts: LessonTranslations = { en, zh }
