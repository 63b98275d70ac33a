import fc from 'fast-check'
import { expect, test } from 'vitest'
import { contains } from '../../../../src/ui/draw/geometry.ts'
import { fitGrid, nodeAt, nodesInSight, placeOf, zoomGrid } from '../../../../src/views/graph/dots/grid.ts'

const side = fc.integer({ min: 300, max: 2000 })
const nodeCount = fc.integer({ min: 1, max: 10_000 })
const density = fc.constantFrom(1, 1.5, 2)

test('hit testing finds the node at each position, and all nodes fit in the picture', () => {
  fc.assert(
    fc.property(nodeCount, side, side, density, (nodes, width, height, ratio) => {
      const grid = fitGrid(nodes, { width, height }, ratio)
      for (const node of [0, grid.columns - 1, nodes >> 1, nodes - 1]) {
        expect(nodeAt(grid, placeOf(grid, node))).toBe(node)
        expect(contains({ x: 0, y: 0, width, height }, placeOf(grid, node))).toBe(true)
      }
      expect(nodeAt(grid, { x: grid.left - 1, y: grid.top })).toBe(null)
      expect(nodesInSight(grid, { width, height })).toHaveLength(nodes)
    }),
  )
})

test('a zoomed grid draws the nodes in sight and few others', () => {
  const area = { width: 800, height: 600 }
  const grid = zoomGrid(fitGrid(10_000, area, 1), { k: 12, x: -4000, y: -3000 })
  const inSight = nodesInSight(grid, area)
  const centred = [...Array(10_000).keys()].filter((node) =>
    contains({ x: 0, y: 0, ...area }, placeOf(grid, node)),
  )
  expect(centred.length).toBeGreaterThan(50)
  expect(inSight).toEqual(expect.arrayContaining(centred))
  expect(inSight.length).toBeLessThan(1.5 * centred.length)
})

test('the nodes keep their rows when a banner takes some room, but not when a phone is turned', () => {
  const grid = fitGrid(4096, { width: 1050, height: 560 }, 1)
  expect(fitGrid(4096, { width: 1050, height: 500 }, 1, grid).columns).toBe(grid.columns)
  expect(fitGrid(4096, { width: 560, height: 1050 }, 1, grid).columns).toBeLessThan(grid.columns)
})
