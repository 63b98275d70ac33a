import { describe, expect, test } from 'vitest'
import { nodeScheduleOf } from '../../../../src/sim/core/actions/node-schedule.ts'
import { scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import { latencyTicks } from '../../../../src/sim/core/network/latency.ts'
import { faultReasonCode, LINK_COPY } from '../../../../src/sim/core/records/event.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

const params = { latencyMinTicks: 3, latencyMaxTicks: 8 }
const clean = scenarioOf({ nodes: 6, params })
const networkOf = (...actions: readonly object[]) => {
  const { network } = nodeScheduleOf(scheduleOf(scenarioOf({ nodes: 6, params, actions }), FAULTS), 0)
  return {
    judge: (to: number, seq: number, kind: number, tick: number, by?: 'datagram' | 'stream') =>
      network.judge(0, to, seq, kind, tick, by),
  }
}
/** Returns the fate of a message from node 0 to another node. */
const judge = (tick: number, ...actions: readonly object[]) => networkOf(...actions).judge(1, 4, 0, tick)
const baseline = (tick: number, seq = 4) => latencyTicks(clean, 0, tick, 1, seq)

describe('message latency', () => {
  test('stays within the bounds and takes every value between them', () => {
    const seen = new Set(Array.from({ length: 200 }, (_, tick) => baseline(tick)))
    expect([...seen].sort()).toEqual([3, 4, 5, 6, 7, 8])
    const fixed = scenarioOf({ params: { latencyMinTicks: 5, latencyMaxTicks: 5 } })
    expect(latencyTicks(fixed, 0, 9, 1, 4)).toBe(5)
  })

  test('is drawn per message, keyed by sender, receiver, tick and sequence number', () => {
    const all = [0, 1, 2, 3].map((skip) =>
      Array.from({ length: 40 }, (_, i) => {
        const [from, tick, to, seq] = [0, 1, 2, 3].map((index) => (index === skip ? 3 + i : 2)) as [
          number,
          number,
          number,
          number,
        ]
        return latencyTicks(clean, from, tick, to, seq)
      }),
    )
    for (const ticks of all) expect(new Set(ticks).size).toBeGreaterThan(3)
  })
})

describe('the network', () => {
  const loss = { at: 10, kind: 'loss', percent: 100, forTicks: 10 }
  const latency = { at: 10, kind: 'latency', minTicks: 50, maxTicks: 50, forTicks: 10 }
  const duplicates = { at: 10, kind: 'duplicates', percent: 100, forTicks: 10 }
  const garble = { at: 10, kind: 'garble', percent: 100, forTicks: 10 }
  const nothing = { lost: -1, copyTicks: -1, garbling: null }

  test('applies a fault to the messages sent while it is active', () => {
    for (const tick of [9, 20]) expect(judge(tick, loss)).toEqual({ ...nothing, ticks: baseline(tick) })
    for (const tick of [10, 19])
      expect(judge(tick, loss)).toEqual({ ...nothing, ticks: baseline(tick), lost: faultReasonCode('loss') })
    expect([9, 10, 19, 20].map((tick) => judge(tick, latency).ticks)).toEqual([
      baseline(9),
      50,
      50,
      baseline(20),
    ])
    expect([9, 10, 19, 20].map((tick) => judge(tick, garble).garbling !== null)).toEqual([
      false,
      true,
      true,
      false,
    ])
  })

  test('uses the earlier of two latency faults', () => {
    const later = { ...latency, at: 11, minTicks: 70, maxTicks: 70 }
    expect([10, 15, 20].map((tick) => judge(tick, later, latency).ticks)).toEqual([50, 50, 70])
  })

  test('applies link delays to a duplicate as to its original', () => {
    expect(judge(12, duplicates)).toEqual({
      ...nothing,
      ticks: baseline(12),
      copyTicks: baseline(12, 4 + LINK_COPY),
    })
    expect(judge(12, duplicates, latency)).toEqual({ ...nothing, ticks: 50, copyTicks: 50 })
  })

  test('only delays a stream under moderate loss', () => {
    const lossy = networkOf({ ...loss, percent: 20, transport: 'both' })
    const sent = Array.from({ length: 50 }, (_, seq) => seq)
    const by = (transport: 'datagram' | 'stream') => sent.map((seq) => lossy.judge(1, seq, 0, 12, transport))
    expect(by('datagram').some(({ lost }) => lost >= 0)).toBe(true)
    expect(by('stream').every(({ lost }) => lost < 0)).toBe(true)
    const ticksOf = (transport: 'datagram' | 'stream') =>
      by(transport).reduce((all, { ticks }) => all + ticks, 0)
    expect(ticksOf('stream')).toBeGreaterThan(2 * ticksOf('datagram'))
    expect(networkOf({ ...loss, transport: 'both' }).judge(1, 4, 0, 12, 'stream').lost).toBe(
      faultReasonCode('loss'),
    )
  })

  test('delays a stream in both directions, for the handshake', () => {
    const ticksBy = (from: string, to: string) =>
      networkOf({ ...latency, from, to }).judge(1, 4, 0, 12, 'stream').ticks
    const { ticks } = networkOf().judge(1, 4, 0, 12)
    expect([ticksBy('0', '1'), ticksBy('1', '0'), ticksBy('2', '1')]).toEqual([
      50 + ticks,
      ticks + 50,
      2 * ticks,
    ])
  })

  test('drops a stream if either direction is cut, and a datagram only if its own is', () => {
    const lostBy = (from: number, to: number) =>
      (['datagram', 'stream'] as const).map(
        (by) => networkOf({ at: 10, kind: 'one-way', from, to, forTicks: 10 }).judge(1, 4, 0, 12, by).lost,
      )
    const cut = faultReasonCode('one-way')
    expect([lostBy(0, 1), lostBy(1, 0), lostBy(2, 1)]).toEqual([
      [cut, cut],
      [-1, cut],
      [-1, -1],
    ])
  })

  test('neither duplicates nor corrupts a lost message', () => {
    expect(judge(12, duplicates, garble, loss)).toEqual({
      ...nothing,
      ticks: baseline(12),
      lost: faultReasonCode('loss'),
    })
  })

  test('reports the first fault that blocks a message as the reason', () => {
    const partition = { at: 5, kind: 'partition', members: '1', forTicks: 9 }
    expect([6, 10, 13, 14].map((tick) => judge(tick, loss, partition).lost)).toEqual(
      ['partition', 'partition', 'partition', 'loss'].map(faultReasonCode),
    )
  })
})
