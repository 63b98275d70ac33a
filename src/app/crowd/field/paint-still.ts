import { clearCanvas, paintScene } from '../../../draw/canvas.ts'
import type { Palette } from '../../../draw/palette.ts'
import type { RoundSample } from '../../../run/crowd/crowd.ts'
import { contactShapes, focusRingShapes, type GridLayout, squareStylesOf } from './field.ts'
import type { MessageFilter } from './flights.ts'
import { groupShapes, type PartitionGroups, wallShapes } from './groups.ts'
import type { SquarePainter } from './paint-field.ts'
import { firstDetectorShapes, tagShapes } from './tags.ts'

/** What the grid shows at the end of a round. */
export interface GridState extends MessageFilter {
  readonly column: RoundSample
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
  const { column, isFrozen, paintField, close, stamp, parts, first, places, palette, scale } = still
  clearCanvas(context)
  paintField(context, squareStylesOf(column, stamp), places, palette)
  if (parts)
    paintScene(
      context,
      [...groupShapes(parts, places, scale), ...wallShapes(parts, places, scale)],
      palette,
      1,
    )
  if (close !== null) paintScene(context, contactShapes(column, close, places, scale), palette, 1)
  const letters = { scale, textScale: palette.textScale }
  paintScene(context, firstDetectorShapes(first, places, letters), palette, 1)
  paintScene(context, focusRingShapes(column, isFrozen, places, scale * palette.textScale), palette, 1)
  paintScene(context, tagShapes(column.member, column.up[column.member] === 0, places, letters), palette, 1)
}
