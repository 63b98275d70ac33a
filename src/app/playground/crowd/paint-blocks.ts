/**
 * Paints blocks of pairs as matrix cells. Each belief gets a share of a cell's pixels equal to its share of
 * the pairs.
 */

import { type BeliefBlocks, BLOCK_KINDS, OBSERVER_DOWN } from '../../../session/crowd/crowd.ts'
import { LIVE } from '../../../sim/core/belief.ts'
import type { Palette } from '../../../ui/draw/palette.ts'
import { cellStyle, EMPTY_CELL } from '../../../views/matrix/cell-style.ts'
import { createSprites } from '../../../views/matrix/sprites.ts'
import { pixelsOf } from './pixels.ts'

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
  const [first, end] = [cell * BLOCK_KINDS, (cell + 1) * BLOCK_KINDS]
  let all = 0
  for (let at = first; at < end; at++) all += counts[at] as number
  let left = share * all
  for (let at = first; at < end; at++) {
    left -= counts[at] as number
    if (left < 0) return at - first
  }
  return OBSERVER_DOWN
}

/** Stepping by the golden ratio scatters the pixels evenly and never repeats. */
const GOLDEN = 0.618034

/** Paints the cells as large as the canvas allows, in whole pixels. */
export function paintCells(
  context: CanvasRenderingContext2D,
  cells: Cells,
  palette: Palette,
  scale: number,
): void {
  const { across } = cells
  const cell = Math.max(1, Math.floor(context.canvas.width / across))
  const spritePixels = beliefSprites(cell, palette, scale)
  const picture = context.createImageData(across * cell, across * cell)
  const pixels = new Uint32Array(picture.data.buffer)
  for (let at = 0; at < across * across; at++) {
    const first = Math.floor(at / across) * cell * across * cell + (at % across) * cell
    for (let dot = 0; dot < cell * cell; dot++) {
      const kind = kindAt(cells, at, (dot * GOLDEN) % 1)
      pixels[first + Math.floor(dot / cell) * across * cell + (dot % cell)] = spritePixels[kind]?.[
        dot
      ] as number
    }
  }
  context.putImageData(picture, 0, 0)
}

/** Returns each belief's pixels, as the matrix view paints them. */
function beliefSprites(cell: number, palette: Palette, scale: number): readonly Uint32Array[] {
  const sprites = createSprites()
  sprites.renew(palette, cell, scale)
  return Array.from({ length: BLOCK_KINDS }, (_, kind) =>
    pixelsOf(cell, (context) =>
      sprites.draw(context, kind === OBSERVER_DOWN ? EMPTY_CELL : cellStyle(kind, 0), 0, 0),
    ),
  )
}

/** Returns the share of sampled pairs in which the member is believed alive, for the text alternative. */
export function liveShare({ counts }: Pick<BeliefBlocks, 'counts'>): number {
  let [live, all] = [0, 0]
  counts.forEach((count, at) => {
    if (at % BLOCK_KINDS === OBSERVER_DOWN) return
    all += count
    if (at % BLOCK_KINDS === LIVE) live += count
  })
  return all === 0 ? 0 : live / all
}
