/** A trace that goes through every trace operation, with a reference of what it should contain. */
import * as fc from 'fast-check'
import type { Chunk } from '../../src/sim/engine/traced/trace-writer.ts'
import type { Trace } from '../../src/sim/trace/trace.ts'
import { play, scenarioOf, traceOf } from './play.ts'

/** An operation on a trace, or a query about its rounds before a given one. */
export type TraceOperation =
  | { readonly does: 'append'; readonly rounds: number }
  | { readonly does: 'cut'; readonly round: number; readonly future: number }
  | { readonly does: 'restore'; readonly from: number; readonly rounds: number }
  | { readonly does: 'ask'; readonly round: number }

export interface TraceUnderTest {
  readonly trace: Trace
  /** All settled rounds. */
  readonly truth: readonly Chunk[]
  /** Returns the reference as a trace that never evicted anything. */
  whole(): Trace
  apply(operation: Exclude<TraceOperation, { does: 'ask' }>): void
}

export const TRACE_NODES = 5
const ROUNDS = 160
/** The alternative futures are identical before these rounds. */
const FORKS = [ROUNDS, 20, 61, 110]

const scenarios = FORKS.map((round, future) =>
  scenarioOf({
    nodes: TRACE_NODES,
    seed: 5,
    params: { tFailMs: 2000, latencyMinTicks: 2, latencyMaxTicks: 14 },
    actions: [
      { at: 45, kind: 'kill', node: 1 },
      { at: 150, kind: 'restart', node: 1 },
      ...(future === 0 ? [] : [{ at: 10 * round, kind: 'kill', node: future }]),
    ],
  }),
)
const futures = scenarios.map((scenario) => play(scenario, ROUNDS))

/** Creates an empty trace with a memory budget. */
export function createTraceUnderTest(budgetBytes: number): TraceUnderTest {
  const [scenario] = scenarios as [(typeof scenarios)[number]]
  const trace = traceOf(scenario, [], budgetBytes)
  let truth: Chunk[] = []
  let future = 0
  let known: { readonly truth: readonly Chunk[]; readonly trace: Trace } | null = null
  const restore = (from: number, to: number): void => {
    const missing = trace.missing({ from, to })
    if (missing) trace.restore(truth.slice(missing.from, missing.to), { from, to })
  }
  return {
    trace,
    get truth() {
      return truth
    },
    whole() {
      if (known?.truth !== truth) known = { truth, trace: traceOf(scenario, truth) }
      return known.trace
    },
    apply(operation) {
      if (operation.does === 'append') {
        const more = (futures[future] as Chunk[]).slice(trace.rounds, trace.rounds + operation.rounds)
        truth = [...truth, ...more]
        for (const chunk of more) trace.append(chunk)
      } else if (operation.does === 'restore')
        restore(operation.from, Math.min(trace.rounds, operation.from + operation.rounds))
      else {
        const fork = Math.min(FORKS[future] as number, FORKS[operation.future] as number)
        const round = Math.min(operation.round, fork, trace.rounds)
        restore(round, round)
        trace.cut(round)
        truth = truth.slice(0, round)
        future = operation.future
      }
    },
  }
}

const round = fc.nat(ROUNDS)

/** The sizes of about twenty rounds and of about a hundred. */
export const SMALL_BUDGET = 8_000
export const MIDDLE_BUDGET = 40_000

/** Budgets that evict nearly all, some or none of the rounds. */
export const budgets = fc.constantFrom(SMALL_BUDGET, MIDDLE_BUDGET, 1_000_000)

/** Arbitrary sequences of operations. */
export const operations: fc.Arbitrary<readonly TraceOperation[]> = fc.array(
  fc.oneof(
    {
      weight: 3,
      arbitrary: fc.record({ does: fc.constant('append' as const), rounds: fc.integer({ min: 1, max: 70 }) }),
    },
    fc.record({ does: fc.constant('cut' as const), round, future: fc.nat(FORKS.length - 1) }),
    fc.record({
      does: fc.constant('restore' as const),
      from: round,
      rounds: fc.integer({ min: 1, max: 40 }),
    }),
    { weight: 3, arbitrary: fc.record({ does: fc.constant('ask' as const), round }) },
  ),
  { minLength: 1, maxLength: 24 },
)
