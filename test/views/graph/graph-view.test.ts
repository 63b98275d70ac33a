import { expect, test } from 'vitest'
import { nodeAfterKey } from '../../../src/views/graph/graph-view.tsx'

test.each([
  ['ArrowRight', [0, 3, 1, 2]],
  ['ArrowDown', [0, 3, 1, 2]],
  ['ArrowLeft', [1, 3, 0, 2]],
  ['ArrowUp', [1, 3, 0, 2]],
])('%s visits every node in the order of their names, and starts again', (key, visited) => {
  // The members of a real cluster's logs are not numbered by name.
  const order = [2, 0, 3, 1]
  const from = [2, ...visited.slice(0, -1)]
  expect(from.map((node) => nodeAfterKey(order, node, key))).toEqual(visited)
})

test('an arrow key stays where it is if there is no other node', () => {
  expect([nodeAfterKey([0], 0, 'ArrowLeft'), nodeAfterKey([], 0, 'ArrowRight')]).toEqual([0, 0])
})
