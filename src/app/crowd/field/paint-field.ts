import { paintScene } from '../../../draw/canvas.ts'
import type { Palette } from '../../../draw/palette.ts'
import { pixelsOf } from '../pixels.ts'
import { LEAST_LOOK, lookShapes, type Places } from './field.ts'

/** What was painted last. */
interface Painted {
  readonly places: Places
  readonly palette: Palette
  readonly looks: Int8Array
  readonly picture: ImageData
  readonly pixels: Uint32Array
  /** The pixels of each look that was ever seen, counted from the least. */
  readonly stamps: (Uint32Array | undefined)[]
}

export type FieldPainter = (
  context: CanvasRenderingContext2D,
  looks: Int8Array,
  places: Places,
  palette: Palette,
) => void

/**
 * Paints thousands of nodes: each look is painted once, and its pixels are then set down wherever a node looks so. The picture
 * is kept, and whoever looks as before is left as it is.
 */
export function createFieldPainter(): FieldPainter {
  let last: Painted | null = null
  return (context, looks, places, palette) => {
    const isSame = last?.places === places && last.palette === palette && last.looks.length === looks.length
    const painted: Painted = last && isSame ? last : startPicture(context, looks.length, places, palette)
    last = painted
    for (let node = 0; node < looks.length; node++) {
      const look = looks[node] as number
      if (look === painted.looks[node]) continue
      painted.looks[node] = look
      painted.stamps[look - LEAST_LOOK] ??= pixelsOf(places.cell, (one) =>
        paintScene(one, lookShapes(look, places.cell), palette, 1),
      )
      setDown(painted, node, painted.stamps[look - LEAST_LOOK] as Uint32Array)
    }
    context.putImageData(painted.picture, places.left, places.top)
  }
}

/** Nobody looks like anything yet. */
function startPicture(
  context: CanvasRenderingContext2D,
  nodes: number,
  places: Places,
  palette: Palette,
): Painted {
  const { columns, rows, cell } = places
  const picture = context.createImageData(columns * cell, rows * cell)
  const pixels = new Uint32Array(picture.data.buffer)
  const looks = new Int8Array(nodes).fill(LEAST_LOOK - 1)
  return { places, palette, looks, picture, pixels, stamps: [] }
}

function setDown({ pixels, places: { columns, cell } }: Painted, node: number, stamp: Uint32Array): void {
  const width = columns * cell
  const row = Math.floor(node / columns)
  const first = row * cell * width + (node - row * columns) * cell
  for (let y = 0; y < cell; y++)
    for (let x = 0; x < cell; x++) pixels[first + y * width + x] = stamp[y * cell + x] as number
}
