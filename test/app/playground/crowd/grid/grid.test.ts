import fc from 'fast-check'
import { expect, test } from 'vitest'
import { newestStamp, sampleCountsOf } from '../../../../../src/app/playground/crowd/counts.ts'
import {
  gridLayoutOf,
  gridNodeAt,
  squareStylesOf,
} from '../../../../../src/app/playground/crowd/grid/grid.ts'
import { crowdSizesFor, estimateMegabytes } from '../../../../../src/app/playground/crowd/sizes.ts'
import { ABSENT, LIVE, STALE, UNKNOWN } from '../../../../../src/sim/core/belief.ts'

test('hit testing finds the node at each position, and all nodes fit in the picture', () => {
  const side = fc.integer({ min: 300, max: 2000 })
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 10_000 }), side, side, (nodes, width, height) => {
      const places = gridLayoutOf(nodes, { width, height })
      const { columns, cell, left, top } = places
      for (const node of [0, nodes >> 1, nodes - 1]) {
        const x = left + ((node % columns) + 0.5) * cell
        const y = top + (Math.floor(node / columns) + 0.5) * cell
        expect(gridNodeAt(places, nodes, x, y)).toBe(node)
        expect([x < width, y < height]).toEqual([true, true])
      }
      expect(gridNodeAt(places, nodes, left - 1, top)).toBe(null)
    }),
  )
})

test('a round sample shows who has the update, who suspects the member and who is down', () => {
  const column = {
    round: 3,
    member: 1,
    live: 0.5,
    stamps: [ABSENT, 250, 500],
    up: Uint8Array.of(1, 1, 0, 1, 1),
    beliefs: Uint8Array.of(LIVE, LIVE, UNKNOWN, STALE, UNKNOWN),
    has: Uint16Array.of(1, 2, 0, 1, 0),
    calls: Uint16Array.of(0, 1, 1, 3, 4, 1),
    lost: new Uint8Array(3),
    close: null,
    list: null,
  }
  expect(newestStamp(column)).toBe(500)
  expect(sampleCountsOf(column, 500)).toEqual({ others: 3, doubts: 1, unaware: 1, sure: 0, having: 1 })
  expect(sampleCountsOf(column, 250).having).toBe(3)
  const [older, news, gone] = squareStylesOf(column, 500)
  expect(new Set([older, news, gone, LIVE, STALE, UNKNOWN]).size).toBe(6)
  expect([...squareStylesOf(column, null)].slice(3)).toEqual([STALE, UNKNOWN])
})

test('a phone is offered at most a thousand nodes, and no device a size that cannot run', () => {
  expect(crowdSizesFor({ protocol: 'timestamps', params: {} }, false)).toEqual([1024, 4096, 10_000])
  expect(crowdSizesFor({ protocol: 'timestamps', params: {} }, true)).toEqual([1024])
  expect(crowdSizesFor({ protocol: 'redis', params: {} }, false)).toEqual([])
  expect(estimateMegabytes(10_000, { protocol: 'timestamps', params: {} })).toBeLessThan(650)
})

test('broadcast is refused for thousands of nodes', () => {
  expect(crowdSizesFor({ protocol: 'timestamps', params: { spread: 'broadcast' } }, false)).toEqual([])
})

test.each([
  ['push', 4, 508],
  ['pull', 1, 513],
  ['push-pull', 1, 669],
  ['push-pull', 3, 1008],
])(
  'the memory estimate for %s with fanout %i is close to the measured %i MB',
  (exchange, fanout, measured) => {
    const said = estimateMegabytes(10_000, { protocol: 'timestamps', params: { exchange, fanout } })
    expect(Math.abs(said / measured - 1)).toBeLessThan(0.1)
  },
)

test.each([
  ['timestamps', 1024, [48, 78, 143]],
  ['timestamps', 10_000, [523, 819, 932]],
  ['heartbeats', 4096, [562, 696, 801]],
  ['swim', 4096, [125, 190, 274]],
  ['swim', 10_000, [228, 300, 418]],
])(
  'the memory estimate for %s with %i nodes matches Chromium with one, two and four workers: %j',
  (protocol, nodes, measured) => {
    for (const [place, megabytes] of measured.entries())
      expect(
        Math.abs(megabytes / estimateMegabytes(nodes, { protocol, params: {} }, 2 ** place) - 1),
      ).toBeLessThan(0.2)
  },
)
