import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type ActiveFault, activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import type { Action } from '../../../src/sim/core/scenario.ts'
import { NEVER } from '../../../src/sim/core/time/clock.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { type LaneItem, layoutLanes } from '../../../src/views/timeline/lane-layout.ts'
import { isOpenEnded, isResizable, rescheduledAction } from '../../../src/views/timeline/scheduled-action.ts'
import { CASES } from '../../support/cases.ts'

const spanOf = (...actions: Action[]): ActiveFault => activeFaultsOf(actions, FAULTS)[0] as ActiveFault
const partition = (at: number, forTicks: number): Action => ({
  at,
  kind: 'partition',
  members: '0-2',
  forTicks,
})
const LAST = 1000

describe('lanes', () => {
  const items = fc
    .array(
      fc.record({
        x: fc.nat(600),
        width: fc.oneof(fc.constant(0), fc.nat(300)),
        label: fc.nat(150),
      }),
      { maxLength: 40 },
    )
    .map((list): LaneItem[] => list.map((item, key) => ({ ...item, key })))
  const rooms = fc.record({
    width: fc.constant(600),
    rows: fc.integer({ min: 1, max: 5 }),
    minWidth: fc.constantFrom(20, 40),
  })

  test('show each fault once, alone or in a group, without overlap', async () => {
    await fc.assert(
      fc.property(items, rooms, (list, room) => {
        const { bars, groups, rows } = layoutLanes(list, room)
        const shown = [...bars.map(({ key }) => key), ...groups.flatMap(({ keys }) => keys)]
        expect(shown.sort((a, b) => a - b)).toEqual(list.map(({ key }) => key))
        expect(rows).toBeLessThanOrEqual(room.rows)
        const boxes = [...bars, ...groups]
        for (const one of boxes)
          for (const other of boxes)
            if (one !== other && one.row === other.row)
              expect(one.x + one.width <= other.x || other.x + other.width <= one.x).toBe(true)
        for (const { width } of boxes) expect(width).toBeGreaterThanOrEqual(room.minWidth)
      }),
      { numRuns: CASES.plain },
    )
  })

  test('keep the actions of one instant in one group', () => {
    const kills = Array.from({ length: 16 }, (_, key) => ({ key, x: 100, width: 0, label: 50 }))
    const { bars, groups } = layoutLanes(kills, { width: 600, rows: 2, minWidth: 20 })
    expect(bars).toEqual([])
    expect(groups.map(({ keys }) => keys.length)).toEqual([16])
  })

  test('number zero when nothing is scheduled, and one for one fault', () => {
    const room = { width: 600, rows: 3, minWidth: 20 }
    expect(layoutLanes([], room).rows).toBe(0)
    expect(layoutLanes([{ key: 0, x: 50, width: 0, label: 60 }], room)).toMatchObject({
      rows: 1,
      bars: [{ key: 0, row: 0, x: 40, width: 20 }],
    })
  })

  test('give a label its own row before truncating it', () => {
    const room = { width: 600, rows: 2, minWidth: 20 }
    const close = [0, 30].map((x, key) => ({ key, x: 50 + x, width: 0, label: 80 }))
    expect(layoutLanes(close, room).bars.map(({ row }) => row)).toEqual([0, 1])
    expect(layoutLanes(close, { ...room, rows: 1 }).bars.map(({ row }) => row)).toEqual([0, 0])
  })

  test('count the faults at one position', () => {
    const room = { width: 600, rows: 1, minWidth: 40 }
    const storm = [100, 110, 120, 400].map((x, key) => ({ key, x, width: 0, label: 80 }))
    const { bars, groups } = layoutLanes(storm, room)
    expect(groups.map(({ keys }) => keys)).toEqual([[0, 1, 2]])
    expect(bars.map(({ key }) => key)).toEqual([3])
  })
})

describe('a scheduled fault', () => {
  test('that is instantaneous moves by any handle', () => {
    const kill = spanOf({ at: 50, kind: 'kill', node: 1 })
    expect(isResizable(kill)).toBe(false)
    for (const grip of ['whole', 'start', 'end'] as const)
      expect(rescheduledAction(kill, grip, 20, LAST)).toEqual({ at: 70, kind: 'kill', node: 1 })
    expect(rescheduledAction(kill, 'whole', -80, LAST).at).toBe(0)
  })

  test('that has a duration moves as a whole, and is resized at either end', () => {
    const activeFault = spanOf(partition(100, 50))
    expect(rescheduledAction(activeFault, 'whole', 30, LAST)).toEqual(partition(130, 50))
    expect(rescheduledAction(activeFault, 'start', -30, LAST)).toEqual(partition(70, 80))
    expect(rescheduledAction(activeFault, 'start', 90, LAST)).toEqual(partition(149, 1))
    expect(rescheduledAction(activeFault, 'end', 30, LAST)).toEqual(partition(100, 80))
    expect(rescheduledAction(activeFault, 'end', -90, LAST)).toEqual(partition(100, 1))
  })

  test('becomes open-ended when its end is dragged past the timeline, and finite when dragged back', () => {
    expect(rescheduledAction(spanOf(partition(100, 50)), 'end', LAST, LAST)).toEqual(partition(100, 0))
    const open = spanOf(partition(100, 0))
    expect(isOpenEnded(open)).toBe(true)
    expect(open.until).toBe(NEVER)
    expect(rescheduledAction(open, 'end', -300, LAST)).toEqual(partition(100, 600))
    expect(rescheduledAction(open, 'start', 50, LAST)).toEqual(partition(150, 0))
  })

  test('that another action ends is resized from there', () => {
    const healed = spanOf(partition(100, 0), { at: 180, kind: 'heal' })
    expect(isOpenEnded(healed)).toBe(false)
    expect(rescheduledAction(healed, 'end', -20, LAST)).toEqual(partition(100, 60))
  })

  test('stays within its declared bounds', () => {
    const swizzle = spanOf({ at: 100, kind: 'swizzle', percent: 50, forTicks: 40 })
    expect(rescheduledAction(swizzle, 'end', -90, LAST).forTicks).toBe(2)
    expect(rescheduledAction(swizzle, 'end', 5000, LAST).forTicks).toBe(5040)
  })
})
