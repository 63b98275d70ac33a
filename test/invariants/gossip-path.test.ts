/** Invariants of gossip paths, for every registered protocol. */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ABSENT } from '../../src/sim/core/members/belief.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import type { Chunk } from '../../src/sim/engine/traced/coordinator.ts'
import { type Path, pathIn, pathTo } from '../../src/sim/trace/queries/gossip-path.ts'
import { type Infection, spreadOf } from '../../src/sim/trace/queries/infection.ts'
import { CASES, share, TIMEOUT_MS } from '../support/cases.ts'
import { insist, invariant } from '../support/invariant.ts'
import { type LearnEntry, type MessageLog, messageLogOf, messageName } from '../support/message-log.ts'
import { drawScenario } from '../support/numbered-scenarios.ts'
import { endTick, play, scenarioOf, traceOf } from '../support/play.ts'

/** Fifty seeds in a full run. Starting from this one, some have long chains. */
const RUNS = share(50)
const FIRST = 70

/**
 * Asserts that a path leads from the member to the learn event, by messages sent after their senders had the
 * stamp.
 */
function insistOnPath(
  path: Path | null,
  { learnsOf, sends, garbled }: MessageLog,
  learned: LearnEntry,
): void {
  const failure = (what: string) => () => `${JSON.stringify(path)} to ${JSON.stringify(learned)}: ${what}`
  insist(path !== null && path.end !== 'let-go', failure('there is none'))
  const { stamp, hops, origin, originTick, end } = path as Path
  const [first] = hops
  const isGarbled = first !== undefined && garbled.has(messageName(first.from, first.seq))
  // A stamp in a corrupted message has no traceable origin.
  insist(end === 'whole' || isGarbled, failure('not whole'))
  const { subject } = learned
  insist(stamp === learned.stamp, failure('another stamp'))
  let entry = learned
  for (const hop of hops.toReversed()) {
    if (end === 'unexplained' && hop === first) return
    insist(hop.to === entry.observer && hop.deliveredTick === entry.tick, failure('not where it was learned'))
    insist(
      hop.from === entry.from && hop.seq === entry.seq,
      failure('not the message that the learn event names'),
    )
    const sent = sends.get(messageName(hop.from, hop.seq))
    insist(sent?.to === hop.to && sent.tick === hop.sentTick, failure('not sent so'))
    const { order, life } = sent as { order: number; life: number }
    insist(order < entry.order && hop.sentTick < hop.deliveredTick, failure('read before it was sent'))
    const known = learnsOf
      .get(`${hop.from} ${subject} ${stamp} ${life}`)
      ?.findLast((other) => other.order < order)
    insist(known !== undefined, failure('sent before it was known, or before a restart'))
    entry = known as LearnEntry
  }
  insist(origin === entry.observer && originTick === entry.tick, failure('begins otherwise'))
  insist(origin === subject || entry.from === -1, failure('does not begin with the member'))
}

/** Queries the path of every stamp right after it was learned. Returns the number of paths. */
function tryPaths(
  scenario: Scenario,
  chunks: readonly Chunk[],
  onPath: (path: Path) => void = () => {},
): number {
  const trace = traceOf(scenario, chunks)
  const frame = trace.firstFrame()
  const log = messageLogOf(chunks, scenario.nodes)
  const last = new Map<string, LearnEntry>()
  for (const entry of log.learns) last.set(`${entry.tick} ${entry.observer} ${entry.subject}`, entry)
  let tried = 0
  for (const entry of last.values()) {
    trace.seek(frame, entry.tick + 1)
    if (frame.stamps[entry.observer * scenario.nodes + entry.subject] === ABSENT) continue
    const path = pathIn(trace, frame, entry.observer, entry.subject)
    insistOnPath(path, log, entry)
    onPath(path as Path)
    tried++
  }
  return tried
}

describe('the chain of messages', () => {
  test(
    `of every stamp learned in ${RUNS} runs leads from the member to the observer`,
    () => {
      let tried = 0
      let longest = 0
      for (let number = FIRST; number < FIRST + RUNS; number++) {
        const { scenario, rounds } = drawScenario(number)
        tried += tryPaths(scenario, play(scenario, rounds), ({ hops, origin }) => {
          longest = Math.max(longest, hops.length)
          insist(hops.length === 0 || origin === hops[0]?.from, () => `run ${number} begins elsewhere`)
        })
      }
      expect(tried).toBeGreaterThan(400 * RUNS)
      // A small sample of runs may have no chains this long.
      expect(longest).toBeGreaterThan(RUNS < 50 ? 3 : 5)
    },
    TIMEOUT_MS,
  )

  invariant('is there for every stamp of every protocol', CASES.costly, {}, ({ scenario, rounds }) => {
    fc.pre(tryPaths(scenario, play(scenario, rounds)) > 0)
  })

  invariant(
    'is there at any position, between two messages too',
    CASES.costly,
    {},
    ({ scenario, rounds }, rng) => {
      const trace = traceOf(scenario, play(scenario, rounds))
      const frame = trace.firstFrame()
      const { nodes } = scenario
      for (let i = 0; i < 8; i++) {
        const tick = rng(fc.nat, 4 * endTick(scenario, rounds)) / 4
        const [observer, subject] = [rng(fc.nat, nodes - 1), rng(fc.nat, nodes - 1)]
        trace.seek(frame, tick)
        const path = pathTo(trace, observer, subject, tick)
        const stamp = frame.stamps[observer * nodes + subject]
        insist((path?.stamp ?? ABSENT) === stamp, () => `${JSON.stringify(path)}, yet the stamp is ${stamp}`)
        const deliveredTick = path?.hops.at(-1)?.deliveredTick ?? -1
        insist(deliveredTick <= tick, () => `${JSON.stringify(path)} is not yet`)
        expect(path).toEqual(pathIn(trace, frame, observer, subject))
      }
    },
  )
})

