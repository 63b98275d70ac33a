/** Draws the member lists as rows of entries, in the marks of the graph's tables. Lengths are in pixels at scale 1. */

import { type Cluster, isDown } from '../../model/cluster.ts'
import type { MemberListRow } from '../../model/lists/member-lists.ts'
import { isSuspectedOrFailed, LIVE, UNKNOWN } from '../../sim/core/members/belief.ts'
import { type Size, scaled } from '../../ui/draw/geometry.ts'
import { createPen, type Pen, textWidth } from '../../ui/draw/pen.ts'
import type { Ink, Scene, Shape } from '../../ui/draw/shape.ts'
import { drawBeliefLabel } from '../beliefs/label.ts'
import { drawTimeLeft } from '../graph/tables/table.ts'
import { boxOf, type Grid, grown, rowBox } from './geometry.ts'
import type { MatrixInput } from './input.ts'

const VALUE_SIZE = 13
const SMALL_SIZE = 11
const BAR_HEIGHT = 4
const MAX_BAR_WIDTH = 56
const MAX_LABEL_HEIGHT = 15
/** The width and the height from which a cell has room for more than its number and its bar or word. */
const WIDE_CELL = 64
const TALL_CELL = 40

interface Entry {
  readonly row: MemberListRow
  /** What the step has replaced. */
  readonly old: MemberListRow | null
  /** The word under the number, unless a bar says it. */
  readonly state: string
  readonly isSelf: boolean
  /** Whether it is a suspicion or a verdict, which is written on a label. A rumour's phases are neither. */
  readonly hasLabel: boolean
  /** The state in the words for a wrong belief; null if it is not wrong. */
  readonly wrongState: string | null
  readonly hasFollowed: boolean
}

export function entryShapes({ cluster, pairs, axes, t }: MatrixInput, grid: Grid): Scene {
  const { entryScale, first } = grid
  const { step, spread, lists } = cluster
  if (entryScale === null || lists === null) return []
  const shapes: Shape[] = []
  const size = scaled(grid.cell, 1 / entryScale)
  for (let at = first.row; at < first.row + grid.rows; at++) {
    const observer = axes.rows[at] as number
    if (isDown(cluster, observer)) {
      const box = rowBox(grid, at)
      drawNote(createPen(shapes, box, entryScale), scaled(box, 1 / entryScale), cluster, observer)
      continue
    }
    for (let column = first.column; column < first.column + grid.columns; column++) {
      const member = axes.columns[column] as number
      const row = lists.row(observer, member)
      const isSelf = observer === member
      if (!isSelf && pairs.hidden.has(row.belief)) continue
      const hasState = isSelf || (lists.headings.state !== '' && row.belief !== UNKNOWN)
      drawEntry(createPen(shapes, boxOf(grid, { row: at, column }), entryScale), size, {
        row,
        old: step?.changes(observer, member) ?? null,
        state: hasState ? row.state : '',
        isSelf,
        hasLabel: cluster.detectsFailures && !isSelf && isSuspectedOrFailed(row.belief),
        wrongState: lists.checkVerdict(observer, member, row.belief) && t.verdicts.label(row.state),
        hasFollowed: spread?.origin === member && spread.has(observer),
      })
    }
  }
  return shapes
}

/** A node that is down has no list, so its row says what happened to it. */
function drawNote(pen: Pen, { width, height }: Size, cluster: Cluster, node: number): void {
  pen.rect(grown({ x: 0, y: 0, width, height }, -1.5), { fill: 'mute', opacity: 0.6, radius: 4 })
  const ink = cluster.state(node) === 'killed' ? 'alarmText' : 'soft'
  pen.text(cluster.note(node), width / 2, height / 2, {
    size: VALUE_SIZE,
    ink,
    anchor: 'middle',
    maxWidth: width - 6,
  })
}

