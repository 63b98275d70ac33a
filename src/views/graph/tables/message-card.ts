/** Draws a message as a card with the entries that it carries. A dark heading distinguishes it from a table. */

import { nodeName } from '../../../locales/node-name.ts'
import type { MessageRow } from '../../../model/lists/member-lists.ts'
import type { Point, Size } from '../../../ui/draw/geometry.ts'
import { type Pen, textWidth } from '../../../ui/draw/pen.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import { lineY, type Metrics } from './table.ts'

/**
 * The outcome of a message's entry. In flight it is `new` if it is newer than the receiver's entry, and
 * otherwise `plain`. On arrival it is `taken` if the receiver accepts it, or `refused` if it is not newer.
 */
export type RowOutcome = 'plain' | 'new' | 'taken' | 'refused'

/** A card that has been laid out. Lengths are in pixels at scale 1, measured from its top left corner. */
export interface MessageCard {
  readonly size: Size
  /** How far a second line of the heading moves the rows down. */
  readonly rowOffset: number
  /** The x coordinate of the values' right edge. */
  readonly valueRight: number
  draw(pen: Pen, outcomeOf?: (row: MessageRow) => RowOutcome): void
}

interface CardContent {
  readonly heading: string
  /** The entry on each line of the card. Null leaves that line empty. */
  readonly lines: readonly (MessageRow | null)[]
  /** A note below the lines; empty for none. */
  readonly note: string
  readonly ink: Ink
  /**
   * Omits the rows' names, because the table beside the card has them. A heading such as UpdateMemberList is
   * then split into two lines.
   */
  readonly omitsNames?: boolean
}

const SMALL: Metrics = { headHeight: 18, rowHeight: 15, textSize: 12 }
const HEADING_LINE = 12
const PADDING = 6
const MARK_WIDTH = 11
const CARD_CORNER = 6
const UP: Point = { x: 0, y: -1 }
const DOWN: Point = { x: 0, y: 1 }
const RIGHT: Point = { x: 1, y: 0 }

/** Lays out a card. Pass a table's metrics to align the card's lines with that table's rows. */
export function messageCard(
  { heading, lines, note, ink, omitsNames }: CardContent,
  metrics = SMALL,
): MessageCard {
  const { rowHeight, textSize } = metrics
  const headings = omitsNames ? heading.replace(/(?<=^[A-Z][a-z]+)(?=[A-Z])/, '\n').split('\n') : [heading]
  const rowOffset = (headings.length - 1) * HEADING_LINE
  const headHeight = metrics.headHeight + rowOffset
  const rowY = (line: number): number => lineY(metrics, line) + rowOffset
  const rows = lines.filter((row) => row !== null)
  const widest = (texts: readonly string[], isBold: boolean): number =>
    Math.max(0, ...texts.map((text) => textWidth(text, textSize, isBold)))
  const nameOf = ({ member, name }: MessageRow): string => (omitsNames ? '' : (name ?? nodeName(member)))
  const rowWidth =
    widest(rows.map(nameOf), false) +
    5 +
    widest(
      rows.map(({ text }) => text),
      true,
    ) +
    MARK_WIDTH
  const small = SMALL.textSize - 1
  const inner = Math.max(
    ...headings.map((line) => textWidth(line, small, true)),
    textWidth(note, small),
    rowWidth,
  )
  const size = {
    width: inner + 2 * PADDING,
    height: headHeight + (lines.length + (note ? 1 : 0)) * rowHeight + 4,
  }
  const valueRight = size.width - PADDING - MARK_WIDTH

  const drawRow = (pen: Pen, row: MessageRow, y: number, outcome: RowOutcome): void => {
    const style = { size: textSize, ink: outcome === 'refused' ? 'removed' : 'ink' } as const
    pen.text(nameOf(row), PADDING, y, { ...style, ink: outcome === 'refused' ? 'removed' : 'soft' })
    pen.text(row.text, valueRight, y, {
      ...style,
      anchor: 'end',
      bold: outcome === 'new' || outcome === 'taken',
    })
    const mark = { x: size.width - PADDING - 3, y }
    if (outcome === 'refused') pen.strokes([PADDING - 1, y, valueRight + 2, y], 'soft', 1.25)
    else if (outcome === 'new') pen.triangle(mark, row.isLowerNewer ? DOWN : UP, 7, 'ink')
    else if (outcome === 'taken' && row.isAdded)
      pen.strokes([mark.x - 4, y, mark.x + 4, y, mark.x, y - 4, mark.x, y + 4], 'ink', 2)
    else if (outcome === 'taken') pen.triangle(mark, RIGHT, 8, 'ink')
  }
  return {
    size,
    rowOffset,
    valueRight,
    draw(pen, outcomeOf = ({ isNew }) => (isNew ? 'new' : 'plain')) {
      drawEnvelope(pen, size, headings, Math.min(metrics.headHeight - 1, 21) + rowOffset, ink)
      for (const [line, row] of lines.entries()) if (row) drawRow(pen, row, rowY(line), outcomeOf(row))
      pen.text(note, PADDING, rowY(lines.length), { size: small, ink: 'soft' })
    },
  }
}

/** Draws a card's outline and heading. */
function drawEnvelope(pen: Pen, size: Size, headings: readonly string[], headHeight: number, ink: Ink): void {
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', ink, line: 1.25, radius: CARD_CORNER })
  pen.rect({ x: 0, y: 0, width: size.width, height: headHeight }, { fill: ink, radius: CARD_CORNER })
  pen.rect({ x: 0, y: headHeight / 2, width: size.width, height: headHeight / 2 }, { fill: ink })
  const style = { size: SMALL.textSize - 1, ink: 'paper', bold: true, anchor: 'middle' } as const
  const firstY = (headHeight - (headings.length - 1) * HEADING_LINE) / 2
  for (const [line, text] of headings.entries())
    pen.text(text, size.width / 2, firstY + line * HEADING_LINE, { ...style, maxWidth: size.width - PADDING })
}
