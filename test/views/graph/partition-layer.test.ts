import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Point } from '../../../src/ui/draw/geometry.ts'
import { splitByLine } from '../../../src/views/graph/partition-layer.tsx'
import { CASES } from '../../support/cases.ts'

const at = (...pairs: (readonly [number, number])[]): Point[] => pairs.map(([x, y]) => ({ x, y }))
/** Four nodes at the corners of a square, and one in its middle. */
const CORNERS = at([100, 100], [300, 100], [100, 300], [300, 300], [200, 200])

describe('a line through the cluster', () => {
  test('splits it, even if it does not reach its edge', () => {
    expect(splitByLine(at([150, 50], [150, 350]), CORNERS)).toEqual([0, 2])
    expect(splitByLine(at([150, 150], [150, 250]), CORNERS)).toEqual([0, 2])
    expect(splitByLine(at([50, 250], [350, 250]), CORNERS)).toEqual([2, 3])
    expect(splitByLine(at([350, 250], [50, 250]), CORNERS)).toEqual([2, 3])
  })

  test('may be a crooked freehand line', () => {
    expect(splitByLine(at([130, 40], [170, 120], [120, 200], [170, 280], [140, 360]), CORNERS)).toEqual([
      0, 2,
    ])
    // The line detours around the middle node, leaving it on the left.
    expect(
      splitByLine(at([150, 0], [150, 170], [250, 170], [250, 230], [150, 230], [150, 400]), CORNERS),
    ).toEqual([1, 3])
  })

  test('that forms a loop splits off the nodes inside', () => {
    expect(splitByLine(at([160, 160], [240, 160], [240, 240], [160, 240], [158, 165]), CORNERS)).toEqual([4])
  })

  test('with all nodes on one side splits nothing, and neither does a point', () => {
    expect(splitByLine(at([20, 0], [20, 400]), CORNERS)).toBeNull()
    expect(splitByLine(at([150, 150]), CORNERS)).toBeNull()
    expect(splitByLine(at([150, 150], [150, 150]), CORNERS)).toBeNull()
    expect(splitByLine([], CORNERS)).toBeNull()
  })

  test('that is straight splits it into half-planes, in either drawing direction', async () => {
    const point = fc.record({ x: fc.integer({ min: 0, max: 600 }), y: fc.integer({ min: 0, max: 400 }) })
    await fc.assert(
      fc.property(point, point, fc.array(point, { minLength: 2, maxLength: 20 }), (a, b, positions) => {
        fc.pre(Math.hypot(a.x - b.x, a.y - b.y) > 60)
        const sideOf = ({ x, y }: Point) => (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x)
        fc.pre(positions.every((position) => Math.abs(sideOf(position)) > 1e-6))
        const left = positions.flatMap((position, node) => (sideOf(position) > 0 ? [node] : []))
        const right = positions.flatMap((position, node) => (sideOf(position) < 0 ? [node] : []))
        const divided = splitByLine([a, b], positions)
        expect(splitByLine([b, a], positions)?.length).toBe(divided?.length)
        if (left.length === 0 || right.length === 0) expect(divided).toBeNull()
        else expect([left, right]).toContainEqual(divided)
      }),
      { numRuns: CASES.plain },
    )
  })
})
