/**
 * Paints a large cluster's grid at the end of a round: the squares, the partitions and the highlighted nodes.
 */

import type { RoundSample } from '../../../../session/crowd/crowd.ts'
import { clearCanvas, paintScene } from '../../../../ui/draw/canvas.ts'
import type { Palette } from '../../../../ui/draw/palette.ts'
import { pixelsOf } from '../pixels.ts'
import {
  contactShapes,
  focusRingShapes,
  type GridLayout,
  MIN_SQUARE_STYLE,
  squareShapes,
  squareStylesOf,
} from './grid.ts'
import type { MessageFilter } from './messages.ts'
import { firstDetectorShapes, tagShapes } from './name-tags.ts'
import { groupShapes, type PartitionGroups, wallShapes } from './partitions.ts'

/** What the grid shows at the end of a round. */
export interface GridState extends MessageFilter {
  readonly sample: RoundSample
  /** Whether the member is frozen, which a round sample does not record. */
  readonly isFrozen: boolean
  /** Holds the previous image. */
  readonly paintField: SquarePainter
  /** The network's partitions; null if there are none. */
  readonly parts: PartitionGroups | null
  /** The first nodes to detect the member's failure. */
  readonly first: readonly number[]
  readonly places: GridLayout
  readonly palette: Palette
  /** Device pixels per CSS pixel. */
  readonly scale: number
}

/** Paints the nodes, the partitions, and the rings around the highlighted nodes. */
export function paintGrid(context: CanvasRenderingContext2D, still: GridState): void {
  const { sample, isFrozen, paintField, close, stamp, parts, first, places, palette, scale } = still
  clearCanvas(context)
  paintField(context, squareStylesOf(sample, stamp), places, palette)
  if (parts)
    paintScene(
      context,
      [...groupShapes(parts, places, scale), ...wallShapes(parts, places, scale)],
      palette,
      1,
    )
  if (close !== null) paintScene(context, contactShapes(sample, close, places, scale), palette, 1)
  const letters = { scale, textScale: palette.textScale }
  paintScene(context, firstDetectorShapes(first, places, letters), palette, 1)
  paintScene(context, focusRingShapes(sample, isFrozen, places, scale * palette.textScale), palette, 1)
  paintScene(context, tagShapes(sample.member, sample.up[sample.member] === 0, places, letters), palette, 1)
}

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

type SquarePainter = (
  context: CanvasRenderingContext2D,
  styles: Int8Array,
  places: GridLayout,
  palette: Palette,
) => void

/**
 * Creates a painter for thousands of nodes. It renders each style once and copies its pixels, and it repaints
 * only the nodes whose style changed.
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