/** Asserts that an infection is the first learn event of its interval, and that its sender had the stamp. */
function insistOnInfection(infection: Infection, log: MessageLog, member: number, stamp: number): void {
  const failure = (what: string) => () =>
    `${JSON.stringify({ ...infection, parent: infection.parent?.node })}: ${what}`
  const { learns, sends, garbled } = log
  const { node, tick, from, seq, hops, parent } = infection
  const learned = learns.find(
    (entry) =>
      entry.observer === node &&
      entry.subject === member &&
      entry.tick === tick &&
      entry.stamp >= stamp &&
      entry.stamp === infection.stamp,
  )
  insist(learned !== undefined, failure('nothing was learned then'))
  if (node === member) {
    insist(hops === 0 && parent === null, failure('the member needs no message'))
    return
  }
  insist(learned?.from === from && learned.seq === seq, failure('not by this message'))
  if (from < 0) {
    insist(hops === null && parent === null, failure('no message carried it'))
    return
  }
  const sent = sends.get(messageName(from, seq))
  insist(sent?.tick === infection.sentTick, failure('not sent then'))
  if (parent === null && garbled.has(messageName(from, seq))) return
  insist(parent?.node === from, failure('not learned from its sender'))
  const { hops: before, offset } = parent as Infection
  insist(hops === (before === null ? null : before + 1), failure('has a wrong hop count'))
  insist(
    isBefore(offset, infection.offset) && (parent as Infection).tick <= (sent?.tick ?? -1),
    failure('is not causal'),
  )
  insistOnInfection(parent as Infection, log, member, stamp)
}

function isBefore(a: Infection['offset'], b: Infection['offset']): boolean {
  return a.round < b.round || (a.round === b.round && a.at < b.at)
}

describe('the spread of a stamp', () => {
  invariant(
    'exists for exactly the nodes that have the stamp, at any position',
    CASES.invariant,
    {},
    ({ scenario, rounds }, rng) => {
      const chunks = play(scenario, rounds)
      const trace = traceOf(scenario, chunks)
      const log = messageLogOf(chunks, scenario.nodes)
      fc.pre(log.learns.length > 0)
      const { nodes } = scenario
      const frame = trace.firstFrame()
      const { subject: member, stamp } = log.learns[rng(fc.nat, log.learns.length - 1)] as LearnEntry
      for (let i = 0; i < 8; i++) {
        const tick = rng(fc.nat, 4 * endTick(scenario, rounds)) / 4
        trace.seek(frame, tick)
        const spread = spreadOf(trace, member, stamp, tick)
        insist(spread.whole, () => 'all rounds are at hand')
        spread.infections.forEach((infection, node) => {
          const has = (frame.stamps[node * nodes + member] as number) >= stamp
          insist(has === (infection !== null), () => `n${node} has n${member}'s ${stamp} at ${tick}: ${has}`)
          if (infection) insistOnInfection(infection, log, member, stamp)
        })
        expect(spreadOf(traceOf(scenario, chunks), member, stamp, tick), 'whatever was asked before').toEqual(
          spread,
        )
      }
    },
  )

  test('follows the new rounds when the trace is cut', () => {
    const before = scenarioOf({ nodes: 9, seed: 3 })
    const after = scenarioOf({ nodes: 9, seed: 3, actions: [{ at: 42, kind: 'kill', node: 2 }] })
    const trace = traceOf(before, play(before, 30))
    const stamp = 750
    expect(spreadOf(trace, 2, stamp, 300).infections.filter(Boolean)).toHaveLength(9)
    trace.cut(4)
    for (const chunk of play(after, 30).slice(4)) trace.append(chunk)
    const fresh = traceOf(after, play(after, 30))
    for (const tick of [41, 300, 60]) {
      expect(spreadOf(trace, 2, stamp, tick)).toEqual(spreadOf(fresh, 2, stamp, tick))
      expect(pathTo(trace, 5, 2, tick)).toEqual(pathTo(fresh, 5, 2, tick))
    }
    expect(spreadOf(trace, 2, stamp, 300).infections[2], 'it was killed').toBeNull()
  })

  test('reports when its first rounds were evicted', () => {
    const scenario = scenarioOf({
      nodes: 9,
      seed: 3,
      params: { tFailMs: 60_000 },
      actions: [{ at: 42, kind: 'kill', node: 2 }],
    })
    const chunks = play(scenario, 200)
    const trace = traceOf(scenario, chunks, 100_000)
    expect(trace.heldFrom(199)).toBeGreaterThan(50)
    const spread = spreadOf(trace, 2, 750, 1995)
    expect(spread).toMatchObject({ whole: false, first: null })
    expect(
      spread.infections.filter((infection) => infection?.tick === -1 && infection.hops === null),
    ).toHaveLength(8)
    expect(pathTo(trace, 5, 2, 1995)).toMatchObject({ stamp: 1000, end: 'let-go' })
    expect(pathTo(trace, 5, 2, 60), 'nothing of this is at hand').toBeNull()
    expect(spreadOf(trace, 2, 750, 60)).toMatchObject({ whole: false, infections: Array(9).fill(null) })
  })
})
