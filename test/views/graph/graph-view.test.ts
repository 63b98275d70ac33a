import { describe, expect, test } from 'vitest'
import { nodeInDirection } from '../../../src/views/graph/graph-view.tsx'
import { drawGraph } from '../../support/graph.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

describe('an arrow key', () => {
  const positions = [
    { x: 0, y: 0 },
    { x: 10, y: 2 },
    { x: 20, y: 0 },
    { x: 3, y: 30 },
  ]

  test('moves to the nearest node in its direction, or nowhere if there is none', () => {
    expect(nodeInDirection(positions, 0, 'ArrowRight')).toBe(1)
    expect(nodeInDirection(positions, 1, 'ArrowRight')).toBe(2)
    expect(nodeInDirection(positions, 0, 'ArrowDown')).toBe(3)
    expect(nodeInDirection(positions, 3, 'ArrowUp')).toBe(1)
    expect(nodeInDirection(positions, 0, 'ArrowLeft')).toBeNull()
    expect(nodeInDirection(positions, 0, 'Enter')).toBeNull()
  })

  test('goes round the corner of a hexagon, but not at a right angle', () => {
    const corner = [
      { x: 0, y: 0 },
      { x: 50, y: 87 },
      { x: -1, y: 174 },
    ]
    expect(nodeInDirection(corner, 0, 'ArrowRight')).toBe(1)
    expect(nodeInDirection(corner, 0, 'ArrowLeft')).toBeNull()
  })

  test.each([2, 5, 12, 40])('can reach every node in a cluster of %i', async (nodes) => {
    const { positions } = (await drawGraph(openLocalRun(scenarioOf({ nodes })))).input
    const reached = [0]
    for (const node of reached)
      for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
        const next = nodeInDirection(positions, node, key)
        if (next !== null && !reached.includes(next)) reached.push(next)
      }
    expect(reached).toHaveLength(nodes)
  })
})
