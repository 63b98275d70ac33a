import { describe, expect, test } from 'vitest'
import { activeFaultsOf } from '../../../../src/sim/core/actions/active-fault.ts'
import { absentNodes } from '../../../../src/sim/core/actions/schedule.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { FAULTS } from '../../../../src/sim/faults/registry.ts'

type Raw = { readonly at: number; readonly kind: string } & Record<string, number | string | boolean>

const spans = (...actions: readonly Raw[]) => activeFaultsOf(actions, FAULTS)
const times = (...actions: readonly Raw[]) => spans(...actions).map(({ from, until }) => [from, until])
const keys = (...actions: readonly Raw[]) => spans(...actions).map(({ key }) => key)

const loss = { at: 10, kind: 'loss', from: '', to: '1', percent: 30, forTicks: 20 }
const freeze = { at: 10, kind: 'freeze', node: 3, forTicks: 0 }

describe('an action', () => {
  test('is active for its duration, indefinitely for 0, and never if instantaneous', () => {
    expect(times(loss, { ...loss, forTicks: 0 }, { at: 12, kind: 'kill', node: 2 })).toEqual([
      [10, 30],
      [10, NEVER],
      [12, 12],
    ])
    expect(times({ ...loss, at: NEVER - 5 })).toEqual([[NEVER - 5, NEVER]])
  })

  test('ends only the faults that it is declared to end', () => {
    const heal = { at: 15, kind: 'heal' }
    expect(times(loss, freeze, heal, { ...loss, at: 16 })).toEqual([
      [10, 15],
      [10, NEVER],
      [15, 15],
      [16, 36],
    ])
    const sync = { at: 40, kind: 'sync', node: 3 }
    const offset = { at: 35, kind: 'offset', node: 3, aheadMs: 9, forTicks: 0 }
    expect(times(offset, { ...offset, node: 4 }, sync).map(([, until]) => until)).toEqual([40, NEVER, 40])
  })

  test('does not move the end of a fault that is already over', () => {
    const heal = { at: 15, kind: 'heal' }
    expect(times(loss, heal, { at: 20, kind: 'heal' })[0]).toEqual([10, 15])
    expect(times(loss, { at: 30, kind: 'heal' })[0]).toEqual([10, 30])
    expect(times(loss, { at: 99, kind: 'heal' })[0]).toEqual([10, 30])
  })

  test('of an unknown kind is skipped', () => {
    expect(times({ at: 3, kind: 'hail' }, loss)).toEqual([[10, 30]])
  })
})

describe('the RNG key of an action', () => {
  test('depends on its kind, target and start, not on its intensity or duration', () => {
    const [first] = keys(loss)
    expect(keys({ ...loss, percent: 99, forTicks: 7 })).toEqual([first])
    const others = [
      { ...loss, at: 11 },
      { ...loss, to: '2' },
      { ...loss, from: '5' },
    ]
    const other = { at: 10, kind: 'duplicates', from: '', to: '1', percent: 30, forTicks: 20 }
    const all = [first, ...others.map((one) => keys(one)[0]), ...keys(other)]
    expect(new Set(all).size).toBe(all.length)
    expect(keys({ ...freeze, node: 4 })).not.toEqual(keys(freeze))
  })

  test('differs between identical actions, and does not depend on other actions', () => {
    const [first, second, third] = keys(loss, loss, loss)
    expect(new Set([first, second, third]).size).toBe(3)
    expect(keys(freeze, loss, freeze, loss).filter((_, at) => at % 2 === 1)).toEqual([first, second])
  })
})

describe('a node', () => {
  const join = { at: 5, kind: 'join', node: 3, through: 0 }

  test('is absent at the start if its first action is a join', () => {
    expect([...absentNodes([join, { ...join, at: 9, node: 4 }], FAULTS)]).toEqual([3, 4])
    expect([...absentNodes([join, { at: 6, kind: 'kill', node: 3 }], FAULTS)]).toEqual([3])
    expect([...absentNodes([{ at: 4, kind: 'kill', node: 3 }, join], FAULTS)]).toEqual([])
    expect([...absentNodes([{ at: 4, kind: 'kill', node: 2 }, join], FAULTS)]).toEqual([3])
  })

  test('is present if an earlier fault targets its clock or links, or the join is marked running', () => {
    const offset = { at: 2, kind: 'offset', node: 3, aheadMs: 9, forTicks: 0 }
    const partition = { at: 2, kind: 'partition', members: '3', forTicks: 0 }
    expect([...absentNodes([{ ...join, running: true }], FAULTS)]).toEqual([])
    for (const earlier of [offset, partition, { at: 2, kind: 'cut', from: 1, to: 3 }])
      expect([...absentNodes([earlier, join], FAULTS)]).toEqual([])
    for (const earlier of [loss, { ...partition, members: '0-2' }])
      expect([...absentNodes([earlier, join], FAULTS)]).toEqual([3])
  })
})
