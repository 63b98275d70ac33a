/** Draws a member list as a table. Lengths are at scale 1, from the top left corner of the table's card. */

import { nodeName } from '../../../locales/node-name.ts'
import { DEAD, LIVE, STALE, SUSPECT, UNKNOWN } from '../../../sim/core/belief.ts'
import type { Size } from '../../../ui/draw/geometry.ts'
import { type Pen, textWidth } from '../../../ui/draw/pen.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import type { Muted } from '../../legend/visibility.ts'
import type { MemberListRow, MemberLists, RowChanges } from '../../lists/member-lists.ts'

export interface TableFormat {
  readonly size: Size
  /** How many lines there are below the headings. */
  readonly lines: number
  readonly valueLeft: number
  readonly valueRight: number
  readonly detailRight: number
  readonly stateLeft: number
  readonly stateWidth: number
}

export const HEAD_HEIGHT = 26
const ROW_HEIGHT = 20
export const TEXT_SIZE = 14
export const SMALL_TEXT = 11
export const CORNER = 8
const PADDING = 9
const FOOT_HEIGHT = 5
const COLUMN_GAP = 8
const ARROW_WIDTH = 12
const BAR_HEIGHT = 8
const DETAIL_WIDTH = 46
const STATE_WIDTH = 58
/** A longer list shows its most relevant rows; the panel has all of them. */
const MAX_ROWS = 24

function valueWidthOf({ headings, capacity }: MemberLists): number {
  if (capacity !== null) return 52
  return headings.detail === null ? 88 : 70
}

/** The columns for a protocol's lists. `wide` leaves room for an old state beside the new one. */
export function tableFormat(lists: MemberLists, maxHeight: number, wide = false): TableFormat {
  const { headings, members, frame, table } = lists
  const fitting = Math.floor((maxHeight - HEAD_HEIGHT - FOOT_HEIGHT) / ROW_HEIGHT)
  const lines = Math.min(lists.capacity ?? members.length, members.length, MAX_ROWS, Math.max(4, fitting))
  const hasDetail = headings.detail !== null
  const [nameWidth, valueWidth, detailWidth] = table?.widths ?? [
    10 * nodeName(frame.nodes - 1).length + 5,
    valueWidthOf(lists),
    hasDetail ? COLUMN_GAP + DETAIL_WIDTH : 0,
  ]
  const valueLeft = PADDING + nameWidth
  const valueRight = valueLeft + valueWidth
  const detailRight = valueRight + detailWidth
  const stateLeft = headings.state ? detailRight + COLUMN_GAP : detailRight
  let stateWidth = headings.state ? STATE_WIDTH : 0
  if (wide) stateWidth = 2 * stateWidth + ARROW_WIDTH
  const size = {
    width: stateLeft + stateWidth + PADDING,
    height: HEAD_HEIGHT + lines * ROW_HEIGHT + FOOT_HEIGHT,
  }
  return { size, lines, valueLeft, valueRight, detailRight, stateLeft, stateWidth }
}

/**
 * The items that fit into so many lines, the most relevant ones, in their order. If some do not, a line stays
 * free.
 */
export function excerpt<Item>(
  items: readonly Item[],
  lines: number,
  relevance: (item: Item) => number,
): readonly Item[] {
  if (items.length <= lines) return items
  const ranked = items.map((item) => ({ item, rank: relevance(item) })).sort((a, b) => b.rank - a.rank)
  const kept = new Set(ranked.slice(0, lines - 1).map(({ item }) => item))
  return items.filter((item) => kept.has(item))
}

export interface TableInput {
  readonly lists: MemberLists
  readonly changes: RowChanges
  /** Null if no member's entry stands out. */
  readonly focus: number | null
  readonly muted: Muted
  /** The line for the rows that do not fit. */
  more(count: number): string
}

function rowsOf(lists: MemberLists, observer: number): readonly number[] {
  return lists.wholeList(observer)?.members ?? lists.members
}

/** The members that an observer's table shows. */
function membersShown(
  { lists, changes, focus }: TableInput,
  observer: number,
  lines: number,
): readonly number[] {
  const { nodes, beliefs } = lists.frame
  return excerpt(rowsOf(lists, observer), lines, (member) => {
    if (member === focus || member === observer) return 3
    const belief = beliefs[observer * nodes + member]
    if (belief !== LIVE) return belief === UNKNOWN ? -1 : 2
    return changes(observer, member) ? 1 : 0
  })
}

/** The middle of a line. */
export function lineY(line: number): number {
  return HEAD_HEIGHT + (line + 0.5) * ROW_HEIGHT
}

export function drawCard(pen: Pen, size: Size, isSelected = false): void {
  const edge = isSelected ? ({ ink: 'ink', line: 2 } as const) : ({ ink: 'line' } as const)
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', radius: CORNER, ...edge })
}

