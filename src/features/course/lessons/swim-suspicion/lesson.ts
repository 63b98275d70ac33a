/**
 * Lesson: suspicion and refutation in SWIM (Das, Gupta and Motivala 2002). A missing ack leads to indirect
 * probes and then only to a suspicion, which is spread to all. A member that is alive can still refute it.
 */
import { frameAt } from '../../../../sim/trace/derived.ts'
import { readEvents } from '../../../../sim/trace/reader.ts'
import type { KeyStep, Lesson, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { firstEvent, firstStep, tickAfterConvergence, tickAfterEvent } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const SILENT = 5
const SILENT_TICK = 200
const RESUME_TICK = 300
/** Indices of SWIM's message kinds, in the order in which the protocol declares them. */
const PING = 0
const PING_REQ = 1

/**
 * Returns the tick just after the first message of a kind sent since SILENT_TICK, or null if there is none
 * yet. A null `receiver` matches any node.
 */
const firstSent = ({ trace }: ScenarioTrace, wantedKind: number, receiver: number | null): number | null => {
  let found: number | null = null
  for (let round = 0; round < trace.rounds && found === null; round++)
    readEvents(trace.wordsOf(round), {
      send(tick, _from, _seq, to, _dueTick, kind) {
        if (tick >= SILENT_TICK && kind === wantedKind && (receiver ?? to) === to) found ??= tick + 1
      },
    })
  return found
}

/** Returns the tick of each event, in the order of the text's `events`. */
const eventTicks = (played: ScenarioTrace): readonly (number | null)[] => [
  tickAfterEvent(played, 'declared', SILENT),
  firstSent(played, PING_REQ, null),
  tickAfterEvent(played, 'all-noticed', SILENT),
  firstSent(played, PING, SILENT),
  tickAfterEvent(played, 'first-noticed', SILENT),
]
const IN_ORDER = [3, 1, 4, 2, 0]

/** Returns the step in which a prober gives up waiting for the ack, and asks others to try. */
function firstPingReq(played: ScenarioTrace): KeyStep | null {
  const sent = firstSent(played, PING_REQ, null)
  return sent === null ? null : firstStep(played, sent - 1, ({ kind }) => kind === 'wake', SILENT)
}

/** Only the node itself can increase its incarnation number. */
function hasRefuted({ trace }: ScenarioTrace, position: number): boolean {
  const { stamps, nodes } = frameAt(trace, position)
  return (stamps[SILENT * nodes + SILENT] ?? 0) > 0
}

/** A member that was declared dead first raises its incarnation number too, but only to rejoin. */
function hasRefutedInTime(played: ScenarioTrace, tick: number): boolean {
  return hasRefuted(played, Math.min(tick, tickAfterEvent(played, 'declared', SILENT) ?? tick))
}

const BY_REFUTING = 1

export const lesson: Lesson = {
  questions: [
    {
      scenario: {
        protocol: 'swim',
        nodes: 6,
        // With this seed, the suspicion spreads slowly enough for the five events to stand apart.
        seed: 127,
        actions: [{ at: SILENT_TICK, kind: 'kill', node: SILENT }],
      },
      viewState: { view: 'graph', focus: SILENT, oneRow: true },
      roundsPerSecond: 1,
      askedTick: SILENT_TICK,
      lastRound: 40,
      form: { kind: 'order', events: IN_ORDER.length },
      end: (played) => tickAfterEvent(played, 'declared', SILENT),
      pauses: (played) => [
        firstStep(played, SILENT_TICK, ({ kind, node }) => kind === 'drop' && node === SILENT, SILENT),
        firstPingReq(played),
        firstEvent(played, 'first-noticed', SILENT),
        firstEvent(played, 'all-noticed', SILENT),
      ],
      finalStep: (played) => firstEvent(played, 'declared', SILENT),
      answer: (played, tick) =>
        eventTicks(played)
          .map((at, event) => ({ at: at ?? Number.POSITIVE_INFINITY, event }))
          .filter(({ at }) => at <= tick)
          .sort((one, other) => one.at - other.at)
          .map(({ event }) => event),
      evidence: () => ({
        view: 'space-time',
        story: { rangeMs: [9800, 17_800], omit: ['losses', 'values'] },
      }),
      showsPartialAnswer: true,
      figures: () => ({}),
      claim: { minPercent: 95, holds: (order) => order.join() === IN_ORDER.join() },
    },
    {
      scenario: {
        protocol: 'swim',
        nodes: 6,
        seed: 11,
        actions: [{ at: SILENT_TICK, kind: 'freeze', node: SILENT, forTicks: RESUME_TICK - SILENT_TICK }],
      },
      viewState: { view: 'graph', focus: SILENT, oneRow: true },
      roundsPerSecond: 1,
      askedTick: RESUME_TICK,
      lastRound: 40,
      form: { kind: 'choice', choices: 3 },
      end: (played) => tickAfterConvergence(played, RESUME_TICK),
      pauses: (played) => [firstStep(played, RESUME_TICK, ({ after }) => hasRefuted(played, after), SILENT)],
      // With some seeds it is never suspected, or is declared dead. No choice fits then.
      answer: (played, tick) => (hasRefutedInTime(played, tick) ? [BY_REFUTING] : []),
      figures: () => ({}),
      claim: { minPercent: 95, holds: ([how]) => how === BY_REFUTING },
    },
  ],
  practice: {
    scenario: {
      protocol: 'swim',
      nodes: 6,
      seed: 11,
      actions: [{ at: SILENT_TICK, kind: 'freeze', node: SILENT, forTicks: 300 }],
    },
    viewState: { view: 'graph', focus: SILENT },
    roundsPerSecond: 2,
    check: {
      kind: 'yes-no',
      firstRound: 17,
      lastRound: 30,
      answer: (played) => firstEvent(played, 'declared', SILENT) === null,
    },
  },
}

export const texts: LessonTranslations = { en, zh }
