import { describe, expect, test } from 'vitest'
import { actualSides } from '../../../src/model/simulated/sides.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { cutSides } from '../../../src/sim/trace/queries/partitions.ts'
import { NO_SIDE, sideSizes } from '../../../src/sim/trace/queries/sides.ts'
import { scenarioOf } from '../../support/play.ts'

const sidesAt = (actions: object[], tick: number, nodes = 6, down: readonly number[] = []) => {
  const up = Uint8Array.from({ length: nodes }, (_, node) => Number(!down.includes(node)))
  const sides = cutSides(scheduleOf(scenarioOf({ nodes, actions }), FAULTS), tick, up)
  return [...sides].map((side) => (side === NO_SIDE ? '-' : side)).join('')
}

describe('the sides of a cluster', () => {
  test('are one while nothing is cut', () => {
    expect(sidesAt([], 0)).toBe('000000')
    expect(sidesAt([{ at: 0, kind: 'kill', node: 2 }], 5)).toBe('000000')
  })

  test('are two while a partition is in force', () => {
    const actions = [{ at: 20, kind: 'partition', members: '1,4-5', forTicks: 30 }]
    const sides = [19, 20, 49, 50].map((tick) => sidesAt(actions, tick))
    expect(sides).toEqual(['000000', '010011', '010011', '000000'])
  })

  test('are four under two partitions, and one after healing', () => {
    const actions = [
      { at: 0, kind: 'partition', members: '0-2' },
      { at: 10, kind: 'partition', members: '0,3' },
      { at: 20, kind: 'heal' },
    ]
    expect([5, 15, 25].map((tick) => sidesAt(actions, tick))).toEqual(['000111', '011233', '000000'])
  })

  test('are not split by a cut, lossy or one-way link, because other nodes relay', () => {
    const links = (kind: string) => [{ at: 0, kind, from: 0, to: 1 }]
    expect(sidesAt(links('cut'), 5)).toBe('000000')
    expect(sidesAt([{ at: 0, kind: 'loss', percent: 99 }], 5)).toBe('000000')
    expect(sidesAt([{ at: 0, kind: 'loss', percent: 100 }], 5)).toBe('012345')
    expect(sidesAt(links('cut'), 5, 2)).toBe('01')
    expect(sidesAt(links('one-way'), 5, 2)).toBe('00')
  })

  test('are two when the only relay is down', () => {
    const actions = [{ at: 0, kind: 'cut', from: 0, to: 1 }]
    expect(sidesAt(actions, 5, 3)).toBe('000')
    expect(sidesAt(actions, 5, 3, [2])).toBe('01-')
  })

  test('are recomputed at each tick while links are cut and restored one by one', () => {
    const actions = [{ at: 0, kind: 'swizzle', percent: 100, forTicks: 40 }]
    const sides = Array.from({ length: 50 }, (_, tick) => sidesAt(actions, tick, 2))
    expect(new Set(sides)).toEqual(new Set(['00', '01']))
    expect(sides.at(-1)).toBe('00')
  })

  test('include only sides with a running node, so a lone survivor is not cut off', () => {
    const schedule = scheduleOf(
      scenarioOf({ nodes: 2, actions: [{ at: 0, kind: 'cut', from: 0, to: 1 }] }),
      FAULTS,
    )
    const frame = emptyFrame(2)
    expect(sideSizes(actualSides({ schedule, frame }))).toEqual([1, 1])
    frame.up[0] = 0
    expect([...actualSides({ schedule, frame })]).toEqual([NO_SIDE, 0])
    expect(sideSizes(actualSides({ schedule, frame }))).toEqual([1])
  })
})
