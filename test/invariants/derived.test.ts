/** After any changes to a trace, derived data equals that of a trace that never evicted a round. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { convergedCountAt } from '../../src/sim/trace/queries/convergence.ts'
import { clusterEventsOf } from '../../src/sim/trace/queries/event-log.ts'
import { pathTo } from '../../src/sim/trace/queries/gossip-path.ts'
import { spreadOf } from '../../src/sim/trace/queries/infection.ts'
import { lanesOf } from '../../src/sim/trace/queries/lanes.ts'
import { outagesAt } from '../../src/sim/trace/queries/outages.ts'
import { roundStatsBefore } from '../../src/sim/trace/queries/round-stats.ts'
import { arrivalsOf, messagesSentBetween } from '../../src/sim/trace/queries/sent-messages.ts'
import { silencesOf } from '../../src/sim/trace/queries/silences.ts'
import type { Trace } from '../../src/sim/trace/trace.ts'
import { CASES, TIMEOUT_MS } from '../support/cases.ts'
import {
  budgets,
  createTraceUnderTest,
  MIDDLE_BUDGET,
  operations,
  SMALL_BUDGET,
  TRACE_NODES,
  type TraceOperation,
} from '../support/trace-operations.ts'

const nodes = Array.from({ length: TRACE_NODES }, (_, node) => node)

/** The statistics are a suffix of the full statistics. */
function insistOnHistory(trace: Trace, whole: Trace, round: number): void {
  const result = roundStatsBefore(trace, round)
  const all = roundStatsBefore(whole, round)
  expect(result).toEqual(all.slice(all.length - result.length))
}

/** The outages are a suffix of all outages, starting at the first known round. */
function insistOnOutages(trace: Trace, whole: Trace, tick: number): void {
  const result = outagesAt(trace, tick)
  const all = outagesAt(whole, tick)
  expect(result).toEqual(result.length === 0 ? [] : all.slice(-result.length))
  const first = roundStatsBefore(trace, Math.floor(tick / trace.ticksPerRound))[0]
  const later = first ? all.filter((one) => one.tick >= first.round * trace.ticksPerRound) : []
  expect(result.length).toBeGreaterThanOrEqual(later.length)
}

/**
 * Who has the stamp is known at every position in memory; since when, only if that is within the rounds read.
 */
function insistOnSpread(trace: Trace, whole: Trace, tick: number): void {
  for (const [member, stamp] of [
    [0, 1000],
    [1, 6000],
    [2, 3000],
  ] as const) {
    const result = spreadOf(trace, member, stamp, tick)
    const all = spreadOf(whole, member, stamp, tick)
    expect(result.infections.map((one) => one?.node)).toEqual(all.infections.map((one) => one?.node))
    result.infections.forEach((one, node) => {
      if (one === null || one.tick < 0) return
      const { tick, from, seq, stamp } = all.infections[node] ?? {}
      expect(one, `n${node} of n${member}'s ${stamp}`).toMatchObject({ tick, from, seq, stamp })
    })
    if (result.whole) expect(result.first?.tick).toBe(all.first?.tick)
  }
}

function insistOnPaths(trace: Trace, whole: Trace, tick: number): void {
  for (const observer of nodes) {
    const result = pathTo(trace, observer, 0, tick)
    const all = pathTo(whole, observer, 0, tick)
    expect(result?.stamp).toBe(all?.stamp)
    if (result?.end !== 'let-go') expect(result).toEqual(all)
  }
}

/** Compares every query about the rounds before a given one on both traces. */
function insistOnAll(trace: Trace, whole: Trace, round: number): void {
  const until = Math.min(round, trace.rounds)
  const { ticksPerRound } = trace
  expect(clusterEventsOf(trace)).toEqual(clusterEventsOf(whole))
  insistOnHistory(trace, whole, until)
  const from = trace.heldFrom(until)
  for (let each = from; each < until; each++) expect(lanesOf(trace, each)).toEqual(lanesOf(whole, each))
  if (from < until) {
    const flights = messagesSentBetween(trace, from, until - 1)
    expect(flights).toEqual(messagesSentBetween(whole, from, until - 1))
    const endTick = until * ticksPerRound
    expect(silencesOf(trace, 2, from, endTick)).toEqual(silencesOf(whole, 2, from, endTick))
    expect(arrivalsOf(trace, from)).toEqual(arrivalsOf(whole, from))
  }
  const tick = until * ticksPerRound - (until > 0 ? 3.5 : 0)
  const at = Math.floor(tick / ticksPerRound)
  const agreed = convergedCountAt(trace, tick)
  if (agreed !== null) expect(agreed).toBe(convergedCountAt(whole, tick))
  if (trace.missing({ from: at, to: at + 1 }) !== null) return
  expect(agreed).not.toBeNull()
  insistOnOutages(trace, whole, tick)
  insistOnSpread(trace, whole, tick)
  insistOnPaths(trace, whole, tick)
}

/**
 * Rounds that were already queried are overwritten twice by other futures, and evicted rounds are restored.
 */
const REWRITTEN: readonly TraceOperation[] = [
  { does: 'append', rounds: 100 },
  { does: 'ask', round: 100 },
  { does: 'cut', round: 62, future: 2 },
  { does: 'ask', round: 62 },
  { does: 'append', rounds: 60 },
  { does: 'ask', round: 120 },
  { does: 'restore', from: 30, rounds: 40 },
  { does: 'ask', round: 70 },
  { does: 'cut', round: 19, future: 1 },
  { does: 'append', rounds: 80 },
]

test(
  'every query gives the same result, or reports that its rounds are not in memory',
  async () => {
    await fc.assert(
      fc.property(budgets, operations, (budget, all) => {
        const subject = createTraceUnderTest(budget)
        const { trace } = subject
        clusterEventsOf(trace)
        for (const operation of all) {
          if (operation.does === 'ask') insistOnAll(trace, subject.whole(), operation.round)
          else subject.apply(operation)
        }
        for (const round of [trace.rounds, 90, 30]) insistOnAll(trace, subject.whole(), round)
      }),
      {
        numRuns: CASES.invariant,
        examples: [MIDDLE_BUDGET, SMALL_BUDGET, 1_000_000].map((budget) => [budget, REWRITTEN]),
      },
    )
  },
  TIMEOUT_MS,
)
