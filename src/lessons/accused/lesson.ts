/**
 * Accused and innocent. A node that is slow itself hears no answers in time, and so accuses others. Lifeguard (Dadgar,
 * Phillips and Currey 2018) lets a node doubt itself: who hears nothing waits longer, and who is accused is told first.
 */
import { DEAD } from '../../core/belief.ts'
import { newsOf } from '../../trace/questions/news-fold.ts'
import { atTick } from '../evidence.ts'
import type { Lesson, Played, Question } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const SLOW = [0, 1, 2]
const NODES = 12
const FIRST_TICK = 401
const TIMES = 8
const TICKS_PER_ROUND = 20
const TO_TICK = 1400

/** Three nodes stand still now and then, each at moments of its own. */
const pauses = Array.from({ length: TIMES }, (_, time) =>
  SLOW.map((node) => ({ at: FIRST_TICK + 20 * node + 100 * time, kind: 'freeze', node, forTicks: 90 })),
).flat()

/** How many healthy members somebody held dead. */
const buried = ({ trace }: Played, tick: number): number => {
  const found = new Set<number>()
  for (const item of newsOf(trace))
    if ('to' in item && item.to === DEAD && !SLOW.includes(item.node) && item.tick < tick)
      found.add(item.node)
  return found.size
}

const slowed = (params: Readonly<Record<string, unknown>>): Omit<Question, 'claim'> => ({
  scenario: {
    protocol: 'swim',
    nodes: NODES,
    seed: 7,
    actions: pauses,
    params: { dialect: 'memberlist', ...params },
  },
  looks: { view: 'graph' },
  roundsPerSecond: 4,
  askedTick: FIRST_TICK - 1,
  lastRound: TO_TICK / TICKS_PER_ROUND,
  form: { kind: 'number', unit: 'nodes', minimum: 0, maximum: NODES - SLOW.length, step: 1 },
  end: atTick(TO_TICK),
  answer: (played, tick) => [buried(played, tick)],
  grows: true,
  figures: (played, tick) => ({ buried: { value: buried(played, tick), unit: 'count' } }),
})

const PLAIN = { awareness: false, dynamicSuspicion: false, buddy: false }

export const lesson: Lesson = {
  questions: [
    { ...slowed(PLAIN), claim: { ofHundred: 95, holds: ([count = 0]) => count >= 2 } },
    { ...slowed({}), claim: { ofHundred: 95, holds: ([count = 9]) => count === 0 } },
  ],
  turn: slowed({ ...PLAIN, awareness: true }),
}

export const texts: LessonTexts = { en, zh }
