/**
 * Draws a message as a card: a small copy of the list that it carries, with the entries that are new to its
 * receiver marked.
 */

import { nodeName } from '../../../locales/node-name.ts'
import type { Point, Size } from '../../../ui/draw/geometry.ts'
import { type Pen, textWidth } from '../../../ui/draw/pen.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import type { MessageRow } from '../../lists/member-lists.ts'
import { excerpt } from './table.ts'

/** Lengths are at scale 1, from the card's top left corner. */
export interface MessageCard {
  readonly size: Size
  draw(pen: Pen): void
}

const PADDING = 6
const LINE_HEIGHT = 15
const TEXT_SIZE = 12
const MARK_WIDTH = 12
const UP: Point = { x: 0, y: -1 }

/** A heading, and a line for each entry. */
export function messageCard(
  heading: string,
  rows: readonly MessageRow[],
  maxLines: number,
  more: (count: number) => string,
  edge: Ink,
): MessageCard {
  const shown = excerpt(rows, maxLines, ({ isNew }) => (isNew ? 1 : 0))
  const rest = rows.length > shown.length ? more(rows.length - shown.length) : ''
  const widest = (texts: readonly string[]): number =>
    Math.max(0, ...texts.map((text) => textWidth(text, TEXT_SIZE, true)))
  const rowWidth =
    widest(shown.map(({ member, name }) => name ?? nodeName(member))) +
    5 +
    widest(shown.map(({ text }) => text)) +
    MARK_WIDTH
  const inner = Math.max(
    textWidth(heading, TEXT_SIZE - 1),
    textWidth(rest, TEXT_SIZE - 1),
    shown.length > 0 ? rowWidth : 0,
  )
  const lines = 1 + shown.length + (rest ? 1 : 0)
  const size = { width: inner + 2 * PADDING, height: lines * LINE_HEIGHT + PADDING }
  const yOf = (line: number): number => PADDING / 2 + (line + 0.5) * LINE_HEIGHT
  return {
    size,
    draw(pen) {
      pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', ink: edge, radius: 6 })
      pen.text(heading, PADDING, yOf(0), { size: TEXT_SIZE - 1, ink: 'soft' })
      for (const [i, row] of shown.entries()) drawMessageRow(pen, row, size.width, yOf(i + 1), TEXT_SIZE)
      pen.text(rest, PADDING, yOf(lines - 1), { size: TEXT_SIZE - 1, ink: 'soft' })
    },
  }
}

/** One entry across a card. A new one is bold and has a triangle. */
export function drawMessageRow(
  pen: Pen,
  { member, name = nodeName(member), text, isNew }: MessageRow,
  width: number,
  y: number,
  size: number,
): void {
  const style = { size, ink: isNew ? 'ink' : 'soft', bold: isNew } as const
  pen.text(name, PADDING, y, style)
  pen.text(text, width - PADDING - MARK_WIDTH, y, { ...style, anchor: 'end' })
  if (isNew) pen.triangle({ x: width - PADDING - 4, y }, UP, 7, 'ink')
}
