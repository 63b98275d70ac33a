import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { liveShare } from '../../../src/model/pairs.ts'
import { LIVE, STALE } from '../../../src/sim/core/members/belief.ts'
import { BLOCK_KINDS, OBSERVER_DOWN } from '../../../src/sim/core/records/round-sample.ts'
import { blockPicture, blockStyles } from '../../../src/views/matrix/blocks.ts'
import { cellStyle, EMPTY_CELL } from '../../../src/views/matrix/cell-style.ts'
import { lightPalette } from '../../support/light-palette.ts'

const [live, stale] = [cellStyle(LIVE, 0), cellStyle(STALE, 0)]
const counts = new Uint8Array(4 * BLOCK_KINDS)
counts[BLOCK_KINDS + LIVE] = 3
counts[BLOCK_KINDS + STALE] = 1
counts[2 * BLOCK_KINDS + OBSERVER_DOWN] = 4

test('a block shows each belief in proportion to its pairs', () => {
  const styleAt = blockStyles({ across: 2, counts }, new Set())
  expect(styleAt(0, 1)).toEqual([live, live, live, stale])
  expect([styleAt(0, 0), styleAt(1, 0)]).toEqual([EMPTY_CELL, EMPTY_CELL])
  expect(liveShare(counts), 'without the observers that are down').toBe(3 / 4)
})

test('a pair in the close-up has its own cell', () => {
  const place = { row: 0, column: 1 }
  const pairs = Uint8Array.of(LIVE, STALE, OBSERVER_DOWN, LIVE)
  const sample = { side: 2, across: 2, asked: 4, counts, place, pairs }
  const checkVerdict = (observer, member) => (observer === 0 && member === 3 ? 'running' : null)
  const blocks = { nodes: 4, side: 2, initial: place, sample, checkVerdict, select: () => undefined }
  const surface = { width: 800, height: 400, scale: 1, palette: lightPalette() }
  const [, closeUp] = blockPicture(blocks, new Set(), surface, en.largeCluster.blocks).cells
  const styles = [0, 1].flatMap((row) => [0, 1].map((column) => closeUp?.styleAt(row, column)))
  expect(styles).toEqual([live, cellStyle(STALE, 0, true), EMPTY_CELL, live])
})
