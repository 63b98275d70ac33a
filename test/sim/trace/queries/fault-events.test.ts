import { describe, expect, test } from 'vitest'
import { type ActiveFault, activeFaultsOf } from '../../../../src/sim/core/actions/active-fault.ts'
import type { Action } from '../../../../src/sim/core/scenario.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'
import {
  faultAffects,
  faultEventsOf,
  mergeFaultEvents,
} from '../../../../src/sim/trace/queries/fault-events.ts'

const eventsOf = (...actions: Action[]): string[] =>
  faultEventsOf(activeFaultsOf(actions, FAULTS)).map(
    ({ kind, tick, activeFault }) =>
      `${tick} ${activeFault.action.kind}${kind === 'fault-begun' ? '' : ' over'}`,
  )
const spanOf = (action: Action): ActiveFault => activeFaultsOf([action], FAULTS)[0] as ActiveFault
const everyone = { from: '', to: '' }

describe('fault events', () => {
  test('mark when a fault begins and when it expires', () => {
    expect(eventsOf({ at: 30, kind: 'partition', members: '0-2', forTicks: 50 })).toEqual([
      '30 partition',
      '80 partition over',
    ])
    expect(eventsOf({ at: 30, kind: 'slow', node: 1, every: 10, forTicks: 0 })).toEqual(['30 slow'])
  })

  test('have no end event if another action ends the fault', () => {
    const loss = { at: 10, kind: 'loss', percent: 20, ...everyone, forTicks: 90 }
    expect(eventsOf(loss, { at: 40, kind: 'heal' })).toEqual(['10 loss', '40 heal'])
    const offset = { at: 10, kind: 'offset', node: 1, aheadMs: 500, forTicks: 0 }
    expect(eventsOf(offset, { at: 40, kind: 'sync', node: 1 })).toEqual(['10 offset', '40 sync'])
  })

  test('are in tick order, with ends before starts', () => {
    const long = { at: 10, kind: 'swizzle', percent: 50, forTicks: 50 }
    const brief = { at: 20, kind: 'cut', from: 1, to: 2, forTicks: 10 }
    const last = { at: 30, kind: 'region', members: '0-2', minTicks: 9, maxTicks: 9, forTicks: 0 }
    expect(eventsOf(long, brief, last)).toEqual([
      '10 swizzle',
      '20 cut',
      '30 cut over',
      '30 region',
      '60 swizzle over',
    ])
  })

  test('do not repeat the trace’s process and message faults', () => {
    expect(
      eventsOf(
        { at: 1, kind: 'kill', node: 1 },
        { at: 2, kind: 'freeze', node: 2, forTicks: 9 },
        { at: 3, kind: 'drop', from: 0, seq: 4 },
      ),
    ).toEqual([])
  })

  test('come before other events of their tick', () => {
    const faults = faultEventsOf(
      activeFaultsOf([{ at: 5, kind: 'partition', members: '0-2', forTicks: 4 }], FAULTS),
    )
    const events = [1, 5, 7, 12].map((tick) => ({ kind: 'agreed', tick }) as const)
    expect(mergeFaultEvents(faults, events).map(({ kind, tick }) => `${tick} ${kind}`)).toEqual([
      '1 agreed',
      '5 fault-begun',
      '5 agreed',
      '7 agreed',
      '9 fault-over',
      '12 agreed',
    ])
    expect(mergeFaultEvents([], events)).toBe(events)
  })
})

describe('a fault affects', () => {
  test('the node or the ends of the link that it names', () => {
    const slow = spanOf({ at: 1, kind: 'slow', node: 3, every: 10, forTicks: 0 })
    expect([2, 3].map((node) => faultAffects(slow, node))).toEqual([false, true])
    const cut = spanOf({ at: 1, kind: 'cut', from: 1, to: 4, forTicks: 0 })
    expect([1, 2, 4].map((node) => faultAffects(cut, node))).toEqual([true, false, true])
    const loss = spanOf({ at: 1, kind: 'loss', percent: 20, from: '1,2', to: '1,2', forTicks: 0 })
    expect([0, 1, 2].map((node) => faultAffects(loss, node))).toEqual([false, true, true])
  })

  test('every node if it names none or partitions all', () => {
    expect(faultAffects(spanOf({ at: 1, kind: 'heal' }), 9)).toBe(true)
    expect(faultAffects(spanOf({ at: 1, kind: 'partition', members: '0-2', forTicks: 0 }), 9)).toBe(true)
    expect(faultAffects(spanOf({ at: 1, kind: 'loss', percent: 20, ...everyone, forTicks: 0 }), 9)).toBe(true)
  })
})
