/**
 * Lesson: anti-entropy. Replicas converge on the newest version, digests make agreement cheap, and a tombstone
 * must outlive the longest outage (Demers et al. 1987, sections 1.3 and 2; van Renesse et al. 2008).
 */
import { frameAt } from '../../../../sim/trace/derived.ts'
import { newestEntry } from '../../../../sim/trace/queries/node-tables.ts'
import { messagesSentBetween } from '../../../../sim/trace/queries/sent-messages.ts'
import type { Figures, KeyStep, Lesson, LessonSetup, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { endAtTick, firstStep } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const NODES = 6
const TICKS_PER_ROUND = 10
const tickOf = (round: number): number => round * TICKS_PER_ROUND

const replicas = (params: object, actions: readonly object[], roundsPerSecond: number): LessonSetup => ({
  scenario: {
    protocol: 'anti-entropy',
    nodes: NODES,
    seed: 7,
    // Even the three messages of a digest exchange fit in one round.
    params: { roundMs: 1000, latencyMinTicks: 2, latencyMaxTicks: 3, tombstoneMs: 10_000, ...params },
    actions,
  },
  viewState: { view: 'graph' },
  roundsPerSecond,
})

const newestA = ({ trace }: ScenarioTrace, tick: number) => newestEntry(frameAt(trace, tick), 0)

function figuresOfA(played: ScenarioTrace, tick: number): Figures {
  const { value, holders } = newestA(played, tick)
  return { value: { value, unit: 'count' }, holders: { value: holders, unit: 'nodes' } }
}

/** Returns the first step from a round on in which the newest version of a reaches another node. */
function firstCopy(played: ScenarioTrace, round: number): KeyStep | null {
  const holdersAt = (position: number): number => newestA(played, position).holders
  return firstStep(
    played,
    tickOf(round),
    ({ kind, before, after }) => kind === 'deliver' && holdersAt(after) > holdersAt(before),
  )
}

const [MAJORITY, LATER, DIFFERENT] = [0, 1, 2]
const HEAL_ROUND = 20
const CONFLICT = [
  { at: tickOf(8), kind: 'partition', members: '0-3', forTicks: tickOf(HEAL_ROUND - 8) },
  { at: tickOf(10), kind: 'write', node: 0, key: 'a', value: 9 },
  { at: tickOf(12), kind: 'write', node: 5, key: 'a', value: 4 },
]

const QUIET_ROUND = 10
const messagesInQuietRound = ({ trace }: ScenarioTrace): number =>
  messagesSentBetween(trace, QUIET_ROUND, QUIET_ROUND).length

const [GONE, ONLY_THERE, EVERYWHERE] = [0, 1, 2]
const MISSED_DELETE = [
  { at: tickOf(8), kind: 'partition', members: '5', forTicks: tickOf(17) },
  { at: tickOf(10), kind: 'delete', node: 0, key: 'a' },
]

/** Even the slider's longest tombstones are gone by then. */
const PRACTICE_TICK = tickOf(38)
const keptFor = (tombstoneMs: number): LessonSetup =>
  replicas({ exchange: 'digest', tombstoneMs }, MISSED_DELETE, 2)

export const lesson: Lesson = {
  questions: [
    {
      ...replicas({ exchange: 'push-pull' }, CONFLICT, 1),
      askedTick: tickOf(HEAL_ROUND) - 1,
      lastRound: HEAL_ROUND + 6,
      form: { kind: 'choice', choices: 3 },
      end: endAtTick(tickOf(HEAL_ROUND + 6)),
      pauses: (played) => [firstCopy(played, HEAL_ROUND)],
      answer(played, tick) {
        const { value, holders } = newestA(played, tick)
        return [holders < NODES ? DIFFERENT : value === 4 ? LATER : MAJORITY]
      },
      figures: figuresOfA,
      evidence: () => ({ view: 'spread', chart: 'table' }),
      claim: { minPercent: 95, holds: ([what]) => what === LATER },
    },
    {
      ...replicas({ exchange: 'digest' }, [], 0.5),
      askedTick: tickOf(QUIET_ROUND),
      lastRound: QUIET_ROUND + 1,
      form: { kind: 'number', unit: 'messages', minimum: 0, maximum: 3 * NODES, step: 1 },
      mistakes: [[0, 0]],
      end: endAtTick(tickOf(QUIET_ROUND + 1)),
      answer: (played) => [messagesInQuietRound(played)],
      figures: (played) => ({ messages: { value: messagesInQuietRound(played), unit: 'messages' } }),
      claim: { minPercent: 95, holds: ([messages]) => messages === NODES },
    },
    {
      ...replicas({ exchange: 'push-pull' }, MISSED_DELETE, 2),
      askedTick: tickOf(17),
      lastRound: 31,
      form: { kind: 'choice', choices: 3 },
      end: endAtTick(tickOf(31)),
      pauses: (played) => [firstCopy(played, 25)],
      answer(played, tick) {
        const { value, holders } = newestA(played, tick)
        return [value < 0 ? GONE : holders < NODES ? ONLY_THERE : EVERYWHERE]
      },
      figures: figuresOfA,
      evidence: () => ({ view: 'spread', chart: 'table' }),
      claim: { minPercent: 95, holds: ([what]) => what === EVERYWHERE },
    },
  ],
  practice: {
    ...keptFor(10_000),
    viewState: { view: 'spread', chart: 'table' },
    startTick: PRACTICE_TICK,
    slider: {
      range: { name: 'tombstoneMs', minimum: 5000, maximum: 25_000, step: 1000 },
      threshold: 15_000,
      valueIn: ({ params }) => Number(params.tombstoneMs),
      scenarioWith: (ms) => keptFor(ms).scenario,
    },
    isDone: (played, tick) => tick >= PRACTICE_TICK && newestA(played, tick).value < 0,
  },
}

export const texts: LessonTranslations = { en, zh }
