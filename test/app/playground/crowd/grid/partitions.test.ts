import { expect, test } from 'vitest'
import { gridLayoutOf } from '../../../../../src/app/playground/crowd/grid/grid.ts'
import {
  groupShapes,
  partitionGroupsOf,
  wallShapes,
} from '../../../../../src/app/playground/crowd/grid/partitions.ts'
import { scheduleOf } from '../../../../../src/sim/core/schedule.ts'
import { FAULTS } from '../../../../../src/sim/faults/registry.ts'
import { scenarioOf } from '../../../../support/play.ts'

const partition = (members: string) => ({ at: 10, kind: 'partition', members })
const spansOf = (...actions: object[]) => scheduleOf(scenarioOf({ nodes: 16, actions }), FAULTS).activeFaults

test('two simultaneous partitions make up to four groups, and no partition makes none', () => {
  expect(partitionGroupsOf([], 16)).toBe(null)
  const groups = partitionGroupsOf(spansOf(partition('0-7'), partition('4-11')), 16)
  expect([...(groups ?? [])]).toEqual([0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 3, 3])
})

test('each group has a complete outline and a centred label', () => {
  const groups = partitionGroupsOf(spansOf(partition('0-7')), 16) as Uint8Array
  const places = gridLayoutOf(16, { width: 420, height: 420 })
  const shapes = groupShapes({ groups, isOpen: false }, places, 1)
  const outlines = shapes.flatMap((shape) => (shape.shape === 'strokes' ? [shape.points.length / 4] : []))
  // Two rows of four have twelve edges. Each outline is drawn over a lighter one.
  expect(outlines).toEqual([12, 12, 12, 12])
  const names = shapes.flatMap((shape) => (shape.shape === 'label' ? [[shape.text, shape.x]] : []))
  expect(names).toEqual([
    ['A', 210],
    ['B', 210],
  ])
})

test('an outline has gaps where messages get through', () => {
  const groups = partitionGroupsOf(spansOf(partition('0-7')), 16) as Uint8Array
  const places = gridLayoutOf(16, { width: 60, height: 60 })
  const sidesOf = (isOpen: boolean): number[] =>
    groupShapes({ groups, isOpen }, places, 1).flatMap((shape) =>
      shape.shape === 'strokes' ? [shape.points.length / 4] : [],
    )
  expect(sidesOf(false)).toEqual([12, 12, 12, 12])
  expect(Math.max(...sidesOf(true))).toBeLessThan(12)
})

test('a wall stands only between the groups, until the network heals', () => {
  const places = gridLayoutOf(16, { width: 420, height: 420 })
  const wallOf = (members: string, isOpen: boolean) =>
    wallShapes(
      { groups: partitionGroupsOf(spansOf(partition(members)), 16) as Uint8Array, isOpen },
      places,
      1,
    ).at(-1)
  expect(wallOf('0', false)).toMatchObject({ points: [110, 10, 110, 110, 10, 110, 110, 110] })
  expect(wallOf('0', true)).toBeUndefined()
})
