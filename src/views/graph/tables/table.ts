/**
 * Draws a member list as a table. Lengths are in pixels at scale 1, from the top left corner of the table's
 * card.
 */

import type { Messages } from '../../../locales/index.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { BELIEF_LOOKS } from '../../../model/belief-look.ts'
import type { MemberListRow, MemberLists, RowChanges } from '../../../model/lists/member-lists.ts'
import type { Muted } from '../../../model/muted.ts'
import { isSuspectedOrFailed, LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { type Box, clamp, type Size } from '../../../ui/draw/geometry.ts'
import { MIN_TEXT_PX, type Pen } from '../../../ui/draw/pen.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import { type BeliefLabel, drawBeliefLabel, labelWidthOf } from '../../beliefs/label.ts'
import { OVERDUE } from '../layout/links.ts'
import { VEIL_OPACITY } from '../transitions.ts'
import { entryLabel } from './entry-label.ts'

/** The dimensions that a table shares with a card beside it, so that their rows align. */
export interface Metrics {
  readonly headHeight: number
  readonly rowHeight: number
  readonly textSize: number
}

export interface TableFormat extends Metrics {
  readonly size: Size
  /** A compact table uses small text, and omits the old values of changed rows. */
  readonly isCompact: boolean
  readonly hasDetail: boolean
  /**
   * Makes a compact table show old values during a merge. Without a detail column, the change covers the
   * state column.
   */
  readonly isMerging?: true
  /** How many lines there are below the headings. */
  readonly lines: number
  readonly padding: number
  readonly valueLeft: number
  readonly valueRight: number
  readonly detailRight: number
  readonly stateLeft: number
  readonly stateWidth: number
}

const FULL = { headHeight: 26, rowHeight: 20, textSize: 14, padding: 9, gap: 8, stateWidth: 58 }
const COMPACT = { headHeight: 15, rowHeight: 14, textSize: 12, padding: 5, gap: 4, stateWidth: 38 }
const COMPACT_VALUE_WIDTH = 33
const SMALL_TEXT = 11
const CORNER = 8
const FOOT_HEIGHT = 5
const ARROW_WIDTH = 13
const BAR_HEIGHT = 8
const DETAIL_WIDTH = 46
/** The margin between the card's right edge and a state or its label. */
const STATE_MARGIN = 4
const LABEL_GAP = 4
/**
 * The most rows in a table. A longer list shows only its most relevant rows here, and all of them in the side
 * panel.
 */
const MAX_ROWS = 24

function detailWidthOf(isCompact: boolean): number {
  return isCompact ? COMPACT_VALUE_WIDTH : DETAIL_WIDTH
}

function valueWidthOf({ headings, capacity }: MemberLists): number {
  if (capacity !== null) return 52
  return headings.detail === null ? 88 : 70
}

/**
 * Returns how many lines of a full-size table fit in `maxHeight` pixels. It allows at least four, even if
 * they do not.
 */
export function fittingLines({ capacity, members }: MemberLists, maxHeight: number): number {
  const fitting = Math.floor((maxHeight - FULL.headHeight - FOOT_HEIGHT) / FULL.rowHeight)
  return Math.min(capacity ?? members.length, members.length, MAX_ROWS, Math.max(4, fitting))
}

/** Computes the size and the column positions of a table with this many lines. */
export function tableFormat(
  lists: MemberLists,
  lines: number,
  isCompact = false,
  hasDetail = !isCompact,
): TableFormat {
  const { headings, frame, table } = lists
  const { gap, stateWidth: wanted, ...metrics } = isCompact ? COMPACT : FULL
  const [nameWidth, valueWidth, detailWidth] = table?.widths ?? [
    0.72 * metrics.textSize * nodeName(frame.nodes - 1).length + 5,
    isCompact ? COMPACT_VALUE_WIDTH : valueWidthOf(lists),
    headings.detail === null || !hasDetail ? 0 : gap + DETAIL_WIDTH,
  ]
  const valueLeft = metrics.padding + nameWidth
  const valueRight = valueLeft + valueWidth
  const detailRight = valueRight + detailWidth
  const stateLeft = headings.state ? detailRight + gap : detailRight
  const stateWidth = headings.state ? wanted : 0
  const size = {
    width: stateLeft + stateWidth + metrics.padding,
    height: metrics.headHeight + lines * metrics.rowHeight + FOOT_HEIGHT,
  }
  return {
    ...metrics,
    size,
    isCompact,
    hasDetail,
    lines,
    valueLeft,
    valueRight,
    detailRight,
    stateLeft,
    stateWidth,
  }
}

/** Returns the format during a merge. In a compact table, "old → new" reaches into the detail column, below its heading. */
export function mergingFormat(format: TableFormat): TableFormat {
  const extra = format.isCompact && format.detailRight > format.valueRight ? ARROW_WIDTH : 0
  return { ...format, isMerging: true, valueRight: format.valueRight + extra }
}

/**
 * Returns the most relevant items that fit into `lines`, in their original order. If any are left out, one line is
 * kept free for saying how many.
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
  /** The member whose row is emphasised; null for none. */
  readonly focus: number | null
  /** Whether the states are beliefs about failures. For a rumour they are phases of its spread. */
  readonly showsFailureBeliefs: boolean
  readonly muted: Muted
  readonly t: Messages
  /** A word or two for the unused end of the heading row, such as "at n3". */
  readonly note?: string
  /** Whether a row holds the update that is being followed. */
  marks?(observer: number, member: number): boolean
  /** If set, the rows of all other members are faded. */
  readonly readable?: readonly number[]
  /** Returns a line to write in place of the column headings, such as when the followed update arrived. */
  title?(observer: number): Title | null
}

