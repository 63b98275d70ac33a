/** Golden results of each trace query for two eventful runs, small enough to check by hand. */
import { inspect } from 'node:util'
import { test } from 'vitest'
import { scheduleOf } from '../../src/sim/core/actions/schedule.ts'
import { findProtocol } from '../../src/sim/core/protocol.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { frameAt } from '../../src/sim/trace/derived.ts'
import { lastDeliveryTicks, longestUnacked } from '../../src/sim/trace/queries/acks.ts'
import { causalConeOf } from '../../src/sim/trace/queries/causality.ts'
import { convergedCountAt } from '../../src/sim/trace/queries/convergence.ts'
import { beliefCountsOf, detectionCountsOf, isConverged } from '../../src/sim/trace/queries/detection.ts'
import { findTraceDivergence } from '../../src/sim/trace/queries/divergence.ts'
import { groupEvents, type LogEvent } from '../../src/sim/trace/queries/event-groups.ts'
import { faultEventsOf, mergeFaultEvents } from '../../src/sim/trace/queries/fault-events.ts'
import { pathTo } from '../../src/sim/trace/queries/gossip-path.ts'
import { lastCall, nextCall } from '../../src/sim/trace/queries/handler-calls.ts'
import { isInFlight, messageProgress } from '../../src/sim/trace/queries/in-flight-message.ts'
import {
  type Infection,
  infectionIntervalsOf,
  spreadOf,
  withinRounds,
} from '../../src/sim/trace/queries/infection.ts'
import { lanesOf } from '../../src/sim/trace/queries/lanes.ts'
import { nodeStepsOf } from '../../src/sim/trace/queries/look-back.ts'
import { informedIn, lastUnknownPair, metricsOf, oldestTrusted } from '../../src/sim/trace/queries/metrics.ts'
import { outagesAt } from '../../src/sim/trace/queries/outages.ts'
import { cutSides, isAnyCut } from '../../src/sim/trace/queries/partitions.ts'
import { roundStatsBefore } from '../../src/sim/trace/queries/round-stats.ts'
import { createRunEventReader } from '../../src/sim/trace/queries/run-events.ts'
import { messagesSentBetween } from '../../src/sim/trace/queries/sent-messages.ts'
import { believedSidesOf, sideSizes } from '../../src/sim/trace/queries/sides.ts'
import { silencesOf } from '../../src/sim/trace/queries/silences.ts'
import { outOfDateAt } from '../../src/sim/trace/queries/verdicts.ts'
import type { Trace } from '../../src/sim/trace/trace.ts'
import { RECORDED_CATEGORIES } from '../support/declared.ts'
import { play, scenarioOf, traceOf } from '../support/play.ts'
import { expectGolden } from './golden-file.ts'

const ACTIONS = [
  { at: 43, kind: 'kill', node: 2 },
  { at: 60, kind: 'duplicates', from: '0-4', to: '0-4', percent: 30, forTicks: 60 },
  { at: 104, kind: 'loss', from: '0-4', to: '0-4', percent: 30, forTicks: 50 },
  { at: 187, kind: 'restart', node: 2 },
  { at: 205, kind: 'partition', members: '0,1', forTicks: 75 },
  { at: 322, kind: 'freeze', node: 3, forTicks: 48 },
]

const ROUNDS = 42
const RUNS = {
  timestamps: scenarioOf({ nodes: 5, actions: ACTIONS, params: { tFailMs: 1000, tCleanupMs: 2500 } }),
  swim: scenarioOf({ nodes: 5, actions: ACTIONS, protocol: 'swim' }),
}

interface QueryInput {
  readonly trace: Trace
  readonly scenario: Scenario
  /** The same scenario with another seed. */
  readonly other: Trace
  /** A position and its round. */
  readonly at: number
  readonly round: number
}

const nodes = [0, 1, 2, 3, 4]
const flightsAt = ({ trace, round }: QueryInput) => messagesSentBetween(trace, round, round)
const planIn = ({ scenario }: QueryInput) => scheduleOf(scenario, LOCAL_REGISTRY.faults)
/** Returns a member's newest timestamp that any other node had some rounds earlier. */
const stampOf = ({ trace, at }: QueryInput, member: number) => {
  const { stamps } = frameAt(trace, Math.max(0, at - 40))
  return Math.max(...nodes.map((node) => (node === member ? 0 : (stamps[node * 5 + member] ?? 0))))
}

/** Returns who infected whom, without the preceding chain. */
const bare = (one: Infection | null) => one && { ...one, parent: one.parent?.node }

