import { describe, expect, test } from 'vitest'
import { createRng, pickSome } from '../../../../src/sim/core/math/rng.ts'
import { inDegreesOf, measureOverlay } from '../../../../src/sim/trace/queries/overlay.ts'

/** A node without a view is down. */
function stateOf(views: (number[] | null)[]) {
  const nodes = views.length
  const beliefs = new Uint8Array(nodes * nodes)
  for (const [node, view] of views.entries())
    for (const member of view ?? []) beliefs[node * nodes + member] = 1
  return { nodes, beliefs, up: Uint8Array.from(views, (view) => (view ? 1 : 0)) }
}

const ids = (count: number) => [...Array(count).keys()]

test('a star has no clustering, and all its links lead to the hub', () => {
  expect(measureOverlay(stateOf([[], [0], [0], [0]]))).toMatchObject({
    parts: [4],
    clustering: 0,
    pathLength: 1.5,
    inDegreeCounts: [3, 0, 0, 1],
    inDegreeDeviation: Math.sqrt(27 / 16),
  })
})

test('a ring lattice has the clustering of Watts and Strogatz, 3(c − 2) / 4(c − 1), and equal in-degrees', () => {
  const overlay = measureOverlay(stateOf(ids(21).map((node) => [1, 2, 19, 20].map((by) => (node + by) % 21))))
  expect(overlay).toMatchObject({ parts: [21], clustering: 0.5, pathLength: 3, inDegreeDeviation: 0 })
})

test('a link to a dead node counts as dead, and connects nothing', () => {
  const state = stateOf([[1, 2], [2], null, [2]])
  expect(inDegreesOf(state)).toEqual([0, 1, 3, 0])
  expect(measureOverlay(state)).toMatchObject({ parts: [2, 1], links: 4, deadShare: 0.75, pathLength: 1 })
})

test('a random graph is not called connected if its dead links may well isolate a node', () => {
  const withHalfDead = (size: number) =>
    stateOf(ids(256).map((node) => (node % 2 ? null : ids(size).map((step) => (node + 1 + step) % 256))))
  expect([6, 12].map((size) => measureOverlay(withHalfDead(size)).random.isConnected)).toEqual([false, true])
})

test.each([[[null, null]], [[[], null]], [[[1], [0]]], [[[], []]]])('%j has only finite measures', (views) =>
  expect(
    JSON.stringify(measureOverlay(stateOf(views)), (_, value) => (Number.isNaN(value) ? 'NaN' : value)),
  ).not.toContain('NaN'),
)

describe.each([
  [12, 4, 1.6],
  [64, 8, 2.6],
  [200, 20, 4.2],
])('with %i nodes and %i links each', (nodes, degree, deviation) => {
  test('the expected values are those of graphs that are drawn at random', () => {
    const drawn = ids(Math.ceil(1200 / nodes)).map((seed) => {
      const pick = (node: number) =>
        pickSome(ids(nodes).toSpliced(node, 1), degree, createRng(seed, node, 0, 'view'))
      return measureOverlay(stateOf(ids(nodes).map(pick)))
    })
    const [{ random }] = drawn
    expect(random.inDegreeDeviation).toBeCloseTo(deviation, 1)
    expect(random.inDegreeCounts.reduce((sum, count) => sum + count)).toBeCloseTo(nodes)
    for (const name of ['inDegreeDeviation', 'clustering', 'pathLength']) {
      const mean = drawn.reduce((sum, overlay) => sum + overlay[name], 0) / drawn.length
      expect(Math.abs(mean / random[name] - 1), name).toBeLessThan(0.08)
    }
  })
})