export type Title = { readonly text: string; readonly ink: Ink; readonly bold: boolean }

function rowsOf(lists: MemberLists, observer: number): readonly number[] {
  return lists.wholeList(observer)?.members ?? lists.members
}

/** Returns the members that an observer's table shows. */
function membersShown(
  { lists, changes, focus }: TableInput,
  observer: number,
  { lines }: TableFormat,
): readonly number[] {
  return excerpt(rowsOf(lists, observer), lines, (member) => {
    if (member === focus || member === observer) return 3
    const belief = lists.belief(observer, member)
    if (belief !== LIVE) return belief === UNKNOWN ? -1 : 2
    return changes(observer, member) ? 1 : 0
  })
}

/** Returns the y coordinate of a line's centre. */
export function lineY({ headHeight, rowHeight }: Metrics, line: number): number {
  return headHeight + (line + 0.5) * rowHeight
}

export function drawCard(pen: Pen, size: Size, isSelected = false): void {
  const edge = isSelected ? ({ ink: 'ink', line: 2 } as const) : ({ ink: 'line' } as const)
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', radius: CORNER, ...edge })
}

const NOTE_WIDTH = 38
/** The gap between a name and the column of values. */
const NAME_GAP = 9

/** Draws the headings and rows of an observer's table. */
export function drawTable(
  pen: Pen,
  input: TableInput,
  observer: number,
  format: TableFormat,
  members = membersShown(input, observer, format),
): void {
  const { lists, changes } = input
  const { state } = lists.headings
  const [value, detail] = lists.table?.headings(observer) ?? [lists.headings.value, lists.headings.detail]
  const heading = { size: SMALL_TEXT, ink: 'soft', anchor: 'end' } as const
  const { padding, valueRight, isCompact } = format
  const y = format.headHeight / 2 + 1
  const title = input.title?.(observer)
  if (title) {
    const { text, ...style } = title
    pen.text(text, padding, y, { ...style, size: format.textSize, maxWidth: format.size.width - 2 * padding })
  } else if (isCompact) {
    const rowEnd = format.size.width - padding - (input.note ? NOTE_WIDTH : 0)
    const hasDetail = format.detailRight > valueRight
    const end = hasDetail ? format.detailRight - DETAIL_WIDTH - LABEL_GAP : rowEnd
    const width = pen.measure(value, MIN_TEXT_PX)
    // Align the heading with its values. A wider heading extends to the right if no other is there, so that it is
    // not above the names.
    const start = Math.max(
      padding,
      Math.min(end - width, Math.max(valueRight - width, format.valueLeft - NAME_GAP)),
    )
    const used = pen.text(value, start, y, {
      ...heading,
      size: MIN_TEXT_PX,
      anchor: 'start',
      maxWidth: end - start,
    })
    if (hasDetail) pen.text(detail ?? '', format.detailRight, y, { ...heading, size: MIN_TEXT_PX })
    // Only a column of bars gets a heading, shortened if necessary. A column of words needs none.
    const freeWidth = rowEnd + padding / 2 - (hasDetail ? format.detailRight : start + used) - LABEL_GAP
    const barHeading = [state, input.t.lists.timer].find(
      (text) => pen.measure(text, MIN_TEXT_PX) <= freeWidth,
    )
    if (lists.drains && barHeading && !input.note)
      pen.text(barHeading, format.size.width - padding / 2, y, { ...heading, size: MIN_TEXT_PX })
  } else {
    const maxWidth = valueRight - format.valueLeft
    // Shift a long heading to the right, so that it does not overlap the note.
    const noteRight = input.note ? padding + pen.measure(input.note, SMALL_TEXT) + LABEL_GAP : 0
    const right = Math.max(valueRight, noteRight + Math.min(maxWidth, pen.measure(value, SMALL_TEXT)))
    pen.text(value, lists.table ? valueRight : right, y, { ...heading, maxWidth })
    pen.text(detail ?? '', format.detailRight, y, { ...heading, maxWidth: DETAIL_WIDTH + 3 })
    pen.text(state, format.stateLeft, y, { ...heading, anchor: 'start', maxWidth: format.stateWidth + 4 })
  }
  if (input.note && !title) {
    const [x, anchor] = isCompact
      ? [format.size.width - padding, 'end' as const]
      : [padding, 'start' as const]
    pen.text(input.note, x, y, { ...heading, ink: 'ink', anchor, maxWidth: NOTE_WIDTH })
  }
  for (const [line, member] of members.entries()) {
    const row = lists.row(observer, member)
    const y = lineY(format, line)
    if (input.showsFailureBeliefs && isSuspectedOrFailed(row.belief) && !input.muted.beliefs.has(row.belief))
      drawLabelledRow(pen, input, format, y, row, entryLabel(input, observer, row))
    else {
      const old = changes(observer, member)
      if (old) pen.rect(rowBox(format, y), changeStyle(old, row))
      const coversState = drawCells(pen, input, format, y, row, old)
      if (!coversState) drawState(pen, input, format, y, observer, row)
    }
    if (input.marks?.(observer, member))
      pen.rect(rowBox(format, y), { fill: 'follow', opacity: 0.14, ink: 'follow', line: 1.5, radius: 4 })
    if (input.readable?.includes(member) === false)
      pen.rect(fadeBox(format, y), { fill: 'panel', opacity: VEIL_OPACITY })
  }
  const hidden = rowsOf(lists, observer).length - members.length
  if (hidden > 0)
    pen.text(input.t.lists.more(hidden), padding, lineY(format, members.length), {
      size: SMALL_TEXT,
      ink: 'soft',
    })
}

