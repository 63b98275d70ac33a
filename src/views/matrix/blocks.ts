/**
 * Draws a large cluster's belief matrix, in which a cell stands for a block of pairs. Each belief gets a share
 * of the cell's pixels equal to its share of the pairs.
 */

import { LIVE } from '../../sim/core/belief.ts'
import { type BeliefBlocks, BLOCK_KINDS, OBSERVER_DOWN } from '../../sim/core/round-sample.ts'
import type { Box } from '../../ui/draw/geometry.ts'
import type { Palette } from '../../ui/draw/palette.ts'
import { pixelsOf } from '../../ui/draw/pixels.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import { cellStyle, EMPTY_CELL, styleShapes } from './cell-style.ts'
import { createSprites } from './sprites.ts'

/** Belief counts for a square of `across` by `across` cells. */
export interface Cells {
  readonly across: number
  /** Indexed by cell, row by row, and then by belief. */
  readonly counts: Uint8Array
}

/** Converts the selected block to one cell per pair. */
export function cellsOfPairs({ side, pairs }: Pick<BeliefBlocks, 'side' | 'pairs'>): Cells {
  const counts = new Uint8Array(pairs.length * BLOCK_KINDS)
  pairs.forEach((kind, pair) => {
    counts[pair * BLOCK_KINDS + kind] = 1
  })
  return { across: side, counts }
}

/** Returns the belief that a pixel shows; `share` is the pixel's position within the cell, from 0 to 1. */
export function kindAt({ counts }: Cells, cell: number, share: number): number {
  const first = cell * BLOCK_KINDS
  let all = 0
  for (let kind = 0; kind < BLOCK_KINDS; kind++) all += counts[first + kind] as number
  let left = share * all
  for (let kind = 0; kind < BLOCK_KINDS; kind++) {
    left -= counts[first + kind] as number
    if (left < 0) return kind
  }
  return OBSERVER_DOWN
}

/** Stepping by the golden ratio scatters the pixels evenly and never repeats. */
const GOLDEN = 0.618034

const styleOf = (kind: number, hidden: ReadonlySet<number>): number =>
  kind === OBSERVER_DOWN || hidden.has(kind) ? EMPTY_CELL : cellStyle(kind, 0)

/** A square of cells on screen. Its cells must be whole device pixels. */
export interface CellSquare {
  readonly cells: Cells
  readonly box: Box
  /** The beliefs that the legend has hidden. */
  readonly hidden: ReadonlySet<number>
}

export function paintCells(
  context: CanvasRenderingContext2D,
  { cells, box, hidden }: CellSquare,
  palette: Palette,
  density: number,
): void {
  const { across, counts } = cells
  const cell = Math.round((box.width * density) / across)
  const sheet = createSprites()
  sheet.renew(palette, cell, density)
  const sprites = Array.from({ length: BLOCK_KINDS }, (_, kind) =>
    pixelsOf(cell, (sprite) => sheet.draw(sprite, styleOf(kind, hidden), 0, 0)),
  )
  const width = across * cell
  const image = context.createImageData(width, width)
  const pixels = new Uint32Array(image.data.buffer)
  for (let at = 0; at < across * across; at++) {
    const first = Math.floor(at / across) * cell * width + (at % across) * cell
    const kind = kindAt(cells, at, 0)
    // Nearly all cells have one belief only.
    const isMixed = counts.subarray(at * BLOCK_KINDS + kind + 1, (at + 1) * BLOCK_KINDS).some(Boolean)
    for (let y = 0, dot = 0; y < cell; y++)
      for (let x = 0; x < cell; x++, dot++) {
        const sprite = sprites[isMixed ? kindAt(cells, at, (dot * GOLDEN) % 1) : kind] as Uint32Array
        pixels[first + y * width + x] = sprite[dot] as number
      }
  }
  context.putImageData(image, Math.round(box.x * density), Math.round(box.y * density))
}

/** Returns the cells as shapes, for export. A cell with several beliefs is drawn as four quarters. */
export function cellShapes({ cells, box, hidden }: CellSquare): Scene {
  const { across } = cells
  const size = box.width / across
  return Array.from({ length: across * across }, (_, at) => {
    const [x, y] = [box.x + (at % across) * size, box.y + Math.floor(at / across) * size]
    const styles = [1, 3, 5, 7].map((eighths) => styleOf(kindAt(cells, at, eighths / 8), hidden))
    if (styles[0] === styles[3]) return styleShapes(styles[0] as number, x, y, size)
    return styles.flatMap((style, i) =>
      styleShapes(style, x + ((i % 2) * size) / 2, y + ((i >> 1) * size) / 2, size / 2),
    )
  }).flat()
}

/** Returns the share of sampled pairs in which the member is believed alive. */
export function liveShare({ counts }: Pick<Cells, 'counts'>): number {
  let [live, all] = [0, 0]
  counts.forEach((count, at) => {
    if (at % BLOCK_KINDS === OBSERVER_DOWN) return
    all += count
    if (at % BLOCK_KINDS === LIVE) live += count
  })
  return all === 0 ? 0 : live / all
}
