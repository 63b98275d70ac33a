import { clearCanvas, paintScene } from '../../../draw/canvas.ts'
import type { Palette } from '../../../draw/palette.ts'
import type { Column } from '../../../run/crowd/crowd.ts'
import { callShapes, looksOf, type Places, ringShapes } from './field.ts'
import type { Watching } from './flights.ts'
import { groupShapes, type Parts, wallShapes } from './groups.ts'
import type { FieldPainter } from './paint-field.ts'
import { firstShapes, tagShapes } from './tags.ts'

/** What the grid shows at the end of a round. */
export interface Still extends Watching {
  readonly column: Column
  /** Whether the member is frozen, which a round sample does not record. */
  readonly isFrozen: boolean
  /** Holds the previous image. */
  readonly paintField: FieldPainter
  /** The network's partitions; null if there are none. */
  readonly parts: Parts | null
  /** The first nodes to detect the member's failure. */
  readonly first: readonly number[]
  readonly places: Places
  readonly palette: Palette
  /** Device pixels per CSS pixel. */
  readonly scale: number
}

/** Paints the nodes, the partitions, and the rings around the highlighted nodes. */
export function paintStill(context: CanvasRenderingContext2D, still: Still): void {
  const { column, isFrozen, paintField, close, stamp, parts, first, places, palette, scale } = still
  clearCanvas(context)
  paintField(context, looksOf(column, stamp), places, palette)
  if (parts)
    paintScene(
      context,
      [...groupShapes(parts, places, scale), ...wallShapes(parts, places, scale)],
      palette,
      1,
    )
  if (close !== null) paintScene(context, callShapes(column, close, places, scale), palette, 1)
  const letters = { scale, textScale: palette.textScale }
  paintScene(context, firstShapes(first, places, letters), palette, 1)
  paintScene(context, ringShapes(column, isFrozen, places, scale * palette.textScale), palette, 1)
  paintScene(context, tagShapes(column.member, column.up[column.member] === 0, places, letters), palette, 1)
}
