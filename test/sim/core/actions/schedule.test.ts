import { describe, expect, test } from 'vitest'
import { nodeScheduleOf } from '../../../../src/sim/core/actions/node-schedule.ts'
import { scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import {
  clockChangesOf,
  scheduledEventsOf,
  thawTick,
} from '../../../../src/sim/core/actions/scheduled-events.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import { hear, play, scenarioOf } from '../../../support/play.ts'

const latency = { latencyMinTicks: 3, latencyMaxTicks: 8, ticksPerRound: 10 }
const planned = (actions: readonly object[], raw: object = {}) =>
  scheduleOf(scenarioOf({ nodes: 6, params: latency, actions, ...raw }), FAULTS)

describe('the schedule of a scenario', () => {
  test('is memoised per scenario and fault registry', () => {
    const scenario = scenarioOf({ nodes: 6 })
    expect(scheduleOf(scenario, FAULTS)).toBe(scheduleOf(scenario, FAULTS))
    expect(scheduleOf(scenario, []).faults).toEqual([])
    expect(scheduleOf({ ...scenario }, FAULTS)).not.toBe(scheduleOf(scenario, FAULTS))
  })

  test('bounds the time in flight, including all delays', () => {
    const slow = { at: 0, kind: 'latency', minTicks: 1, maxTicks: 40 }
    const held = { at: 5, kind: 'delay', from: 1, seq: 0, ticks: 20 }
    expect(planned([]).latency).toEqual({ min: 3, max: 8 })
    expect(planned([slow]).latency).toEqual({ min: 1, max: 40 })
    expect([[], [slow], [slow, held]].map((actions) => planned(actions).flightRounds)).toEqual([2, 5, 7])
    expect(
      planned([{ ...held, ticks: 1000 }], { params: { ...latency, ticksPerRound: 2 } }).flightRounds,
    ).toBe(256)
  })

  test.each(FAULTS.filter(({ category }) => category === 'delay'))(
    'bounds how long a message takes under $kind',
    ({ kind, fields }) => {
      const members = fields.some(({ name }) => name === 'members') ? { members: '0-2' } : {}
      const scenario = scenarioOf({ nodes: 6, params: { fanout: 3 }, actions: [{ at: 0, kind, ...members }] })
      const times: number[] = []
      hear(play(scenario, 40), { send: (tick, _from, _seq, _to, dueTick) => times.push(dueTick - tick) })
      const { min, max } = scheduleOf(scenario, FAULTS).latency
      expect(Math.min(...times)).toBeGreaterThanOrEqual(min)
      expect(Math.max(...times)).toBeLessThanOrEqual(max)
      expect(Math.max(...times), 'and some take nearly as long').toBeGreaterThan(max - 4)
    },
  )

  test('gives a node the first other initial members as seeds', () => {
    const schedule = planned([{ at: 50, kind: 'join', node: 1, through: 0 }])
    expect([...schedule.absent]).toEqual([1])
    expect(nodeScheduleOf(schedule, 0).seeds).toEqual([2, 3, 4])
    expect(nodeScheduleOf(schedule, 5).seeds).toEqual([0, 2, 3])
  })
})

describe('the coordinator’s scheduled events', () => {
  test('include process and message faults, in action order', () => {
    const events = scheduledEventsOf(
      planned([
        { at: 5, kind: 'loss' },
        { at: 6, kind: 'kill', node: 2 },
        { at: 6, kind: 'drop', from: 1, seq: 4 },
      ]),
    )
    expect(events).toEqual([
      { at: 6, kind: 'kill', change: { does: 'kill', node: 2 }, touch: null },
      { at: 6, kind: 'drop', change: null, touch: { does: 'drop', from: 1, seq: 4 } },
    ])
  })

  test('include the starts and ends of clock faults, in tick order', () => {
    const schedule = planned([
      { at: 5, kind: 'offset', node: 3, aheadMs: 100, forTicks: 30 },
      { at: 8, kind: 'offset', node: 1, aheadMs: 100 },
    ])
    expect(clockChangesOf(schedule)).toEqual([
      { at: 5, node: 3 },
      { at: 8, node: 1 },
      { at: 35, node: 3 },
    ])
  })

  test('resume a frozen node when its latest freeze ends', () => {
    const schedule = planned([
      { at: 5, kind: 'freeze', node: 3, forTicks: 30 },
      { at: 20, kind: 'freeze', node: 3, forTicks: 0 },
    ])
    expect([thawTick(schedule, 3, 10), thawTick(schedule, 3, 20), thawTick(schedule, 3, 21)]).toEqual([
      35,
      35,
      NEVER,
    ])
  })

  test('ignore other nodes and other kinds of fault', () => {
    const schedule = planned([
      { at: 5, kind: 'freeze', node: 3, forTicks: 30 },
      { at: 6, kind: 'freeze', node: 2, forTicks: 99 },
      { at: 7, kind: 'kill', node: 3 },
      { at: 8, kind: 'loss', forTicks: 7 },
    ])
    expect([thawTick(schedule, 3, 10), thawTick(schedule, 1, 10), thawTick(schedule, 3, 5)]).toEqual([
      35,
      NEVER,
      NEVER,
    ])
    expect(clockChangesOf(schedule)).toEqual([])
  })

  test('omit a clock fault that ends in the tick in which it starts', () => {
    const offset = { at: 5, kind: 'offset', node: 3, aheadMs: 100 }
    expect(clockChangesOf(planned([offset, { at: 5, kind: 'sync', node: 3 }]))).toEqual([])
  })
})
