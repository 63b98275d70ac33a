/**
 * From silence to death. In SWIM (Das, Gupta and Motivala 2002) one missing answer proves nothing: others ask as well, then
 * the silent member is only suspected, and all hear of it. So a member that lives can still refute the suspicion.
 */
import { frameAt } from '../../trace/derived.ts'
import { readEvents } from '../../trace/reader.ts'
import { agreedAfter, between, newsAbout } from '../evidence.ts'
import type { Lesson, Played } from '../lesson.ts'
import type { LessonTexts } from '../lesson-text.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const SILENT = 5
const SILENT_TICK = 200
const WAKES_TICK = 300
/** SWIM's messages, by their place in what it declares. */
const PING = 0
const PING_REQ = 1

/** The position behind the first message of a kind, to a node or to any, since the silence began; null while there is none. */
const firstSent = ({ trace }: Played, wanted: number, receiver: number | null): number | null => {
  let found: number | null = null
  for (let round = 0; round < trace.rounds && found === null; round++)
    readEvents(trace.wordsOf(round), {
      send(tick, _from, _seq, to, _dueTick, kind) {
        if (tick >= SILENT_TICK && kind === wanted && (receiver ?? to) === to) found ??= tick + 1
      },
    })
  return found
}

/** When each of the events happened, in the order in which the texts name them. */
const ticksOf = (played: Played): readonly (number | null)[] => [
  newsAbout(played, 'declared', SILENT),
  firstSent(played, PING_REQ, null),
  newsAbout(played, 'all-noticed', SILENT),
  firstSent(played, PING, SILENT),
  newsAbout(played, 'first-noticed', SILENT),
]
const IN_ORDER = [3, 1, 4, 2, 0]

const BY_ITSELF = 0
const BY_REFUTING = 1

export const lesson: Lesson = {
  questions: [
    {
      scenario: {
        protocol: 'swim',
        nodes: 6,
        seed: 11,
        actions: [{ at: SILENT_TICK, kind: 'kill', node: SILENT }],
      },
      looks: { view: 'graph', focus: SILENT },
      roundsPerSecond: 1,
      askedTick: SILENT_TICK,
      lastRound: 40,
      form: { kind: 'order', events: IN_ORDER.length },
      end: (played) => newsAbout(played, 'declared', SILENT),
      answer: (played, tick) =>
        ticksOf(played)
          .map((at, event) => ({ at: at ?? Number.POSITIVE_INFINITY, event }))
          .filter(({ at }) => at <= tick)
          .sort((one, other) => one.at - other.at)
          .map(({ event }) => event),
      grows: true,
      figures: (played, tick) => ({
        suspected: between(played, SILENT_TICK, newsAbout(played, 'first-noticed', SILENT) ?? tick),
        declared: between(played, SILENT_TICK, tick),
      }),
      claim: { ofHundred: 95, holds: (order) => order.join() === IN_ORDER.join() },
    },
    {
      scenario: {
        protocol: 'swim',
        nodes: 6,
        seed: 11,
        actions: [{ at: SILENT_TICK, kind: 'freeze', node: SILENT, forTicks: WAKES_TICK - SILENT_TICK }],
      },
      looks: { view: 'graph', focus: SILENT },
      roundsPerSecond: 1,
      askedTick: WAKES_TICK,
      lastRound: 40,
      form: { kind: 'choice', choices: 3 },
      end: (played) => agreedAfter(played, WAKES_TICK),
      answer(played, tick) {
        // Now and then nobody asks it in time, and there is no suspicion that could end.
        if (newsAbout(played, 'first-noticed', SILENT) === null) return []
        const { stamps, nodes } = frameAt(played.trace, tick)
        // Only it can make its own number larger.
        return [(stamps[SILENT * nodes + SILENT] ?? 0) > 0 ? BY_REFUTING : BY_ITSELF]
      },
      figures: (played, tick) => ({ after: between(played, WAKES_TICK, tick) }),
      marks: () => SILENT,
      claim: { ofHundred: 95, holds: ([how]) => how === BY_REFUTING },
    },
  ],
  turn: {
    scenario: {
      protocol: 'swim',
      nodes: 6,
      seed: 11,
      actions: [{ at: SILENT_TICK, kind: 'freeze', node: SILENT, forTicks: 300 }],
    },
    looks: { view: 'graph', focus: SILENT },
    roundsPerSecond: 2,
  },
}

export const texts: LessonTexts = { en, zh }
