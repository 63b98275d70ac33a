import { expect, test } from 'vitest'
import { LIVE, STALE } from '../../../src/sim/core/belief.ts'
import { BLOCK_KINDS, OBSERVER_DOWN } from '../../../src/sim/core/round-sample.ts'
import { cellsOfPairs, kindAt, liveShare } from '../../../src/views/matrix/blocks.ts'

test("a block's pixels show each belief in proportion to its pairs", () => {
  const counts = new Uint8Array(2 * BLOCK_KINDS)
  counts[BLOCK_KINDS + LIVE] = 3
  counts[BLOCK_KINDS + STALE] = 1
  const shown = Array.from({ length: 16 }, (_, pixel) => kindAt({ across: 2, counts }, 1, pixel / 16))
  expect([LIVE, STALE].map((kind) => shown.filter((each) => each === kind).length)).toEqual([12, 4])
  expect(kindAt({ across: 2, counts }, 0, 0.5)).toBe(OBSERVER_DOWN)
})

test('a pair in the close-up has its own cell', () => {
  const cells = cellsOfPairs({ side: 2, pairs: Uint8Array.of(LIVE, STALE, OBSERVER_DOWN, LIVE) })
  expect([0, 1, 2, 3].map((cell) => kindAt(cells, cell, 0.9))).toEqual([LIVE, STALE, OBSERVER_DOWN, LIVE])
  expect(liveShare({ counts: Uint8Array.from(cells.counts) })).toBeCloseTo(2 / 3)
})