/**
 * Returns the highlight for a changed row. A changed state is also outlined, because its column is too narrow
 * for "old → new".
 */
function changeStyle(old: MemberListRow, row: MemberListRow): Parameters<Pen['rect']>[1] {
  return { fill: 'changed', radius: 4, ...(old.state === row.state ? {} : { ink: 'ink' }) }
}

function rowBox({ size, rowHeight }: TableFormat, y: number): Box {
  return { x: 3, y: y - rowHeight / 2 + 1, width: size.width - 6, height: rowHeight - 2 }
}

/** Returns the whole of a row inside the card's outline. */
function fadeBox({ size, rowHeight }: TableFormat, y: number): Box {
  return { x: 2, y: y - rowHeight / 2, width: size.width - 4, height: rowHeight }
}

/** Returns the box of a row's label, from `left` to the card's edge. */
function labelBox({ size, rowHeight }: TableFormat, left: number, y: number): Box {
  const height = rowHeight - Math.round(rowHeight / 10)
  return { x: left, y: y - height / 2, width: size.width - STATE_MARGIN - left, height }
}

/**
 * Draws a row with a suspicion or a verdict, which is never highlighted as a change. If the label is too wide
 * for its column, the cells shift left, into the space that a changed row uses for its old value. A compact
 * table has no such space, so there the label of a wrong belief replaces the value.
 */
function drawLabelledRow(
  pen: Pen,
  input: TableInput,
  format: TableFormat,
  y: number,
  row: MemberListRow,
  label: BeliefLabel,
): void {
  const { textSize, valueLeft, valueRight, detailRight, stateLeft } = format
  const overflow = labelWidthOf(pen, label, stateSize(format)) - labelBox(format, stateLeft, y).width
  const slack = Math.max(0, valueRight - valueLeft - pen.measure(row.value, textSize))
  if (format.isCompact && label.wrongTexts) {
    drawName(pen, input, format, y, row)
    drawBeliefLabel(pen, labelBox(format, valueLeft - LABEL_GAP, y), label, SMALL_TEXT - 0.5)
    return
  }
  const shift = clamp(overflow, 0, slack)
  const shifted = { ...format, valueRight: valueRight - shift, detailRight: detailRight - shift }
  drawCells(pen, input, shifted, y, row, null)
  drawBeliefLabel(pen, labelBox(format, stateLeft - shift, y), label, stateSize(format))
}

function stateSize({ textSize }: Metrics): number {
  return Math.max(SMALL_TEXT, textSize - 2)
}

