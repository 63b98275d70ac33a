/** Draws one row of a member list on its own, where there is no room for the table. Lengths are in pixels at scale 1. */
import { nodeName } from '../../../locales/node-name.ts'
import type { MemberListRow, MemberLists } from '../../../model/lists/member-lists.ts'
import { WRONG_SIGN } from '../../../model/verdicts.ts'
import { LIVE, REMOVED, UNKNOWN } from '../../../sim/core/belief.ts'
import type { Box, Size } from '../../../ui/draw/geometry.ts'
import { type Pen, textWidth } from '../../../ui/draw/pen.ts'
import { drawTimeLeft, stateInk, type TableInput } from './table.ts'

export interface RowFormat {
  readonly size: Size
  readonly textSize: number
  readonly padding: number
  /** Whether the bar or state is below the value instead of beside it. */
  readonly isStacked: boolean
}

export const WIDE_ROW: RowFormat = {
  size: { width: 116, height: 23 },
  textSize: 13,
  padding: 6,
  isStacked: false,
}
export const STACKED_ROW: RowFormat = {
  size: { width: 62, height: 30 },
  textSize: 12,
  padding: 4,
  isStacked: true,
}

const GAP = 4
const BAR: Size = { width: 40, height: 7 }

/** A row has no headings, so it shows a number only if that is the one that its bar depends on. */
function valueText(
  { drains, headings }: MemberLists,
  { belief, brief, value, state }: MemberListRow,
): string {
  if (belief === UNKNOWN) return value
  if (!drains) return ''
  if (belief === LIVE) return brief === state ? '' : brief
  return headings.detail === null ? value : ''
}

/** Draws the card behind a row or a strip. */
export function drawRowCard(pen: Pen, size: Size): void {
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', ink: 'line', radius: 6 })
}

/** Draws an observer's entry for a member. A live entry that counts down has a bar instead of its state. */
export function drawSingleRow(
  pen: Pen,
  { lists, muted }: TableInput,
  { size, textSize, padding, isStacked }: RowFormat,
  observer: number,
  row: MemberListRow,
): void {
  const hasState = row.belief !== UNKNOWN && !muted.beliefs.has(row.belief)
  const isWrong = hasState && lists.checkVerdict(observer, row.member, row.belief) !== null
  if (isWrong) pen.rect({ x: 0, y: 0, ...size }, { fill: 'alarm', opacity: 0.12, ink: 'alarm', radius: 6 })

  const right = size.width - padding
  const [valueY, stateY] = isStacked ? [8.5, size.height - 8.5] : [size.height / 2, size.height / 2]
  const name = { size: textSize, ink: 'follow', bold: true, maxWidth: 2 * textSize } as const
  const valueLeft = padding + pen.text(nodeName(row.member), padding, valueY, name) + GAP
  const valueRight = isStacked ? right : right - BAR.width - GAP
  const value = valueText(lists, row)
  const valueWidth = pen.text(value, valueLeft, valueY, { size: textSize, maxWidth: valueRight - valueLeft })
  if (!hasState) return

  const barFrom = (x: number, y: number, height: number): Box => ({ x, y, width: right - x, height })
  if (lists.drains && row.belief === LIVE && row.left !== null) {
    const left = isStacked ? padding : right - BAR.width
    drawTimeLeft(pen, barFrom(left, stateY - BAR.height / 2, BAR.height), row, true)
    return
  }
  const left = isStacked ? padding : valueLeft + valueWidth + (value ? GAP : 0)
  const ink = isWrong ? 'alarmText' : stateInk(row.belief)
  const style = { size: textSize - 1, ink, bold: ink !== 'soft', maxWidth: right - left + 2 }
  pen.text(
    isWrong ? `${row.state} ${WRONG_SIGN}` : row.state,
    left,
    stateY - (row.left === null ? 0 : 1),
    style,
  )
  if (row.left !== null) drawTimeLeft(pen, barFrom(left, size.height - 4, 3), row, true)
}

export const TAG_SIZE: Size = { width: 78, height: 17 }
const TAG_TEXT = 12.5
const TAG_BAR: Box = { x: (TAG_SIZE.width - BAR.width) / 2, y: 13, width: BAR.width, height: 3 }

/** Draws an entry as one line without a card. The key names the member, once for all nodes. */
export function drawTag(pen: Pen, { lists, muted }: TableInput, observer: number, row: MemberListRow): void {
  const { member, belief, state } = row
  if (muted.beliefs.has(belief)) return
  const middle = TAG_SIZE.width / 2
  const style = { size: TAG_TEXT, anchor: 'middle', maxWidth: TAG_SIZE.width - GAP } as const
  if (belief === LIVE || belief === UNKNOWN) {
    pen.text(valueText(lists, row) || state, middle, 6, style)
    if (lists.drains && row.left !== null) drawTimeLeft(pen, TAG_BAR, row, true)
    return
  }
  const isWrong = lists.checkVerdict(observer, member, belief) !== null
  const text = isWrong ? `${state} ${WRONG_SIGN}` : state
  const width = Math.min(style.maxWidth, textWidth(text, TAG_TEXT) + GAP) + GAP
  const fill = belief === REMOVED ? 'removed' : 'stale'
  pen.rect(
    { x: middle - width / 2, y: 0, width, height: 15 },
    { fill: isWrong ? 'alarm' : fill, opacity: 0.3, radius: 4 },
  )
  pen.text(text, middle, 7.5, style)
}
