/** The matrix as data, and its two renderings: pixels for the canvas, and shapes for an export. */
import { UNKNOWN } from '../../sim/core/members/belief.ts'
import { paintScene } from '../../ui/draw/canvas.ts'
import type { Box } from '../../ui/draw/geometry.ts'
import type { Palette } from '../../ui/draw/palette.ts'
import { filledRect, type Label, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { clearedContext, type Surface } from '../canvas/use-surface.ts'
import { beliefOfStyle, inkOfStyle, isInked, isTinyCell, opacityOfStyle, styleShapes } from './cell-style.ts'
import { boxOf, cellsIn, type Grid, type MatrixLayout } from './geometry.ts'

export interface Cells {
  readonly grid: Grid
  /** A block whose pairs differ has a style for each of them, and gives each an equal share of its area. */
  styleAt(row: number, column: number): number | readonly number[]
}

export interface MatrixPicture extends Pick<MatrixLayout, 'grid' | 'lens' | 'extent'> {
  readonly cells: readonly Cells[]
  /** Everything but the heat map: entries, margins, outlines and the lens. */
  readonly marks: Scene
  /** Column names that are too long to lie flat. They run upwards from their place. */
  readonly uprightNames: readonly Label[]
}

export function paintMatrix(canvas: HTMLCanvasElement, picture: MatrixPicture, surface: Surface): void {
  const { palette, scale } = surface
  const context = clearedContext(canvas, surface)
  for (const cells of picture.cells) paintCells(context, cells, surface)
  paintScene(context, picture.marks, palette, scale)
  for (const { x, y, text, size, weight, ink } of picture.uprightNames) {
    context.setTransform(0, -scale, scale, 0, x * scale, y * scale)
    context.font = `${weight} ${size}px ${palette.font}`
    context.fillStyle = palette[ink]
    context.textAlign = 'start'
    context.fillText(text, 0, 0, y)
  }
}

/** Stepping by the golden ratio scatters a block's beliefs evenly over its pixels. */
const GOLDEN = 0.618034

function styleAtShare(styles: readonly number[], share: number): number {
  return styles[Math.floor(share * styles.length)] as number
}

/** Copies the cells' pixels from a sprite for each style, because there can be 65,536 cells. */
function paintCells(context: CanvasRenderingContext2D, { grid, styleAt }: Cells, surface: Surface): void {
  const { first, rows, columns } = grid
  if (rows * columns === 0) return
  const size = Math.round(grid.cell.width * surface.scale)
  const sprites: Uint32Array[] = []
  const spriteOf = (style: number): Uint32Array => (sprites[style] ??= cachedSprite(style, size, surface))
  const width = columns * size
  const image = context.createImageData(width, rows * size)
  const pixels = new Uint32Array(image.data.buffer)
  for (let row = 0; row < rows; row++)
    for (let column = 0; column < columns; column++) {
      const style = styleAt(first.row + row, first.column + column)
      const sprite =
        typeof style === 'number'
          ? spriteOf(style)
          : new Uint32Array(size * size).map(
              (_, dot) => spriteOf(styleAtShare(style, (dot * GOLDEN) % 1))[dot] ?? 0,
            )
      const corner = (row * width + column) * size
      for (let y = 0; y < size; y++)
        for (let x = 0; x < size; x++) pixels[corner + y * width + x] = sprite[y * size + x] as number
    }
  context.putImageData(image, Math.round(grid.x * surface.scale), Math.round(grid.y * surface.scale))
}

const spriteCaches = new WeakMap<Surface, Map<string, Uint32Array>>()

function cachedSprite(style: number, size: number, surface: Surface): Uint32Array {
  const { palette, scale } = surface
  const cache = spriteCaches.get(surface) ?? new Map<string, Uint32Array>()
  const key = `${style} ${size}`
  const sprite =
    cache.get(key) ??
    pixelsOf(size, (context) => {
      if (isTinyCell(size / scale)) paintPattern(context, style, size, palette)
      else paintScene(context, styleShapes(style, 0, 0, size / scale), palette, scale)
    })
  spriteCaches.set(surface, cache.set(key, sprite))
  return sprite
}

/**
 * Renders a small square to 32-bit pixels. Copying pixels thousands of times is faster than painting each
 * copy.
 */
function pixelsOf(side: number, paint: (context: CanvasRenderingContext2D) => void): Uint32Array {
  const canvas = document.createElement('canvas')
  canvas.width = side
  canvas.height = side
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context) return new Uint32Array(side * side)
  paint(context)
  return new Uint32Array(context.getImageData(0, 0, side, side).data.buffer)
}

function paintPattern(
  context: CanvasRenderingContext2D,
  style: number,
  size: number,
  palette: Palette,
): void {
  const belief = beliefOfStyle(style)
  if (belief === null) return
  context.fillStyle = palette[inkOfStyle(style)]
  context.globalAlpha = opacityOfStyle(style)
  for (let y = 0; y < size; y++)
    for (let x = 0; x < size; x++) if (isInked(belief, x, y, size)) context.fillRect(x, y, 1, 1)
}

/** With more cells than this, an export has a plain rectangle for each run of equal ones. */
const MAX_DRAWN_CELLS = 10_000

export function matrixScene({ cells, marks }: MatrixPicture): Scene {
  const shapes = cells.flatMap((each) =>
    each.grid.rows * each.grid.columns > MAX_DRAWN_CELLS ? runShapes(each) : cellShapes(each),
  )
  return [...shapes, ...marks]
}

/** Draws each cell in its own shapes, and a block whose pairs differ as four quarters. */
function cellShapes({ grid, styleAt }: Cells): Scene {
  return cellsIn(grid).flatMap((position) => {
    const style = styleAt(position.row, position.column)
    const { x, y } = boxOf(grid, position)
    if (typeof style === 'number') return styleShapes(style, x, y, grid.cell.width)
    const half = grid.cell.width / 2
    return [
      ...styleShapes(styleAtShare(style, 1 / 8), x, y, half),
      ...styleShapes(styleAtShare(style, 3 / 8), x + half, y, half),
      ...styleShapes(styleAtShare(style, 5 / 8), x, y + half, half),
      ...styleShapes(styleAtShare(style, 7 / 8), x + half, y + half, half),
    ]
  })
}

function runShapes({ grid, styleAt }: Cells): Scene {
  const shapes: Shape[] = []
  for (let row = 0; row < grid.rows; row++)
    for (let column = 0, end = 1; column < grid.columns; column = end++) {
      const style = styleAt(row, column)
      while (end < grid.columns && styleAt(row, end) === style) end++
      shapes.push(...plainShapes(style, boxOf(grid, { row, column }, 1, end - column)))
    }
  return shapes
}

function plainShapes(styles: number | readonly number[], box: Box): Scene {
  const style = typeof styles === 'number' ? styles : styleAtShare(styles, 0.5)
  const belief = beliefOfStyle(style)
  return belief === null || belief === UNKNOWN
    ? []
    : [filledRect(box, inkOfStyle(style), opacityOfStyle(style))]
}
