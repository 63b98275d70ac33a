import { describe, expect, test } from 'vitest'
import { type Fault, FOR_TICKS, fault, memberField } from '../../../../src/sim/core/actions/fault.ts'
import { randomFaults } from '../../../../src/sim/core/actions/random-faults.ts'
import { choice, memberSet, number, onOrOff } from '../../../../src/sim/core/parameters/parameter.ts'

/** A fault with a field of every kind. */
const tempest = fault({
  kind: 'tempest',
  targetKind: 'cluster',
  category: 'recovery',
  fields: [
    memberField('node'),
    FOR_TICKS,
    onOrOff('memory', { default: false }),
    memberSet('side', true),
    memberSet('to'),
    choice('how', ['hard', 'soft'], { default: 'hard' }),
    number('seq', { unit: 'message', default: 0, minimum: 0, maximum: 1_000_000 }),
    number('late', { unit: 'ticks', default: 4, minimum: 2, maximum: 9 }),
    number('aheadMs', { unit: 'ms', default: 0, minimum: -5000, maximum: 1_000_000 }),
    number('percent', { unit: 'percent', default: 3, minimum: 1, maximum: 5 }),
  ],
})
const draw = (faults: readonly Fault[], seed = 1, count = 4000) =>
  randomFaults({ faults, nodes: 4, seed, from: 100, until: 140, count })
const actions = draw([tempest])
const all = (field: string) => actions.map((action) => action[field])
const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i)
const seen = (field: string) => [...new Set(all(field))].sort((a, b) => Number(a) - Number(b))
/** Returns the percentage of actions in which a field has this value. */
const percentOf = (field: string, value: unknown) =>
  Math.round((100 * all(field).filter((one) => one === value).length) / actions.length)

describe('a random fault schedule', () => {
  test('is determined by its seed and sorted by tick', () => {
    expect(draw([tempest], 1, 20)).toEqual(draw([tempest], 1, 20))
    expect(draw([tempest], 2, 20)).not.toEqual(draw([tempest], 1, 20))
    expect(all('at')).toEqual([...all('at')].sort((a, b) => Number(a) - Number(b)))
    expect(seen('at')).toEqual(range(100, 139))
  })

  test('targets every member, and some in-flight messages', () => {
    expect([seen('node'), seen('seq')]).toEqual([range(0, 3), range(0, 59)])
  })

  test('draws every value of a small range, and values near the default of a large one', () => {
    expect([seen('percent'), seen('late')]).toEqual([range(1, 5), range(2, 9)])
    const ahead = all('aheadMs').map(Number)
    expect([Math.min(...ahead), Math.floor(Math.max(...ahead) / 100)]).toEqual([-5000, 119])
    expect(percentOf('aheadMs', -5000)).toBeGreaterThan(20)
  })

  test('draws switches and choices uniformly, and skips invalid targets', () => {
    expect(
      [percentOf('memory', true), percentOf('how', 'hard')].every((share) => Math.abs(share - 50) < 4),
    ).toBe(true)
    expect(seen('side')).toHaveLength(14)
    expect(Math.abs(actions.length / 4000 - 14 / 16)).toBeLessThan(0.02)
    expect(Math.abs(percentOf('to', '') - 56), 'half, and those that name all or none').toBeLessThan(4)
  })

  test('keeps durations within its window, except that one in six is unbounded', () => {
    expect(seen('forTicks')).toEqual(range(0, 40))
    expect(Math.abs(percentOf('forTicks', 0) - 17)).toBeLessThan(3)
    const brief = number('forTicks', { unit: 'ticks', default: 5, minimum: 5, maximum: 99 })
    const lasting = draw([{ ...tempest, fields: [brief] }], 1, 900).map(({ forTicks }) => Number(forTicks))
    expect([Math.min(...lasting), Math.max(...lasting)]).toEqual([5, 40])
  })
})
