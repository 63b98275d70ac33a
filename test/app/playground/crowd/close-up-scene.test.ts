import { expect, test } from 'vitest'
import { closeUpScene } from '../../../../src/app/playground/crowd/close-up-scene.ts'
import { LIVE, STALE } from '../../../../src/sim/core/belief.ts'

test('the lens shows a node among its peers, each as the node believes it to be', () => {
  const column = {
    round: 1,
    member: 0,
    live: 1,
    stamps: [0],
    has: new Uint16Array(5),
    lost: new Uint8Array(3),
    up: new Uint8Array(5).fill(1),
    beliefs: new Uint8Array(5).fill(LIVE),
    calls: Uint16Array.of(2, 4, 1, 2, 0, 3),
    close: null,
    list: Uint8Array.of(LIVE, STALE, LIVE, LIVE, LIVE),
  }
  const scene = closeUpScene(column, 2, { width: 400, height: 200 }, 1)
  const names = scene.flatMap((shape) => (shape.shape === 'label' ? [shape.text] : []))
  expect(names).toEqual(['n4', 'n1', 'n2'])
  // n4 is right of centre and n1 left. Each arrowhead has two strokes, and both point right.
  const lines = scene.flatMap((shape) =>
    shape.shape === 'line' ? [[Math.round(shape.x1), Math.sign(shape.x2 - shape.x1)].join(' ')] : [],
  )
  expect(lines).toEqual(['200 1', '336 -1', '336 -1', '200 -1', '168 -1', '168 -1'])
  const rings = scene.flatMap((shape) => (shape.shape === 'arc' ? [shape.ink] : []))
  expect(rings).toEqual(['live', 'stale'])
  const lost = closeUpScene({ ...column, lost: Uint8Array.of(1, 0, 0) }, 2, { width: 400, height: 200 }, 1)
  expect(lost.slice(2, 4), 'what is lost ends half way, in a cross').toMatchObject([
    { shape: 'line', x1: 200, x2: 284 },
    { shape: 'cross', x: 284, size: 7 },
  ])
})
