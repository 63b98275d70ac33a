/** Draws a member list as a strip: a draining bar for each member, and the focus member's entry as text. */
import { DEAD, LIVE, STALE, SUSPECT, UNKNOWN } from '../../../sim/core/belief.ts'
import type { Size } from '../../../ui/draw/geometry.ts'
import type { Pen } from '../../../ui/draw/pen.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import type { MemberLists, TableParts } from '../../lists/member-lists.ts'
import type { TableInput } from './table.ts'

const MIN_WIDTH = 96
const MIN_PITCH = 4
const MAX_PITCH = 12
const BAR_HEIGHT = 20
const FOOT_HEIGHT = 2.5
export const LINE_HEIGHT = 17
/** With more members, bars would be too thin to tell apart. */
const MAX_MEMBERS = 64

/** The strip's size at scale 1; null if the list is too long for one. A list of one row needs no bars, and a partial view would be mostly gaps. */
export function stripSize({ members, table, capacity }: MemberLists): Size | null {
  if (table) return { width: MIN_WIDTH, height: 2 * LINE_HEIGHT }
  if (members.length > MAX_MEMBERS || members.length === 1 || capacity !== null) return null
  return { width: Math.max(MIN_WIDTH, members.length * MIN_PITCH), height: BAR_HEIGHT + LINE_HEIGHT + 2 }
}

type BarInk = Extract<Ink, 'mute' | 'bar' | 'follow' | 'stale' | 'dead'>

/**
 * A live entry's bar drains, and a suspect's is dashed. One that has run out stays empty, with a mark below it,
 * and a member that is not listed leaves a gap.
 */
export function drawBars(
  pen: Pen,
  { lists, focus, muted }: TableInput,
  observer: number,
  width: number,
): void {
  const { nodes, beliefs } = lists.frame
  const pitch = Math.min(MAX_PITCH, width / nodes)
  const bars: Record<BarInk, number[]> = { mute: [], bar: [], follow: [], stale: [], dead: [] }
  const suspects: number[] = []
  for (let member = 0; member < nodes; member++) {
    const belief = beliefs[observer * nodes + member] as number
    const x = width / 2 + (member - (nodes - 1) / 2) * pitch
    const bar = (height: number): number[] => [x, BAR_HEIGHT, x, BAR_HEIGHT - height]
    const left = (): number => BAR_HEIGHT * (lists.left(observer, member) ?? 1)
    const isListed = belief === LIVE || belief === SUSPECT || belief === STALE || belief === DEAD
    bars.mute.push(...bar(isListed ? BAR_HEIGHT : FOOT_HEIGHT))
    if (muted.beliefs.has(belief) || belief === UNKNOWN) continue
    if (belief === LIVE) bars[member === focus ? 'follow' : 'bar'].push(...bar(left()))
    else if (belief === SUSPECT) suspects.push(...bar(left()))
    else if (isListed) bars[belief === DEAD ? 'dead' : 'stale'].push(...bar(-FOOT_HEIGHT))
  }
  for (const [ink, points] of Object.entries(bars)) pen.strokes(points, ink as BarInk, pitch * 0.76)
  pen.strokes(suspects, 'suspect', pitch * 0.76, [2.5, 2])
}

/** A node table in two lines, of which the second has the values that matter most. */
export function drawLines(pen: Pen, table: TableParts, node: number, width: number): void {
  for (const [line, texts] of table.lines(node).entries()) {
    const pitch = width / texts.length
    const style = { size: 13, anchor: 'middle', maxWidth: pitch } as const
    const emphasis = line === 0 ? ({ ink: 'soft' } as const) : { bold: true }
    for (const [column, text] of texts.entries())
      pen.text(text, (column + 0.5) * pitch, (line + 0.5) * LINE_HEIGHT, { ...style, ...emphasis })
  }
}
