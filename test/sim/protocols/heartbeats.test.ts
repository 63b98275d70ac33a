import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { falsePositiveAfterRounds } from '../../../src/sim/core/members/false-positive.ts'
import { heartbeats } from '../../../src/sim/protocols/heartbeats.ts'
import type { HeartbeatState } from '../../../src/sim/protocols/parts/counters.ts'
import { type IsolatedNode, type IsolatedNodeOptions, isolatedNode } from '../../support/isolated-node.ts'

/** Node 0 of five, at 100 s of its clock, with T_fail 5 s and T_cleanup 10 s. */
const node = (
  options: Partial<IsolatedNodeOptions> = {},
): IsolatedNode<HeartbeatState, typeof heartbeats.parameters> =>
  isolatedNode(heartbeats, { nodes: 5, clockMs: 100_000, ...options })

const list = (entries: Readonly<Record<number, number>>): Float64Array =>
  Float64Array.from({ length: 5 }, (_, member) => entries[member] ?? ABSENT)
const receive = (one: IsolatedNode<HeartbeatState>, entries: Readonly<Record<number, number>>) =>
  one.hear(1, 0, list(entries))

/** Wakes the node between rounds. */
function wake(one: IsolatedNode<HeartbeatState>, clockMs: number): void {
  one.at(clockMs)
  one.state.roundTick = clockMs + 1
  one.tick()
}

describe('a counter', () => {
  test('counts as a heartbeat only when it grows, timed by the receiver’s clock', () => {
    const one = node()
    receive(one, { 1: 7, 2: 3 })
    one.at(102_000)
    receive(one, { 1: 7, 2: 2, 3: 900 })
    expect([...one.state.stamps]).toEqual([0, 7, 3, 900, ABSENT])
    expect([...one.state.heardMs].slice(1, 4)).toEqual([100_000, 100_000, 102_000])
    one.at(103_000)
    receive(one, { 2: 4 })
    expect(one.state.heardMs[2]).toBe(103_000)
  })

  test('of the node itself is never overwritten by others', () => {
    const one = node()
    receive(one, { 0: 50 })
    expect(one.state.stamps[0]).toBe(0)
    one.tick()
    expect(one.state.stamps[0]).toBe(1)
  })

  test('of a new process starts at zero, or above every earlier process’s', () => {
    expect(node().state.stamps[0]).toBe(0)
    expect(node({ params: { generation: true } }).state.stamps[0]).toBe(100_000)
  })
})

describe('silence', () => {
  test('marks a member stale only after T_fail, and removes it only after T_cleanup', () => {
    const one = node()
    receive(one, { 1: 7 })
    expect(one.state.wakeTick).toBeLessThanOrEqual(105_001)
    const beliefs = [105_000, 105_001, 110_000, 110_001].map((clockMs) => {
      wake(one, clockMs)
      return one.state.beliefs[1]
    })
    expect(beliefs).toEqual([LIVE, STALE, STALE, REMOVED])
    expect(one.state.stamps[1]).toBe(ABSENT)
    expect(one.state.beliefs[2]).toBe(UNKNOWN)
  })

  test('wakes the node exactly at the timeout', () => {
    const one = node()
    one.state.roundTick = 200_000
    receive(one, { 1: 7 })
    expect(one.state.wakeTick).toBe(105_001)
    wake(one, 105_001)
    one.state.roundTick = 200_000
    one.at(105_002)
    receive(one, { 2: 1 })
    expect(one.state.wakeTick).toBe(110_001)
  })

  test('ends when the counter grows', () => {
    const one = node()
    receive(one, { 1: 7 })
    wake(one, 106_000)
    receive(one, { 1: 8 })
    expect(one.state.beliefs[1]).toBe(LIVE)
    wake(one, 111_000)
    expect(one.state.beliefs[1]).toBe(LIVE)
  })
})

describe('a round', () => {
  /** Members 1 and 2 live, 3 failed. */
  const some = (params: Record<string, unknown> = {}): IsolatedNode<HeartbeatState> => {
    const one = node({ params })
    receive(one, { 3: 30 })
    one.at(104_000)
    receive(one, { 1: 10, 2: 20 })
    wake(one, 105_001)
    one.at(105_002)
    one.state.roundTick = 105_002
    return one
  }

  test('omits failed members only with withhold', () => {
    const [message] = some().tick()
    expect(message).toMatchObject({ body: list({ 0: 1, 1: 10, 2: 20 }), bytes: 24 })
    const [gossip] = some({ withhold: false }).tick()
    expect(gossip).toMatchObject({ body: list({ 0: 1, 1: 10, 2: 20, 3: 30 }), bytes: 32 })
  })

  test('gossips to as many live members as the fanout', () => {
    for (const fanout of [1, 2, 9]) {
      const called = some({ fanout })
        .tick()
        .map(({ to }) => to)
      expect(new Set(called).size).toBe(Math.min(fanout, 2))
      for (const to of called) expect([1, 2]).toContain(to)
    }
  })

  test('contacts a seed when no member is alive', () => {
    expect(
      node({ seeds: [4] })
        .tick()
        .map(({ to }) => to),
    ).toEqual([4])
    expect(node({ seeds: [] }).tick()).toEqual([])
  })
})

test('the false positive probability matches the paper, and falls with T_fail and the fanout', () => {
  const timingOf = (params: Record<string, unknown>, nodes = 50): number => {
    const gossiping = heartbeats.gossipTiming?.(node({ params: { roundMs: 1000, ...params } }).env.params)
    return falsePositiveAfterRounds(nodes, gossiping?.fanout ?? 0, gossiping?.rounds ?? 0)
  }
  expect(timingOf({ tFailMs: 28_200 })).toBeCloseTo(1e-6, 7)
  expect(timingOf({ tFailMs: 20_900 })).toBeCloseTo(1e-3, 4)
  expect(timingOf({ tFailMs: 10_450, fanout: 2 })).toBe(timingOf({ tFailMs: 20_900 }))
  expect(timingOf({ tFailMs: 1 })).toBe(1)
})
