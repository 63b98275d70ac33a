import { expect, test } from 'vitest'
import { placesOf } from '../../../../src/app/crowd/field/field.ts'
import { firstShapes, tagShapes } from '../../../../src/app/crowd/field/tags.ts'

const LETTERS = { scale: 1, textScale: 1 }
const places = placesOf(64, { width: 420, height: 420 })
const middleOfName = (node: number): number =>
  tagShapes(node, false, places, LETTERS).flatMap((shape) =>
    shape.shape === 'label' ? [shape.x] : [],
  )[0] as number

test('a name stands beside its node, towards the middle of the field', () => {
  expect(middleOfName(0)).toBeGreaterThan(60)
  expect(middleOfName(7)).toBeLessThan(360)
})

test('no ring hides a name', () => {
  const shapes = firstShapes([9, 10, 11], places, LETTERS).map(({ shape }) => shape)
  expect(shapes.lastIndexOf('circle')).toBeLessThan(shapes.indexOf('label'))
})

test('the name of one that is down has a cross before it', () => {
  const crosses = (isDown: boolean) =>
    tagShapes(9, isDown, places, LETTERS).filter(({ shape }) => shape === 'cross').length
  expect([crosses(true), crosses(false)]).toEqual([1, 0])
})

test('the names of neighbours do not lie on each other', () => {
  const tops = firstShapes([8, 16, 24], places, { scale: 1, textScale: 3 }).flatMap((shape) =>
    shape.shape === 'rect' ? [shape.y] : [],
  )
  const height = 3 * 13 * 1.5
  expect(tops[1]).toBeGreaterThanOrEqual((tops[0] ?? 0) + height)
  expect(tops[2]).toBeGreaterThanOrEqual((tops[1] ?? 0) + height)
})
