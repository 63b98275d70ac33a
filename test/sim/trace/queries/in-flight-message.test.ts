import { describe, expect, test } from 'vitest'
import { faultReasonCode } from '../../../../src/sim/core/records/event.ts'
import type { Action, Scenario } from '../../../../src/sim/core/scenario.ts'
import {
  dueAt,
  type InFlightMessage,
  isInFlight,
  messageProgress,
} from '../../../../src/sim/trace/queries/in-flight-message.ts'
import { messagesSentBetween } from '../../../../src/sim/trace/queries/sent-messages.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

const ROUNDS = 8
/** One message per node and round, each in flight for 8 ticks. */
const quiet = (actions: readonly Action[]): Scenario =>
  scenarioOf({ nodes: 3, params: { latencyMinTicks: 8, latencyMaxTicks: 8 }, actions })
const windowOf = (actions: readonly Action[]): readonly InFlightMessage[] => {
  const scenario = quiet(actions)
  return messagesSentBetween(traceOf(scenario, play(scenario, ROUNDS)), 0, ROUNDS - 1)
}
const find = (flights: readonly InFlightMessage[], from: number, seq: number): InFlightMessage =>
  flights.find((flight) => flight.from === from && flight.seq === seq) as InFlightMessage

describe('a message', () => {
  const [first] = windowOf([]) as [InFlightMessage]
  const { from, seq, sentTick, to } = first
  const at = sentTick + 4
  const nobodyFrozen = { frozen: new Uint8Array(3), frozenTick: new Int32Array(3) }
  const frozenSince = (tick: number) => ({
    frozen: new Uint8Array(3).fill(1),
    frozenTick: new Int32Array(3).fill(tick),
  })

  test('moves steadily from sending to delivery', () => {
    const flight = find(windowOf([]), from, seq)
    expect([0, 2, 4, 8, 20].map((ticks) => messageProgress(flight, sentTick + ticks))).toEqual([
      0, 0.25, 0.5, 1, 1,
    ])
    const under = [0, 1, 7.5, 8].map((ticks) => isInFlight(flight, nobodyFrozen, sentTick + ticks))
    expect(under).toEqual([false, true, true, false])
  })

  test('that is delayed by a fault continues more slowly from where it is', () => {
    const flight = find(windowOf([{ at, kind: 'delay', from, seq, ticks: 20 }]), from, seq)
    expect([at, at + 12].map((tick) => messageProgress(flight, tick))).toEqual([0.5, 0.75])
    expect([dueAt(flight, at), dueAt(flight, at + 1)]).toEqual([sentTick + 8, sentTick + 28])
  })

  test('that is delivered by a fault arrives at once', () => {
    const flight = find(windowOf([{ at, kind: 'deliver', from, seq }]), from, seq)
    expect(isInFlight(flight, nobodyFrozen, at)).toBe(true)
    expect(isInFlight(flight, nobodyFrozen, at + 0.5)).toBe(false)
  })

  test('that is dropped by a fault stops where it is and records the reason', () => {
    const flight = find(windowOf([{ at, kind: 'drop', from, seq }]), from, seq)
    expect(flight.loss).toEqual({ tick: at, reason: faultReasonCode('drop') })
    expect([at, at + 3].map((tick) => messageProgress(flight, tick))).toEqual([0.5, 0.5])
    expect(isInFlight(flight, nobodyFrozen, at)).toBe(true)
    expect(isInFlight(flight, nobodyFrozen, at + 1)).toBe(false)
  })

  test('that is duplicated by a fault has a copy from then on', () => {
    const copies = windowOf([{ at, kind: 'duplicate', from, seq, ticks: 5 }]).filter(
      (flight) => flight.from === from && flight.sentTick === sentTick && flight.to === to,
    )
    const actual = copies.map((flight) => [flight.bornTick, dueAt(flight, at + 1)])
    expect(actual).toEqual([
      [sentTick, sentTick + 8],
      [at, sentTick + 13],
    ])
  })

  test('to a paused node waits there, unless it arrived before the pause', () => {
    const flight = find(windowOf([{ at, kind: 'freeze', node: to, forTicks: 30 }]), from, seq)
    expect(isInFlight(flight, frozenSince(at), at + 20)).toBe(true)
    expect(isInFlight(flight, frozenSince(at + 15), at + 20)).toBe(false)
    const dueTick = dueAt(flight, at)
    const since = [dueTick, dueTick + 1].map((tick) => isInFlight(flight, frozenSince(tick), at + 20))
    expect(since, 'what is due in the tick in which it is frozen is not read').toEqual([true, false])
  })

  test('that is rescheduled repeatedly is due at the last tick given', () => {
    const moves = [
      { tick: at, dueTick: at + 20 },
      { tick: at + 3, dueTick: at + 9 },
    ]
    const flight = { ...first, moves }
    expect([at, at + 1, at + 3, at + 4].map((tick) => dueAt(flight, tick) - at)).toEqual([4, 20, 20, 9])
  })
})
