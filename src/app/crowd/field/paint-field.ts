import { paintScene } from '../../../draw/canvas.ts'
import type { Palette } from '../../../draw/palette.ts'
import { pixelsOf } from '../pixels.ts'
import { type GridLayout, MIN_SQUARE_STYLE, squareShapes } from './field.ts'

/** The last painted state. */
interface Painted {
  readonly places: GridLayout
  readonly palette: Palette
  readonly looks: Int8Array
  readonly picture: ImageData
  readonly pixels: Uint32Array
  /** The cached pixels of each square style, indexed from the lowest. */
  readonly stamps: (Uint32Array | undefined)[]
}

export type SquarePainter = (
  context: CanvasRenderingContext2D,
  styles: Int8Array,
  places: GridLayout,
  palette: Palette,
) => void

/**
 * Creates a painter for thousands of nodes. It renders each style once and copies its pixels, and it repaints only
 * the nodes whose style changed.
 */
export function createSquarePainter(): SquarePainter {
  let last: Painted | null = null
  return (context, styles, places, palette) => {
    const isSame = last?.places === places && last.palette === palette && last.looks.length === styles.length
    const painted: Painted = last && isSame ? last : startPicture(context, styles.length, places, palette)
    last = painted
    for (let node = 0; node < styles.length; node++) {
      const style = styles[node] as number
      if (style === painted.looks[node]) continue
      painted.looks[node] = style
      painted.stamps[style - MIN_SQUARE_STYLE] ??= pixelsOf(places.cell, (one) =>
        paintScene(one, squareShapes(style, places.cell), palette, 1),
      )
      copySprite(painted, node, painted.stamps[style - MIN_SQUARE_STYLE] as Uint32Array)
    }
    context.putImageData(painted.picture, places.left, places.top)
  }
}

/** Creates a blank image in which every node needs painting. */
function startPicture(
  context: CanvasRenderingContext2D,
  nodes: number,
  places: GridLayout,
  palette: Palette,
): Painted {
  const { columns, rows, cell } = places
  const picture = context.createImageData(columns * cell, rows * cell)
  const pixels = new Uint32Array(picture.data.buffer)
  const styles = new Int8Array(nodes).fill(MIN_SQUARE_STYLE - 1)
  return { places, palette, looks: styles, picture, pixels, stamps: [] }
}

function copySprite({ pixels, places: { columns, cell } }: Painted, node: number, sprite: Uint32Array): void {
  const width = columns * cell
  const row = Math.floor(node / columns)
  const first = row * cell * width + (node - row * columns) * cell
  for (let y = 0; y < cell; y++)
    for (let x = 0; x < cell; x++) pixels[first + y * width + x] = sprite[y * cell + x] as number
}
