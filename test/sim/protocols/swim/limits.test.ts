/** Checks the formulas against the figures that memberlist and the papers publish. */
import { describe, expect, test } from 'vitest'
import { pushPullScale, retransmitLimit, suspicionBounds } from '../../../../src/sim/protocols/swim/limits.ts'
import { failureDelta, scoreAfter } from '../../../../src/sim/protocols/swim/refutation.ts'
import { startConflictQuery } from '../../../../src/sim/protocols/swim/serf.ts'
import { timeoutMs } from '../../../../src/sim/protocols/swim/suspicion.ts'
import { memberOf } from '../../../support/member.ts'

const lan = memberOf({ nodes: 1, params: { dialect: 'memberlist' } }).settings
const paper = memberOf({ nodes: 1 }).settings
const lifeguard = memberOf({ nodes: 1, params: { dynamicSuspicion: true, awareness: true } }).settings

describe('memberlist on a LAN', () => {
  test('has the suspicion timeouts that its comments give', () => {
    const found = [3, 4, 10, 32, 100, 1000, 10_000].map((n) => {
      const { confirmations, minMs, maxMs } = suspicionBounds(n, lan)
      return [n, confirmations, minMs, maxMs]
    })
    expect(found).toEqual([
      [3, 0, 4000, 24_000],
      [4, 2, 4000, 24_000],
      [10, 2, 4000, 24_000],
      [32, 2, 6020, 36_120],
      [100, 2, 8000, 48_000],
      [1000, 2, 12_000, 72_000],
      [10_000, 2, 16_000, 96_000],
    ])
  })

  test('retransmits an update four times per decimal digit of the cluster size', () => {
    const limits = [0, 1, 9, 10, 98, 99, 100, 998, 999].map((n) => retransmitLimit(4, n, lan))
    expect(limits).toEqual([0, 4, 4, 8, 8, 8, 12, 12, 12])
  })

  test('lengthens the push-pull interval with each doubling beyond 32 members', () => {
    expect([1, 32, 33, 64, 65, 128, 129].map(pushPullScale)).toEqual([1, 1, 2, 2, 3, 3, 4])
  })

  test('does so from the first push-pull in a converged cluster', () => {
    const params = { dialect: 'memberlist', acquainted: true, pushPullMs: 30_000 } as const
    const firstTick = (nodes: number) => memberOf({ nodes, params }).state.pushPullTick
    expect(firstTick(32)).toBeLessThan(60_000)
    expect(firstTick(100)).toBeGreaterThan(90_000)
    expect(firstTick(100), 'the random delay is that of a small cluster').toBeLessThanOrEqual(120_001)
  })

  test('times a name-conflict query out after sixteen gossip intervals below ten members', () => {
    const { state, settings, env } = memberOf({
      nodes: 3,
      params: { dialect: 'serf', gossipIntervalMs: 200 },
    })
    startConflictQuery(state, settings, env)
    expect(state.vote?.endTick).toBe(16 * 200)
  })

  test('trusts expected nacks, and caps the health score one below the maximum', () => {
    expect([failureDelta(3, 3, lan), failureDelta(3, 1, lan), failureDelta(0, 0, lan)]).toEqual([0, 2, 1])
    expect(scoreAfter(6, 5, lan)).toBe(7)
    expect(scoreAfter(0, -1, lan)).toBe(0)
  })
})

describe('the papers', () => {
  test('use 3 ⌈log(n + 1)⌉ for the suspicion timeout and the retransmit limit', () => {
    const among = [2, 7, 8, 19, 20, 32].map((n) => suspicionBounds(n, paper).minMs / 1000)
    expect(among).toEqual([6, 9, 9, 9, 12, 12])
    expect([2, 7, 8, 19, 20, 32].map((n) => retransmitLimit(3, n, paper))).toEqual(among)
    expect(suspicionBounds(32, paper).confirmations).toBe(0)
  })

  test('shorten a suspicion with each confirmation, from 30 s to 5 s', () => {
    const patience = { confirmations: 3, minMs: 5000, maxMs: 30_000 }
    expect([0, 1, 2, 3, 4].map((c) => Math.round(timeoutMs(patience, c) / 10) / 100)).toEqual([
      30, 17.5, 10.19, 5, 5,
    ])
    expect(timeoutMs(patience, 2), 'in whole ms, rounded down').toBe(10_187)
    expect(suspicionBounds(32, lifeguard)).toEqual({ confirmations: 3, minMs: 12_000, maxMs: 72_000 })
    expect(suspicionBounds(4, lifeguard).confirmations).toBe(0)
  })

  test('count a failed probe and each missed nack, up to the maximum itself', () => {
    expect([failureDelta(3, 3, lifeguard), failureDelta(3, 1, lifeguard)]).toEqual([1, 3])
    expect(scoreAfter(7, 5, lifeguard)).toBe(8)
  })

  test('count only the missed nacks in memberlist, where any were expected', () => {
    const memberlist = { dialect: 'memberlist', awarenessMax: 8 } as const
    const counts = [
      [3, 1],
      [1, 1],
      [1, 0],
      [0, 0],
    ] as const
    expect(counts.map(([expected, came]) => failureDelta(expected, came, memberlist))).toEqual([2, 0, 1, 1])
  })
})
