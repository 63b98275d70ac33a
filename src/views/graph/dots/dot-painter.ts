/** Paints thousands of dots by copying pixels, which takes a fraction of the time of drawing as many circles. */
import { paintScene } from '../../../ui/draw/canvas.ts'
import type { Palette } from '../../../ui/draw/palette.ts'
import { pixelsOf } from '../../../ui/draw/pixels.ts'
import { DOT_SYMBOLS } from './dot-style.ts'
import { type Grid, nodesInSight } from './grid.ts'

/** A symbol at scale 1 fits a cell of this size. */
export const SYMBOL_CELL = 14

type DotPainter = (styles: Uint8Array, grid: Grid, palette: Palette, density: number) => void

/** Creates a painter that replaces the whole canvas. */
export function createDotPainter(context: CanvasRenderingContext2D): DotPainter {
  let image = context.createImageData(1, 1)
  let cache = { side: 0, palette: null as Palette | null, sprites: [] as Uint32Array[] }
  return (styles, grid, palette, density) => {
    const { width, height } = context.canvas
    if (image.width !== width || image.height !== height) image = context.createImageData(width, height)
    const pixels = new Uint32Array(image.data.buffer).fill(0)
    const { columns } = grid
    const cell = grid.cell * density
    const side = Math.max(1, Math.floor(cell + 1e-6))
    if (cache.side !== side || cache.palette !== palette) cache = { side, palette, sprites: [] }
    const spriteOf = (style: number): Uint32Array => {
      cache.sprites[style] ??= pixelsOf(side, (sprite) =>
        paintScene(
          sprite,
          DOT_SYMBOLS[style]?.({ x: side / 2, y: side / 2 }, side / SYMBOL_CELL) ?? [],
          palette,
          1,
        ),
      )
      return cache.sprites[style]
    }
    for (const node of nodesInSight(grid, { width: width / density, height: height / density })) {
      const sprite = spriteOf(styles[node] as number)
      const left = Math.round(grid.left * density + (node % columns) * cell)
      const top = Math.round(grid.top * density + Math.floor(node / columns) * cell)
      const endX = Math.min(side, width - left)
      const endY = Math.min(side, height - top)
      for (let y = Math.max(0, -top); y < endY; y++)
        for (let x = Math.max(0, -left); x < endX; x++)
          pixels[(top + y) * width + left + x] = sprite[y * side + x] as number
    }
    context.putImageData(image, 0, 0)
  }
}
