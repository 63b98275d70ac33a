/**
 * Derived data matches an independent word-by-word reader (the witness) after every round of eventful runs.
 */
import { describe, expect, test } from 'vitest'
import { randomFaults } from '../../../../src/sim/core/actions/random-faults.ts'
import { absentNodes, scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import { findProtocol } from '../../../../src/sim/core/protocol.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { lastDeliveryTicks } from '../../../../src/sim/trace/queries/acks.ts'
import type { ClusterEvent } from '../../../../src/sim/trace/queries/cluster-event.ts'
import { clusterEventsOf } from '../../../../src/sim/trace/queries/event-log.ts'
import { informedIn, metricsOf } from '../../../../src/sim/trace/queries/metrics.ts'
import { outagesAt } from '../../../../src/sim/trace/queries/outages.ts'
import { roundStatsBefore } from '../../../../src/sim/trace/queries/round-stats.ts'
import { publicEventsOf } from '../../../../src/sim/trace/queries/run-events.ts'
import { falsePositivesAt } from '../../../../src/sim/trace/queries/verdicts.ts'
import type { Trace } from '../../../../src/sim/trace/trace.ts'
import { factsOf } from '../../../support/page-text/events.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'
import { type Fact, Witness } from '../../../support/witness.ts'

const NODES = 5
const ROUNDS = 40
const nodes = Array.from({ length: NODES }, (_, node) => node)

/**
 * Covers every lifecycle: frozen from the start, killed while frozen, restarted, left alone, partitioned and
 * healed.
 */
const ACTIONS = [
  { at: 0, kind: 'freeze', node: 4, forTicks: 35 },
  { at: 62, kind: 'kill', node: 1 },
  { at: 90, kind: 'freeze', node: 2, forTicks: 90 },
  { at: 130, kind: 'kill', node: 2 },
  { at: 170, kind: 'restart', node: 1 },
  { at: 200, kind: 'partition', members: '0-1', forTicks: 60 },
  { at: 290, kind: 'freeze', node: 3, forTicks: 55 },
  { at: 300, kind: 'restart', node: 2 },
  { at: 350, kind: 'leave', node: 0 },
]
const stormy = (seed: number) =>
  randomFaults({ faults: FAULTS, nodes: NODES, seed, from: 0, until: 9 * ROUNDS, count: 14 })

const RUNS = [
  { protocol: 'timestamps', params: { tFailMs: 1000, tCleanupMs: 2000 }, actions: ACTIONS },
  { protocol: 'swim', params: { suspicionMult: 2 }, actions: ACTIONS },
  { protocol: 'swim', params: { dialect: 'serf', suspicionMult: 1 }, actions: stormy(1) },
  { protocol: 'heartbeats', params: { tFailMs: 1200 }, actions: stormy(2) },
  { protocol: 'rumour', params: {}, actions: stormy(3) },
].map((raw) => scenarioOf({ ...raw, nodes: NODES, seed: 3 }))

/** Formats a fact as a line, the same way for both sources. */
const lineOf = ({ tick, what, node, observer, to, untilTick }: Fact): string =>
  `${tick} ${what} ${[node, observer, to, untilTick].join(' ')}`

const lineOfEvent = (item: ClusterEvent): string => {
  const { kind, ...rest } = item
  const isWrong = 'wrongly' in item && item.wrongly && kind === 'declared'
  const what = isWrong ? 'wrongly-declared' : kind === 'froze' ? 'frozen' : kind
  const untilTick = item.kind === 'agreed' && item.untilTick !== NEVER ? item.untilTick : undefined
  return lineOf({ ...rest, what, untilTick } as Fact)
}

/** Returns the witness's current outages, and who detected each when. */
const silencesOf = ({ silences }: Witness) =>
  silences
    .filter(({ tick, endTick }) => tick !== endTick)
    .map(({ node, kind, tick, endTick, noticed, lost, opinions, isFinished }) => ({
      kind,
      detectedTick: isFinished ? Math.max(...lost.map(([, at]) => at)) : null,
      node,
      tick,
      endTick,
      noticed: sorted(noticed),
      givenUp: sorted(lost),
      believers: opinions[1],
      strangers: opinions[0],
    }))

const outagesIn = (trace: Trace, tick: number) =>
  outagesAt(trace, tick).map(({ notice: { believers, unaware }, noticed, givenUp, ...rest }) => ({
    ...rest,
    noticed: sorted([...noticed]),
    givenUp: sorted([...givenUp]),
    believers,
    strangers: unaware,
  }))

function sorted(those: readonly (readonly [number, number])[]) {
  return those.toSorted(([a, since], [b, then]) => since - then || a - b)
}

/** Returns the witness's statistics for a round. */
function figuresOf({ truth, messages, bytes }: Witness) {
  return { up: truth.filter((one) => one !== 'down').length, messages, bytes }
}

describe.each(RUNS)('of a run of $protocol, $params', (scenario) => {
  const chunks = play(scenario, ROUNDS)
  const { ticksPerRound } = scenario.params
  const protocol = findProtocol(scenario, LOCAL_REGISTRY)
  const schedule = scheduleOf(scenario, FAULTS)
  const open = () => ({
    trace: traceOf(scenario, []),
    witness: new Witness(NODES, absentNodes(scenario.actions, FAULTS)),
  })

  test('events, outages and statistics match the witness, then and later', () => {
    const { trace, witness } = open()
    const frame = trace.firstFrame()
    const outages: ReturnType<typeof silencesOf>[] = []
    for (const chunk of chunks) {
      trace.append(chunk)
      witness.read(chunk.words)
      const tick = trace.rounds * ticksPerRound
      trace.seek(frame, tick)
      expect(clusterEventsOf(trace).map(lineOfEvent).join('\n')).toBe(witness.facts.map(lineOf).join('\n'))
      outages.push(silencesOf(witness))
      expect(outagesIn(trace, tick)).toEqual(outages.at(-1))
      const { round, ...figures } = roundStatsBefore(trace, trace.rounds).at(-1) ?? { round: -1 }
      expect({ round, ...figures }).toEqual({ round: chunk.round, ...figuresOf(witness) })
    }
    outages.forEach((then, round) => {
      expect(outagesIn(trace, (round + 1) * ticksPerRound)).toEqual(then)
    })
    expect(roundStatsBefore(trace, 7).map(({ round }) => round)).toEqual([0, 1, 2, 3, 4, 5, 6])
    // The witness is slow to compute partitions.
    const actual = factsOf(witness, { schedule, protocol, frame })
    expect(publicEventsOf(trace, schedule, protocol).map(lineOfEvent)).toEqual(actual.map(lineOf))
    const mistakes = witness.verdicts.filter(({ kind }) => kind === 'false-positive')
    expect(falsePositivesAt(trace, frame.tick)?.givenUp).toBe(mistakes.length)
  })

  test('belief counts and last acks match the witness', () => {
    const { trace, witness } = open()
    const frame = trace.firstFrame()
    for (const chunk of chunks) {
      trace.append(chunk)
      witness.read(chunk.words)
      trace.seek(frame, trace.rounds * ticksPerRound)
      const pairs = witness.pairs().map(({ subject, belief }) => witness.isRight(subject, belief))
      const { up, frozen, counts, ...metrics } = metricsOf(frame)
      const isTruth = (wanted: string) => witness.truth.filter((one) => one === wanted).length
      expect([up, frozen]).toEqual([NODES - isTruth('down'), isTruth('frozen')])
      expect(counts).toEqual(
        counts.map((_, belief) => witness.pairs().filter((pair) => pair.belief === belief).length),
      )
      expect([metrics.right, metrics.pairs]).toEqual([
        pairs.filter((isRight) => isRight === true).length,
        pairs.filter((isRight) => isRight !== null).length,
      ])
      expect(informedIn(frame)).toBe(
        nodes.filter((node) => witness.truth[node] !== 'down' && witness.stamps[node]?.some(isKnown)).length,
      )
      protocol.messageKinds.forEach((_, kind) => {
        expect(lastDeliveryTicks(trace, kind, frame.tick)).toEqual(
          witness.heard.get(kind) ?? nodes.map(() => null),
        )
      })
    }
  })
})

function isKnown(stamp: number | null): boolean {
  return stamp !== null
}