/** Draws the headings and rows of an observer's table. */
export function drawTable(
  pen: Pen,
  input: TableInput,
  observer: number,
  format: TableFormat,
  members = membersShown(input, observer, format.lines),
): void {
  const { lists, changes } = input
  const { state } = lists.headings
  const [value, detail] = lists.table?.headings(observer) ?? [lists.headings.value, lists.headings.detail]
  const heading = { size: SMALL_TEXT, ink: 'soft', anchor: 'end' } as const
  const y = HEAD_HEIGHT / 2 + 1
  pen.text(value, format.valueRight, y, { ...heading, maxWidth: format.valueRight - format.valueLeft })
  pen.text(detail ?? '', format.detailRight, y, { ...heading, maxWidth: DETAIL_WIDTH + 3 })
  pen.text(state, format.stateLeft, y, { ...heading, anchor: 'start', maxWidth: format.stateWidth + 4 })
  for (const [line, member] of members.entries())
    drawRow(pen, input, format, lineY(line), lists.row(observer, member), changes(observer, member))
  const hidden = rowsOf(lists, observer).length - members.length
  if (hidden > 0)
    pen.text(input.more(hidden), PADDING, lineY(members.length), { size: SMALL_TEXT, ink: 'soft' })
}

const STATE_INKS: Readonly<Record<number, Ink>> = {
  [STALE]: 'staleText',
  [SUSPECT]: 'staleText',
  [DEAD]: 'dead',
}

/** The ink of a belief's word. */
export function stateInk(belief: number): Ink {
  return STATE_INKS[belief] ?? 'soft'
}

/** The highlight of a changed row. A change of state has no room for an arrow, so it is outlined instead. */
function changeStyle(old: MemberListRow, row: MemberListRow): Parameters<Pen['rect']>[1] {
  return { fill: 'changed', radius: 4, ...(old.state === row.state ? {} : { ink: 'ink' }) }
}

function drawRow(
  pen: Pen,
  { lists, focus, muted }: TableInput,
  format: TableFormat,
  y: number,
  row: MemberListRow,
  old: MemberListRow | null,
): void {
  const { size, valueLeft, valueRight, detailRight, stateLeft, stateWidth } = format
  const isFocus = row.member === focus
  if (old)
    pen.rect(
      { x: 3, y: y - ROW_HEIGHT / 2 + 1, width: size.width - 6, height: ROW_HEIGHT - 2 },
      changeStyle(old, row),
    )
  pen.text(lists.table?.rowNames[row.member] ?? nodeName(row.member), PADDING, y, {
    size: TEXT_SIZE,
    maxWidth: valueLeft - PADDING - 1,
    ink: isFocus ? 'follow' : 'soft',
    bold: isFocus,
  })
  drawChange(pen, old?.value, row.value, { right: valueRight, width: valueRight - valueLeft, y }, 'ink')
  pen.text(row.detail, detailRight, y, { size: TEXT_SIZE - 1, anchor: 'end', maxWidth: DETAIL_WIDTH })
  if (stateWidth === 0 || muted.beliefs.has(row.belief)) return

  const bar = (top: number, height: number, fill: Ink): void => {
    const track = { x: stateLeft, y: top, width: STATE_WIDTH, height }
    pen.rect(track, { fill: 'mute', radius: 4 })
    pen.rect({ ...track, width: STATE_WIDTH * (row.left ?? 0) }, { fill, radius: 4 })
  }
  const ink = stateInk(row.belief)
  if (row.left !== null && row.belief === LIVE)
    bar(y - BAR_HEIGHT / 2, BAR_HEIGHT, isFocus ? 'follow' : 'live')
  else if (old && old.state !== row.state && stateWidth > STATE_WIDTH)
    drawChange(pen, old.state, row.state, { right: stateLeft + stateWidth, width: stateWidth, y }, ink)
  else {
    const style = { size: TEXT_SIZE - 2, ink, bold: ink !== 'soft', maxWidth: stateWidth + 5 }
    pen.text(row.state, stateLeft, row.left === null ? y : y - 2, style)
    if (row.left !== null) bar(y + 6, 3, 'suspect')
  }
}

interface Cell {
  readonly right: number
  readonly width: number
  readonly y: number
}

/** Writes "old → new" against the right edge of a cell, or the value alone if it has not changed. */
function drawChange(
  pen: Pen,
  old: string | undefined,
  value: string,
  { right, width, y }: Cell,
  ink: Ink,
): void {
  const style = { size: TEXT_SIZE, anchor: 'end', ink } as const
  if (old === undefined || old === value) {
    pen.text(value, right, y, { ...style, maxWidth: width })
    return
  }
  const share = (1.25 * value.length) / (1.25 * value.length + old.length)
  const maxWidth = (width - ARROW_WIDTH) * share
  const faint = { size: TEXT_SIZE - 2, anchor: 'end', ink: 'soft' } as const
  const arrowRight = right - Math.min(maxWidth, textWidth(value, TEXT_SIZE, true)) - 1
  // In reading order, for screen readers and for copying.
  pen.text(old, arrowRight - ARROW_WIDTH + 1, y, { ...faint, maxWidth: width - ARROW_WIDTH - maxWidth })
  pen.text('→', arrowRight, y, { ...faint, size: SMALL_TEXT })
  pen.text(value, right, y, { ...style, bold: true, maxWidth })
}
