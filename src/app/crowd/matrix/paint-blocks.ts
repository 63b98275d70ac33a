/** Blocks of pairs as the cells of the matrix: in each as many pixels show a belief as pairs have it. */
import { LIVE } from '../../../core/belief.ts'
import type { Palette } from '../../../draw/palette.ts'
import { type Blocks, KINDS, SILENT } from '../../../run/crowd/crowd.ts'
import { NOTHING, styleOf } from '../../../views/matrix/cell-style.ts'
import { createSprites } from '../../../views/matrix/sprites.ts'
import { pixelsOf } from '../pixels.ts'

/** How many pairs of a cell believe what, for so many cells in a row. */
export interface Cells {
  readonly across: number
  /** By cell, row by row, and in it by kind. */
  readonly counts: Uint8Array
}

/** The pairs of the block that is seen up close, each a cell of its own. */
export function cellsOfPairs({ side, pairs }: Pick<Blocks, 'side' | 'pairs'>): Cells {
  const counts = new Uint8Array(pairs.length * KINDS)
  pairs.forEach((kind, pair) => {
    counts[pair * KINDS + kind] = 1
  })
  return { across: side, counts }
}

/** Which kind a pixel of a cell shows; `share` is how many of its pixels come before it, from 0 to 1. */
export function kindAt({ counts }: Cells, cell: number, share: number): number {
  const [first, end] = [cell * KINDS, (cell + 1) * KINDS]
  let all = 0
  for (let at = first; at < end; at++) all += counts[at] as number
  let left = share * all
  for (let at = first; at < end; at++) {
    left -= counts[at] as number
    if (left < 0) return at - first
  }
  return SILENT
}

/** A step by this share of a row scatters what it meets, without ever meeting a place twice. */
const GOLDEN = 0.618034

/** Paints them as large as the canvas allows, in whole pixels. */
export function paintCells(
  context: CanvasRenderingContext2D,
  cells: Cells,
  palette: Palette,
  scale: number,
): void {
  const { across } = cells
  const cell = Math.max(1, Math.floor(context.canvas.width / across))
  const looks = looksOf(cell, palette, scale)
  const picture = context.createImageData(across * cell, across * cell)
  const pixels = new Uint32Array(picture.data.buffer)
  for (let at = 0; at < across * across; at++) {
    const first = Math.floor(at / across) * cell * across * cell + (at % across) * cell
    for (let dot = 0; dot < cell * cell; dot++) {
      const kind = kindAt(cells, at, (dot * GOLDEN) % 1)
      pixels[first + Math.floor(dot / cell) * across * cell + (dot % cell)] = looks[kind]?.[dot] as number
    }
  }
  context.putImageData(picture, 0, 0)
}

/** The pixels of each kind, as the matrix of the page paints them. */
function looksOf(cell: number, palette: Palette, scale: number): readonly Uint32Array[] {
  const sprites = createSprites()
  sprites.renew(palette, cell, scale)
  return Array.from({ length: KINDS }, (_, kind) =>
    pixelsOf(cell, (context) => sprites.draw(context, kind === SILENT ? NOTHING : styleOf(kind, 0), 0, 0)),
  )
}

/** How many of the asked pairs hold the member live; the picture says so in words, too. */
export function liveShare({ counts }: Pick<Blocks, 'counts'>): number {
  let [live, all] = [0, 0]
  counts.forEach((count, at) => {
    if (at % KINDS === SILENT) return
    all += count
    if (at % KINDS === LIVE) live += count
  })
  return all === 0 ? 0 : live / all
}
