import { clearCanvas, paintScene } from '../../../draw/canvas.ts'
import type { Palette } from '../../../draw/palette.ts'
import type { Column } from '../../../run/crowd/crowd.ts'
import { callShapes, looksOf, type Places, ringShapes } from './field.ts'
import type { Watching } from './flights.ts'
import { groupShapes, type Parts, wallShapes } from './groups.ts'
import type { FieldPainter } from './paint-field.ts'
import { firstShapes, tagShapes } from './tags.ts'

/** What the field shows at the end of a round. */
export interface Still extends Watching {
  readonly column: Column
  /** Whether the member is frozen, which no column says. */
  readonly isFrozen: boolean
  /** It keeps what it painted last. */
  readonly paintField: FieldPainter
  /** The parts of the network; null while that is whole. */
  readonly parts: Parts | null
  /** Who noticed first that the member ended. */
  readonly first: readonly number[]
  readonly places: Places
  readonly palette: Palette
  /** Device pixels for each of the page's. */
  readonly scale: number
}

/** Paints the nodes, the parts of the network, and the rings around whom one looks at. */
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
