import { describe, expect, test } from 'vitest'
import { type TheoryApplicability, theoryForSpread } from '../../../src/model/simulated/spread-theory.ts'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { clusterEventsOf } from '../../../src/sim/trace/queries/event-log.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

/** The cluster has converged by then, and a stamp issued then has spread by the end. */
const MADE_ROUND = 12
const ROUNDS = 18

/** With these settings the theory applies to both full-list protocols, which push by default. */
const plain = { latencyMinTicks: 1, latencyMaxTicks: 1, ticksPerRound: 10 }

interface Wish {
  readonly raw: object
  readonly madeRound?: number
  readonly budgetBytes?: number
}

function premiseFor({ raw, madeRound = MADE_ROUND, budgetBytes }: Wish): TheoryApplicability {
  const scenario = scenarioOf({ nodes: 6, seed: 7, ...raw })
  const chunks = play(scenario, ROUNDS)
  const events = clusterEventsOf(traceOf(scenario, chunks))
  const trace = traceOf(scenario, chunks, budgetBytes)
  const { ticksPerRound } = trace
  const activeFaults = activeFaultsOf(scenario.actions, LOCAL_REGISTRY.faults)
  const [madeTick, tick] = [madeRound * ticksPerRound, ROUNDS * ticksPerRound]
  return theoryForSpread({ scenario, activeFaults, trace, events, madeTick, tick })
}

const lackOf = (params: object, more: object = {}): string | null =>
  premiseFor({ raw: { params: { ...plain, ...params }, ...more } }).mismatch

describe('a theory curve is drawn', () => {
  test.each(['timestamps', 'heartbeats'])('for %s with synchronous rounds', (protocol) => {
    const { theory, mismatch } = premiseFor({ raw: { protocol, params: { ...plain, fanout: 2 } } })
    expect(mismatch).toBe(null)
    expect(theory).toMatchObject({ nodes: 6, exchange: 'push', fanout: 2 })
  })

  test('with the fanout of a broadcast', () =>
    expect(premiseFor({ raw: { params: { ...plain, spread: 'broadcast' } } }).theory?.fanout).toBe(5))

  test('for the nodes that were up when the stamp was issued', () => {
    const params = { ...plain, spread: 'broadcast', tFailMs: 500 }
    const raw = { params, actions: [{ at: 35, kind: 'kill', node: 3 }] }
    expect(premiseFor({ raw }).theory?.nodes).toBe(5)
  })
})

describe('no theory curve is drawn', () => {
  const others = LOCAL_REGISTRY.protocols.filter(({ name }) => !['timestamps', 'heartbeats'].includes(name))

  test.each(others.map(({ name }) => name))(
    'for %s, which does not send full lists to random peers',
    (protocol) =>
      expect(premiseFor({ raw: { protocol, params: plain } })).toEqual({
        theory: null,
        mismatch: 'protocol',
      }),
  )

  test('with staggered rounds', () => expect(lackOf({ stagger: true })).toBe('stagger'))

  test('if a message or a reply may arrive after the next round has begun', () => {
    expect(lackOf({ latencyMaxTicks: 9 })).toBe(null)
    expect(lackOf({ latencyMaxTicks: 10 })).toBe('late')
    const pulled = (most: number) =>
      lackOf({ exchange: 'pull', latencyMinTicks: most, latencyMaxTicks: most })
    expect([pulled(4), pulled(5)]).toEqual([null, 'late'])
  })

  test('if a reply carries updates received during the round', () => {
    expect(lackOf({ exchange: 'push-pull' })).toBe('replies')
    expect(lackOf({ exchange: 'push-pull', snapshot: true })).toBe(null)
    const pulled = (latencyMaxTicks: number) =>
      lackOf({ exchange: 'pull', latencyMinTicks: 2, latencyMaxTicks })
    expect([pulled(3), pulled(4)]).toEqual([null, 'replies'])
  })

  test('if a fault was injected or active during the spread', () => {
    const loss = { kind: 'loss', from: '', to: '', percent: 1 }
    const strikethrough = (at: number, forTicks: number) =>
      lackOf({}, { actions: [{ ...loss, at, forTicks }] })
    const made = MADE_ROUND * plain.ticksPerRound
    expect([strikethrough(made, 1), strikethrough(made - 9, 10), strikethrough(made - 9, 0)]).toEqual(
      Array(3).fill('disturbed'),
    )
    expect([strikethrough(made - 9, 9), strikethrough(ROUNDS * plain.ticksPerRound, 1)]).toEqual([null, null])
  })

  test('if a node was suspected during the spread', () =>
    expect(lackOf({ tFailMs: 750, tCleanupMs: 5000 })).toBe('disturbed'))

  test('if the cluster had not converged when the stamp was issued', () => {
    const { theory, mismatch } = premiseFor({ raw: { params: plain }, madeRound: 1 })
    expect([theory, mismatch]).toEqual([null, 'notConverged'])
  })

  test('if the round in which it was issued is no longer in memory', () => {
    const { theory, mismatch } = premiseFor({ raw: { params: plain }, budgetBytes: 1 })
    expect([theory, mismatch]).toEqual([null, 'let-go'])
  })
})
