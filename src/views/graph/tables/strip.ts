/** Draws a member list as a strip: one bar per member showing the time left, above the focus member's row. */

import { BELIEF_LOOKS, lookOf, type Tone } from '../../../model/belief-look.ts'
import type { MemberLists, TableParts } from '../../../model/lists/member-lists.ts'
import { LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import type { Point, Size } from '../../../ui/draw/geometry.ts'
import type { Pen } from '../../../ui/draw/pen.ts'
import { drawWrongSign } from '../../beliefs/label.ts'
import { WIDE_ROW } from './row.ts'
import type { TableInput } from './table.ts'

const MIN_WIDTH = WIDE_ROW.size.width
const TABLE_WIDTH = 116
export const STRIP_PADDING = 5
const MIN_PITCH = 4
const MAX_PITCH = 12
const BAR_HEIGHT = 20
/** The height of the small mark drawn for an unlisted member, as a fraction of a full bar. */
const FOOT = 0.125
const MIN_SIGN_RADIUS = 3
export const LINE_HEIGHT = 17
/** The longest list that is drawn as a strip. With more members, the bars would be too thin to tell apart. */
const MAX_MEMBERS = 64

/**
 * Returns the strip's size at scale 1, or null if a strip does not suit the list: it is too long, it has one row, or
 * it is a partial view, which would be mostly gaps.
 */
export function stripSize({ members, table, capacity }: MemberLists): Size | null {
  if (table) return { width: TABLE_WIDTH, height: 2 * LINE_HEIGHT }
  if (members.length > MAX_MEMBERS || members.length === 1 || capacity !== null) return null
  return {
    width: Math.max(MIN_WIDTH, members.length * MIN_PITCH + 2 * STRIP_PADDING),
    height: STRIP_PADDING + BAR_HEIGHT + 2 + WIDE_ROW.size.height,
  }
}

/** The top left corner and the width of a row of bars. */
interface BarArea extends Point {
  readonly width: number
}

function pitchOf(width: number, nodes: number): number {
  return Math.min(MAX_PITCH, width / nodes)
}

/**
 * Draws a bar for each entry, in the look of its belief. A timer's bar shrinks, and is dashed for a suspicion. A verdict
 * fills its place and reaches below the others, and an unlisted member leaves a gap.
 */
export function drawBars(
  pen: Pen,
  { lists, focus, focusInk, muted }: TableInput,
  observer: number,
  area: BarArea,
): void {
  const { nodes } = lists.frame
  const pitch = pitchOf(area.width, nodes)
  const base = area.y + BAR_HEIGHT
  const [tracks, focused]: [number[], number[]] = [[], []]
  const bars = new Map<Tone, number[]>()
  const wrong: number[] = []
  for (let member = 0; member < nodes; member++) {
    const x = area.x + area.width / 2 + (member - (nodes - 1) / 2) * pitch
    const belief = lists.belief(observer, member)
    tracks.push(x, base, x, base - BAR_HEIGHT * (belief === UNKNOWN ? FOOT : 1))
    if (belief === UNKNOWN || muted.beliefs.has(belief)) continue
    const isWrong = lists.checkVerdict(observer, member, belief) !== null
    if (isWrong) wrong.push(x)
    const { tone, isSolid } = lookOf(belief, isWrong)
    const points =
      belief === LIVE && member === focus && focusInk === 'follow' ? focused : (bars.get(tone) ?? [])
    if (points !== focused) bars.set(tone, points)
    if (isSolid) points.push(x, base + 2, x, area.y - 2)
    else points.push(x, base, x, base - BAR_HEIGHT * (lists.left(observer, member) ?? 1))
  }
  const width = 0.76 * pitch
  pen.strokes(tracks, 'mute', width)
  pen.strokes(focused, focusInk, width)
  for (const [tone, points] of bars) {
    const { fill, isSolid } = BELIEF_LOOKS[tone]
    pen.strokes(points, fill, width, isSolid || tone === 'alive' ? [] : [2.5, 2])
  }
  const signRadius = Math.max(MIN_SIGN_RADIUS, width / 2)
  for (const x of wrong)
    drawWrongSign(pen, { x, y: area.y + BAR_HEIGHT / 2 }, signRadius, BELIEF_LOOKS['wrong verdict'])
}

/** Draws a node's data table as two lines. The second has the main values and is bold. */
export function drawLines(pen: Pen, table: TableParts, node: number, width: number): void {
  for (const [line, texts] of table.lines(node).entries()) {
    const pitch = width / texts.length
    const style = { size: 13, anchor: 'middle', maxWidth: pitch } as const
    const emphasis = line === 0 ? ({ ink: 'soft' } as const) : { bold: true }
    for (const [column, text] of texts.entries())
      pen.text(text, (column + 0.5) * pitch, (line + 0.5) * LINE_HEIGHT, { ...style, ...emphasis })
  }
}