const QUERIES: Readonly<Record<string, (input: QueryInput) => unknown>> = {
  acks: ({ trace, at }) => [lastDeliveryTicks(trace, 0, at), longestUnacked(trace, frameAt(trace, at), 0)],
  convergence: ({ trace, at }) => convergedCountAt(trace, at),
  calls: ({ trace, at }) =>
    [null, ...nodes].map((node) => [lastCall(trace, at, node), nextCall(trace, at, node)]),
  causality: ({ trace, round }) =>
    causalConeOf(trace, { round, order: 3 }, { from: round - 2, to: round + 2 }),
  cuts: (input) => {
    const cutAt = (tick: number) => cutSides(planIn(input), tick, frameAt(input.trace, tick).up)
    return [isAnyCut(planIn(input), input.round * 10), cutAt(input.round * 10)]
  },
  'round-stats': ({ trace, round }) => roundStatsBefore(trace, round).slice(-5),
  'in-flight': (input) =>
    flightsAt(input).map((flight) => [
      flight,
      messageProgress(flight, input.at),
      isInFlight(flight, frameAt(input.trace, input.at), input.at),
    ]),
  lanes: ({ trace, round }) => lanesOf(trace, round),
  metrics: (input) => {
    const frame = frameAt(input.trace, input.at)
    const cut = cutSides(planIn(input), Math.floor(input.at), frame.up)
    const trusted = oldestTrusted(frame, (pair) => input.at - (frame.learnedTicks[pair] ?? 0))
    return [
      metricsOf(frame),
      metricsOf(frame, cut.includes(1), outOfDateAt(input.trace, input.at)),
      lastUnknownPair(frame),
      informedIn(frame),
      trusted,
    ]
  },
  detection: ({ trace, at }) => {
    const frame = frameAt(trace, at)
    return [
      isConverged(frame),
      ...nodes.map((node) => [beliefCountsOf(frame, node), detectionCountsOf(frame, node)]),
    ]
  },
  outages: ({ trace, at }) => outagesAt(trace, at),
  divergence: ({ trace, other, at }) => findTraceDivergence(trace, other, at),
  paths: ({ trace, at }) => nodes.map((observer) => pathTo(trace, observer, 0, at)),
  sides: ({ trace, at }) => [
    believedSidesOf(frameAt(trace, at)),
    sideSizes(believedSidesOf(frameAt(trace, at))),
  ],
  silences: ({ trace, round, at }) => silencesOf(trace, 2, round - 9, at),
  spread: (input) =>
    [0, 2].map((member) => {
      const { trace, at } = input
      const spread = spreadOf(trace, member, stampOf(input, member), at)
      const { first } = spread
      const rounds = spread.infections.map((one) => first && one && withinRounds(first, one, 10))
      const intervals = infectionIntervalsOf(trace, member, stampOf(input, member), at)
      return [
        spread.infections.map(bare),
        bare(first),
        spread.whole,
        rounds,
        intervals.map(({ infection, untilTick }) => [bare(infection), untilTick]),
      ]
    }),
  steps: ({ trace, round }) => nodes.map((node) => nodeStepsOf(trace, round, node)),
}

const opened = Object.entries(RUNS).map(([name, scenario]) => {
  const changed = { ...scenario, seed: scenario.seed + 1 }
  const open = (one: Scenario) => traceOf(one, play(one, ROUNDS))
  return { name, scenario, trace: open(scenario), other: open(changed) }
})

/**
 * Formats a result with one part per line. There is no indentation, which marks wrapped lines in golden
 * files.
 */
const written = (answer: unknown): string =>
  inspect(answer, { depth: null, maxArrayLength: null, breakLength: 140, compact: 3, sorted: true }).replace(
    /^ +/gm,
    (margin) => '\t'.repeat(Math.ceil(margin.length / 2)),
  )

test.each(Object.entries(QUERIES))('the result of %s matches its golden file', (name, query) => {
  const results = opened.flatMap(({ name, ...run }) =>
    [118.5, 236, 371.25].map((at) => {
      const answer = query({ ...run, at, round: Math.floor(at / 10) })
      return `${name}, at ${at}:\n${written(answer)}\n`
    }),
  )
  expectGolden(`query-${name}`, results.join('\n'))
})

/** Spells an event as the golden file does. */
function asRecorded(event: LogEvent): object {
  if (event.kind === 'resumed') return { ...event, kind: 'goes-on' }
  if (!('activeFault' in event)) return event
  const { category, ...fault } = event.activeFault.fault
  const activeFault = { ...event.activeFault, fault: { ...fault, question: RECORDED_CATEGORIES[category] } }
  return { ...event, activeFault }
}

test('the events match their golden file', () => {
  const results = opened.map(({ name, scenario, trace }) => {
    const schedule = scheduleOf(scenario, LOCAL_REGISTRY.faults)
    const events = createRunEventReader(trace, findProtocol(scenario, LOCAL_REGISTRY))(schedule)
    const groups = groupEvents(mergeFaultEvents(faultEventsOf(schedule.activeFaults), events))
    return `${name}:\n${written(groups.map((group) => group.map(asRecorded)))}\n`
  })
  expectGolden('query-events', results.join('\n'))
})
