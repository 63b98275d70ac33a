/** Draws a large cluster's nodes as shapes: all of them when zoomed in, and marks for the few that matter. */
import type { Messages } from '../../../locales/index.ts'
import { nodeName } from '../../../locales/node-name.ts'
import {
  type Box,
  clampBox,
  contains,
  overlaps,
  type Point,
  type Size,
  scaled,
} from '../../../ui/draw/geometry.ts'
import { createPen, textWidth } from '../../../ui/draw/pen.ts'
import type { Circle, Ink, Scene, Shape } from '../../../ui/draw/shape.ts'
import { dotSymbol } from '../../legend/symbols.ts'
import type { MemberLists } from '../../lists/rows.ts'
import { failedFirst } from '../../samples/lists.ts'
import { nodeNameLabel } from '../node-parts.ts'
import { SYMBOL_CELL } from './dot-painter.ts'
import { actualStyle, DOT_SYMBOLS, type DotInput } from './dot-style.ts'
import { type Grid, nodesInSight, placeOf } from './grid.ts'

export interface NodeSceneInput extends DotInput {
  readonly grid: Grid
  readonly area: Size
  readonly textScale: number
  readonly styles: Uint8Array
  readonly lists: Pick<MemberLists, 'row' | 'members'>
}

/** From this cell size on, a node has room for its name and its entry. */
const NAMED_CELL = 64
const TAG_SIZE = 13

export function hasNames({ grid, textScale }: Pick<NodeSceneInput, 'grid' | 'textScale'>): boolean {
  return grid.cell >= NAMED_CELL * textScale
}

/** Returns the cell size at which zooming in ends. */
export function largestCell(textScale: number): number {
  return 1.7 * NAMED_CELL * textScale
}

const circle = (at: Point, r: number, fill: Ink | null, ink: Ink, width: number): Circle => ({
  shape: 'circle',
  ...at,
  r,
  fill,
  ink,
  width,
  dash: [],
})

/** Draws the nodes in sight. With room for names, the body is the actual state and the entry is below it. */
export function nodeShapes(input: NodeSceneInput): Scene {
  const { grid, area, styles, sample, lists, textScale } = input
  const { cell } = grid
  return nodesInSight(grid, area).flatMap((node) => {
    const { x, y } = placeOf(grid, node)
    const symbol = (at: Point, scale: number): Scene => DOT_SYMBOLS[styles[node] as number]?.(at, scale) ?? []
    if (!hasNames(input)) return symbol({ x, y }, cell / SYMBOL_CELL)
    const [body, r, entryY] = [{ x, y: y - 0.1 * cell }, 0.3 * cell, y + 0.34 * cell]
    const isRunning = actualStyle(input, node) === null
    const name = nodeNameLabel(x, body.y, nodeName(node), r, textScale)
    const shapes: Shape[] = [circle(body, r, isRunning ? 'body' : 'paper', 'bodyEdge', 1.5)]
    if (!isRunning) return [...shapes, ...symbol(body, r / 12), { ...name, y: entryY + 0.35 * name.size }]
    const size = Math.min(14 * textScale, 0.17 * cell)
    const { value } = lists.row(node, sample.member)
    createPen(shapes, { x, y: entryY }, 1).text(value, -0.14 * cell, 0, { size, maxWidth: 0.6 * cell })
    return [...shapes, name, ...symbol({ x: x - 0.27 * cell, y: entryY }, size / 12)]
  })
}

const LIST = { rows: 8, rowHeight: 20, width: 220, padding: 10 }

/** Opens the start of the selected node's list beside it, once the nodes have names. */
export function listShapes(input: NodeSceneInput, node: number, t: Pick<Messages, 'lists'>): Scene {
  const { sample, lists, grid, area, textScale } = input
  const at = placeOf(grid, node)
  if (!hasNames(input) || sample.close !== node || !sample.list || !contains({ x: 0, y: 0, ...area }, at))
    return []
  const members = failedFirst(lists.members, sample.list).slice(0, LIST.rows)
  const rest = lists.members.length - members.length
  const { rowHeight, width, padding } = LIST
  const size = { width, height: (members.length + (rest > 0 ? 2 : 1)) * rowHeight + padding }
  const shown = scaled(size, textScale)
  const x = at.x > area.width / 2 ? at.x - grid.cell / 2 - shown.width : at.x + grid.cell / 2
  const origin = clampBox({ x, y: at.y - shown.height / 2, ...shown }, area)
  const shapes: Shape[] = []
  const pen = createPen(shapes, origin, textScale)
  const yOf = (line: number): number => padding / 2 + (line + 0.5) * rowHeight
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', ink: 'ink', line: 1.5, radius: 8 })
  pen.text(t.lists.of(node), padding, yOf(0), { size: 13, bold: true })
  members.forEach((member, index) => {
    const { belief, value, state } = lists.row(node, member)
    const y = yOf(index + 1)
    pen.text(nodeName(member), padding, y, { size: 13 })
    pen.text(value, 115, y, { size: 13, anchor: 'end', maxWidth: 55 })
    shapes.push(
      ...dotSymbol(belief)({ x: origin.x + 132 * textScale, y: origin.y + y * textScale }, textScale),
    )
    pen.text(state, 144, y, { size: 13, maxWidth: width - 144 - padding })
  })
  if (rest > 0) pen.text(t.lists.more(rest), padding, yOf(members.length + 1), { size: 13, ink: 'soft' })
  return shapes
}

/** A node that the user has to find. */
export interface MarkedNode {
  readonly node: number
  readonly ink: Ink
  readonly dash?: readonly number[]
}

/** Rings and names some nodes. The names come last, so that no ring covers one. */
export function markShapes(input: NodeSceneInput, marks: readonly MarkedNode[]): Scene {
  const { grid, area, textScale, styles } = input
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  const inSight = marks
    .map((mark) => ({ ...mark, at: placeOf(grid, mark.node) }))
    .filter(({ at }) => overlaps({ ...at, width: 0, height: 0 }, { x: 0, y: 0, ...area }, grid.cell / 2))
  const r = Math.max(0.6 * grid.cell, 11 * textScale)
  for (const { node, ink, dash = [], at } of inSight) {
    if (hasNames(input)) {
      shapes.push({ ...circle({ x: at.x, y: at.y - 0.1 * grid.cell }, 0.32 * grid.cell, null, ink, 3), dash })
      continue
    }
    shapes.push(circle(at, r, 'paper', 'paper', 6), { ...circle(at, r, null, ink, 2.5), dash })
    shapes.push(...(DOT_SYMBOLS[styles[node] as number]?.(at, r / 10) ?? []))
  }
  if (hasNames(input)) return shapes
  const size = TAG_SIZE * textScale
  const tags: Box[] = []
  for (const { node, ink, at } of inSight) {
    const [width, height] = [textWidth(nodeName(node), size, true) + 0.6 * size, 1.5 * size]
    const x = at.x > area.width / 2 ? at.x - r - 3 - width : at.x + r + 3
    let box = clampBox({ x, y: at.y - height / 2, width, height }, area)
    while (tags.some((tag) => overlaps(tag, box))) box = { ...box, y: box.y + height }
    tags.push(box)
    pen.rect(box, { fill: 'paper', ink, line: 1.5, radius: 4 })
    pen.text(nodeName(node), box.x + width / 2, box.y + height / 2, {
      size,
      ink,
      bold: true,
      anchor: 'middle',
    })
  }
  return shapes
}