function backgroundOf({ old, isSelf, hasLabel, hasFollowed }: Entry): Parameters<Pen['rect']>[1] | null {
  if (hasFollowed) return { fill: 'follow', opacity: 0.2, ink: 'follow', line: 1.5 }
  if (old && !hasLabel) return { fill: 'changed' }
  return isSelf ? { fill: 'mute' } : null
}

function drawEntry(pen: Pen, size: Size, entry: Entry): void {
  const { row, old, state } = entry
  const background = backgroundOf(entry)
  if (background) pen.rect(grown({ x: 0, y: 0, ...size }, -1.5), { ...background, radius: 4 })

  const middle = size.height / 2
  const offset = state === '' ? 0 : Math.min(7, size.height / 5)
  const isNewValue = old !== null && old.value !== row.value
  const value = {
    text: row.value,
    size: VALUE_SIZE,
    bold: isNewValue,
    ink: row.belief === UNKNOWN ? 'soft' : 'ink',
  } as const
  const hasOld = drawLine(pen, size.width, middle - offset, value, isNewValue ? old.value : null)
  if (state === '') return

  const y = middle + offset + 1
  if (entry.hasLabel) {
    drawLabel(pen, size, y, entry)
    return
  }

  const barWidth = Math.min(MAX_BAR_WIDTH, size.width - 14)
  const bar = { x: (size.width - barWidth) / 2, y: y - BAR_HEIGHT / 2, width: barWidth, height: BAR_HEIGHT }
  const isNewState = old !== null && old.state !== row.state && old.belief !== UNKNOWN
  if (row.belief !== LIVE || row.left === null || isNewState) {
    const word = { text: state, size: SMALL_SIZE, bold: isNewState, ink: 'soft' } as const
    drawLine(pen, size.width, y, word, isNewState ? old.state : null)
    if (row.left !== null) drawTimeLeft(pen, { ...bar, y: size.height - 4, height: 2 }, row)
  } else if (isNewValue && !hasOld) {
    drawStruck(pen, old.value, (size.width - textWidth(old.value, SMALL_SIZE)) / 2, y)
  } else if (row.brief !== row.value && (size.width >= WIDE_CELL || size.height >= TALL_CELL)) {
    // The bar depends on another number, such as φ.
    drawLine(pen, size.width, y - 1, { text: row.brief, size: SMALL_SIZE, bold: false, ink: 'soft' }, null)
    drawTimeLeft(pen, { ...bar, y: y + 5, height: 2 }, row)
  } else drawTimeLeft(pen, bar, row)
}

function drawLabel(pen: Pen, cell: Size, y: number, { row, state, wrongState }: Entry): void {
  const height = Math.min(MAX_LABEL_HEIGHT, cell.height / 2 - 1)
  const box = { x: 2, y: y - height / 2, width: cell.width - 4, height }
  const wrongTexts = wrongState === null ? undefined : [wrongState]
  drawBeliefLabel(pen, box, { belief: row.belief, texts: [state], wrongTexts, left: row.left }, SMALL_SIZE)
}

interface Text {
  readonly text: string
  readonly size: number
  readonly bold: boolean
  readonly ink: Ink
}

/** Centres a text, as "old→new" if it has changed and both fit. Returns whether the old text was written. */
function drawLine(pen: Pen, width: number, y: number, { text, ...style }: Text, old: string | null): boolean {
  const before = `${old}→`
  const oldWidth = textWidth(before, SMALL_SIZE - 1)
  const both = oldWidth + textWidth(text, style.size, style.bold)
  if (old === null || both > width - 3) {
    pen.text(text, width / 2, y, { ...style, anchor: 'middle', maxWidth: width - 4 })
    return false
  }
  const x = (width - both) / 2 + oldWidth
  pen.text(before, x, y, { size: SMALL_SIZE - 1, ink: 'soft', anchor: 'end' })
  pen.text(text, x + 1, y, style)
  return true
}

function drawStruck(pen: Pen, text: string, x: number, y: number): void {
  const width = pen.text(text, x, y, { size: SMALL_SIZE, ink: 'soft' })
  pen.strokes([x, y, x + width, y], 'soft', 1)
}
