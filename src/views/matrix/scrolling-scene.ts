/** The part of a scrolling matrix that is in view, and the names in its margins. */

import { clamp, type Point, type Size } from '../../ui/draw/geometry.ts'
import {
  filledRect,
  type Ink,
  type Label,
  outlinedRect,
  type Scene,
  type Shape,
} from '../../ui/draw/shape.ts'
import { widthInEms } from '../../ui/draw/text-width.ts'
import type { Surface } from '../../ui/draw/use-surface.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { addLeftSymbol } from '../graph/node-symbols.ts'
import { cellStyle, SELF_CELL, styleShapes } from './cell-style.ts'
import type { CellPosition } from './geometry.ts'

export interface ScrollingLayout {
  readonly cell: number
  /** The margins, which hold the names and do not scroll. */
  readonly left: number
  readonly top: number
  readonly textPx: number
}

export interface ScrollingInput {
  readonly cluster: Cluster
  /** The observers, in display order. */
  readonly rows: readonly number[]
  readonly layout: ScrollingLayout
  readonly area: Size
  readonly scroll: Point
  /** The cell under the pointer or the keyboard's focus. */
  readonly active: CellPosition | null
}

const MAX_CELL_PX = 56

export function layOutMatrix({ order, name }: Cluster, rows: number, surface: Surface): ScrollingLayout {
  const { width, height, palette } = surface
  const textPx = (width < 500 ? 11 : 13) * palette.textScale
  const margin = widestNamePx(order.map(name), textPx) + 16
  const top = Math.min(margin, Math.floor(height / 2))
  const columns = order.length
  const fitting = Math.floor(Math.min((width - margin - 4) / columns, (height - top - 4) / rows))
  const cell = clamp(fitting, Math.ceil(1.5 * textPx), MAX_CELL_PX)
  const spare = Math.max(0, Math.floor((width - margin - columns * cell - 4) / 2))
  return { cell, left: margin + spare, top, textPx }
}

/** Returns the positions of the rows or columns that are in view. */
export function visibleRange(scrolled: number, room: number, step: number, count: number): number[] {
  const first = Math.max(0, Math.floor(scrolled / step))
  const end = Math.min(count, Math.ceil((scrolled + room) / step))
  return Array.from({ length: Math.max(0, end - first) }, (_, at) => first + at)
}

function windowOf({ cluster, rows, layout: { cell, left, top }, area, scroll }: ScrollingInput) {
  return {
    shownRows: visibleRange(scroll.y, area.height - top, cell, rows.length),
    shownColumns: visibleRange(scroll.x, area.width - left, cell, cluster.order.length),
    xOf: (column: number): number => left + column * cell - scroll.x,
    yOf: (row: number): number => top + row * cell - scroll.y,
  }
}

/** Returns the cells and their highlights, with blank margins over them. */
export function scrollingScene(input: ScrollingInput): Scene {
  const { cluster, rows, layout, area, active } = input
  const { order, event } = cluster
  const focus = markedMember(cluster)
  const { cell, left, top } = layout
  const { shownRows, shownColumns, xOf, yOf } = windowOf(input)
  const shapes: Shape[] = []
  for (const row of shownRows)
    for (const column of shownColumns) {
      const [observer, subject] = [rows[row] as number, order[column] as number]
      const style = observer === subject ? SELF_CELL : cellStyle(cluster.belief(observer, subject), 0)
      shapes.push(...styleShapes(style, xOf(column), yOf(row), cell))
      if (observer !== subject && cluster.holdsLeft?.(observer, subject))
        addLeftSymbol(shapes, xOf(column) + cell / 2, yOf(row) + cell / 2, cell * 0.6)
    }
  const outline = (row: number, column: number, height: number, ink: Ink, line: number): void => {
    const box = { x: xOf(column), y: yOf(row), width: cell, height: height * cell }
    shapes.push(outlinedRect(box, ink, line))
  }
  if (focus !== null) outline(0, order.indexOf(focus), rows.length, 'follow', 1.5)
  if (event && event.subject !== null)
    outline(rows.indexOf(event.observer), order.indexOf(event.subject), 1, 'ink', 3)
  if (active) outline(active.row, active.column, 1, 'ink', 1.5)
  const margins = [
    { ...area, width: left - 2 },
    { ...area, height: top - 2 },
  ]
  return [...shapes, ...margins.map((size) => filledRect({ x: 0, y: 0, ...size }, 'paper'))]
}

/** The focus member, unless it is only the default. */
export function markedMember({ selected, event, focus }: Cluster): number | null {
  return selected !== null || event ? focus : null
}

/** Estimates the width of the widest name. */
export function widestNamePx(names: readonly string[], textPx: number): number {
  return Math.ceil(Math.max(0, ...names.map(widthInEms)) * textPx)
}

/** A member's name in a margin. */
export function marginLabel(text: string, isMarked: boolean, at: Point, size: number): Label {
  const [weight, ink] = isMarked ? ([700, 'follow'] as const) : ([400, 'ink'] as const)
  return { shape: 'label', ...at, text, size, weight, ink, anchor: 'end' }
}

function nameLabel({ cluster, layout }: ScrollingInput, member: number, at: Point): Label {
  return marginLabel(cluster.name(member), member === markedMember(cluster), at, layout.textPx)
}

export function rowLabels(input: ScrollingInput): readonly Label[] {
  const { cell, left, top, textPx } = input.layout
  const { shownRows, yOf } = windowOf(input)
  return shownRows
    .filter((row) => yOf(row) + cell / 2 >= top)
    .map((row) => {
      const at = { x: left - 8, y: yOf(row) + cell / 2 + textPx * 0.35 }
      return nameLabel(input, input.rows[row] as number, at)
    })
}

/** Each is placed at the start of its baseline, to be drawn upwards. */
export function columnLabels(input: ScrollingInput): readonly Label[] {
  const { cell, left, top, textPx } = input.layout
  const { shownColumns, xOf } = windowOf(input)
  return shownColumns
    .filter((column) => xOf(column) + cell / 2 >= left)
    .map((column) => {
      const at = { x: xOf(column) + cell / 2 + textPx * 0.35, y: top - 7 }
      return nameLabel(input, input.cluster.order[column] as number, at)
    })
}