function drawName(
  pen: Pen,
  { lists, focus }: TableInput,
  { textSize, padding, valueLeft }: TableFormat,
  y: number,
  { member }: MemberListRow,
): void {
  pen.text(lists.table?.rowNames[member] ?? nodeName(member), padding, y, {
    size: textSize,
    maxWidth: valueLeft - padding - 1,
    ink: member === focus ? 'ink' : 'soft',
    bold: member === focus,
  })
}

/** Draws a row's name, value and detail. Returns whether a changed value also covers the state column. */
function drawCells(
  pen: Pen,
  input: TableInput,
  format: TableFormat,
  y: number,
  row: MemberListRow,
  old: MemberListRow | null,
): boolean {
  const { textSize, valueLeft, valueRight, stateLeft, stateWidth, isCompact, hasDetail, isMerging } = format
  drawName(pen, input, format, y, row)
  const cell = { right: valueRight, width: valueRight - valueLeft, y }
  const hasNewValue = old !== null && old.value !== row.value
  if (hasNewValue && !hasDetail && isMerging && (input.lists.drains || old.state === row.state)) {
    const right = stateLeft + stateWidth
    drawChange(pen, old.value, row.value, { right, width: right - valueLeft, y }, textSize)
    return true
  }
  if (hasNewValue && (!isCompact || (hasDetail && isMerging)))
    drawChange(pen, old.value, row.value, cell, textSize)
  else pen.text(row.value, valueRight, y, { size: textSize, anchor: 'end', maxWidth: cell.width })
  if (hasDetail)
    pen.text(row.detail, format.detailRight, y, {
      size: textSize - 1,
      anchor: 'end',
      maxWidth: detailWidthOf(isCompact),
    })
  return false
}

/** Draws the state of a row that is neither a suspicion nor a verdict: its timer, or else the state's name. */
function drawState(
  pen: Pen,
  input: TableInput,
  format: TableFormat,
  y: number,
  observer: number,
  row: MemberListRow,
): void {
  const { lists, muted } = input
  const { stateLeft, stateWidth } = format
  // An unlisted member's value is a dash, so it needs no state.
  const isUnlisted = lists.capacity === null && row.belief === UNKNOWN
  if (stateWidth === 0 || isUnlisted || muted.beliefs.has(row.belief)) return

  const box = labelBox(format, stateLeft, y)
  if (row.left === null)
    pen.text(row.state, stateLeft, y, { size: stateSize(format), ink: 'soft', maxWidth: box.width })
  else if (lists.drains && row.left > 0) {
    const track = { x: stateLeft, y: y - BAR_HEIGHT / 2, width: stateWidth, height: BAR_HEIGHT }
    drawTimeLeft(pen, track, row)
  } else {
    // The column heading does not explain this bar, so label it with the seconds left.
    const label = entryLabel(input, observer, row, lists.summary(observer, row, false).timer)
    drawBeliefLabel(pen, box, label, SMALL_TEXT)
  }
}

/** Draws the bar of an entry's timer. It turns amber when the entry is overdue. */
export function drawTimeLeft(pen: Pen, track: Box, row: Pick<MemberListRow, 'belief' | 'left'>): void {
  const share = row.left ?? 0
  pen.rect(track, { fill: 'mute', radius: 4 })
  pen.rect({ ...track, width: track.width * share }, { fill: timeLeftInk(row), radius: 4 })
}

export function timeLeftInk({ belief, left }: Pick<MemberListRow, 'belief' | 'left'>): Ink {
  return BELIEF_LOOKS[belief === LIVE && (left ?? 0) >= OVERDUE ? 'alive' : 'suspicion'].fill
}

interface Cell {
  readonly right: number
  readonly width: number
  readonly y: number
}

/** Writes "old → new" against the right edge of a cell. */
function drawChange(pen: Pen, old: string, value: string, { right, width, y }: Cell, size: number): void {
  const style = { size, anchor: 'end' } as const
  const share = (1.25 * value.length) / (1.25 * value.length + old.length)
  const maxWidth = (width - ARROW_WIDTH) * share
  const faint = { size: Math.max(SMALL_TEXT, size - 2), anchor: 'end', ink: 'soft' } as const
  const arrowRight = right - Math.min(maxWidth, pen.measure(value, style.size, true)) - 1
  // The parts are written in reading order, for screen readers and for copying.
  pen.text(old, arrowRight - ARROW_WIDTH + 0.5, y, { ...faint, maxWidth: width - ARROW_WIDTH - maxWidth })
  pen.text('→', arrowRight, y, { ...faint, size: SMALL_TEXT })
  pen.text(value, right, y, { ...style, bold: true, maxWidth })
}
