import { expect, test } from 'vitest'
import { gridLayoutOf } from '../../../../../src/app/playground/crowd/grid/grid.ts'
import { firstDetectorShapes, tagShapes } from '../../../../../src/app/playground/crowd/grid/name-tags.ts'

const LETTERS = { scale: 1, textScale: 1 }
const places = gridLayoutOf(64, { width: 420, height: 420 })
const middleOfName = (node: number): number =>
  tagShapes(node, false, places, LETTERS).flatMap((shape) =>
    shape.shape === 'label' ? [shape.x] : [],
  )[0] as number

test('a label is placed beside its node, towards the centre of the grid', () => {
  expect(middleOfName(0)).toBeGreaterThan(60)
  expect(middleOfName(7)).toBeLessThan(360)
})

test('no ring hides a label', () => {
  const shapes = firstDetectorShapes([9, 10, 11], places, LETTERS).map(({ shape }) => shape)
  expect(shapes.lastIndexOf('circle')).toBeLessThan(shapes.indexOf('label'))
})

test('the label of a node that is down starts with a cross', () => {
  const crosses = (isDown: boolean) =>
    tagShapes(9, isDown, places, LETTERS).filter(({ shape }) => shape === 'cross').length
  expect([crosses(true), crosses(false)]).toEqual([1, 0])
})

test('the labels of neighbours do not overlap', () => {
  const tops = firstDetectorShapes([8, 16, 24], places, { scale: 1, textScale: 3 }).flatMap((shape) =>
    shape.shape === 'rect' ? [shape.y] : [],
  )
  const height = 3 * 13 * 1.5
  expect(tops[1]).toBeGreaterThanOrEqual((tops[0] ?? 0) + height)
  expect(tops[2]).toBeGreaterThanOrEqual((tops[1] ?? 0) + height)
})
