/**
 * The field: all nodes in fixed places, row by row, each drawn as what it believes of one member. Whoever has its newest
 * stamp is a full square, whoever has an older one a small one; doubts look as they do in the matrix.
 */
import { LIVE } from '../../../core/belief.ts'
import type { Ink, Scene, Shape } from '../../../draw/shape.ts'
import type { Size } from '../../../draw/size.ts'
import type { Column } from '../../../run/crowd/crowd.ts'
import { styleOf, styleShapes } from '../../../views/matrix/cell-style.ts'
import { callsOf, newsIn } from '../counts.ts'
import { lostLine } from '../lost-line.ts'

/** Where the nodes stand, in whole pixels of the device. */
export interface Places {
  readonly columns: number
  readonly rows: number
  readonly cell: number
  readonly left: number
  readonly top: number
}

/** Room for the ring around a member at the edge. */
const MARGIN = 10

/** Where so many nodes stand in a place of this size. */
export function placesOf(nodes: number, size: Size): Places {
  const width = Math.max(1, size.width - 2 * MARGIN)
  const height = Math.max(1, size.height - 2 * MARGIN)
  // As many in a row as make the cells largest.
  let columns = Math.max(1, Math.floor(Math.sqrt((nodes * width) / height)))
  const cellOf = (many: number): number =>
    Math.floor(Math.min(width / many, height / Math.ceil(nodes / many)))
  if (cellOf(columns + 1) > cellOf(columns)) columns++
  // Among those that make them as large, one by which the last row is full, if there is any.
  const cell = Math.max(1, cellOf(columns))
  const isAsLarge = (many: number): boolean => cellOf(many) === cell
  for (let fewer = columns; fewer > 0 && isAsLarge(fewer); fewer--)
    if (nodes % fewer === 0) {
      columns = fewer
      break
    }
  const rows = Math.ceil(nodes / columns)
  return {
    columns,
    rows,
    cell,
    left: MARGIN + Math.max(0, Math.floor((width - columns * cell) / 2)),
    top: MARGIN + Math.max(0, Math.floor((height - rows * cell) / 2)),
  }
}

/** Who stands at a point; null when nobody does. */
export function nodeAt(
  { columns, cell, left, top }: Places,
  nodes: number,
  x: number,
  y: number,
): number | null {
  const column = Math.floor((x - left) / cell)
  const node = Math.floor((y - top) / cell) * columns + column
  return column >= 0 && column < columns && node >= 0 && node < nodes ? node : null
}

/** The middle of a node's square. */
export function middleOf(
  node: number,
  { columns, cell, left, top }: Places,
): { readonly x: number; readonly y: number } {
  return { x: left + ((node % columns) + 0.5) * cell, y: top + (Math.floor(node / columns) + 0.5) * cell }
}

/** Lines from a node that is seen up close to whom it called, and to it from who called it, which are dashed. */
export function callShapes(column: Column, node: number, places: Places, scale: number): Scene {
  const from = middleOf(node, places)
  const { called, missed, callers } = callsOf(column, node)
  const lineTo = (other: number, dash: readonly number[]): Scene => {
    const to = middleOf(other, places)
    const line = { shape: 'line', x1: from.x, y1: from.y, x2: to.x, y2: to.y, opacity: 1 } as const
    const end = {
      shape: 'circle',
      ...to,
      r: 5 * scale,
      fill: 'paper',
      ink: 'ink',
      width: 2 * scale,
      dash: [],
    } as const
    return [{ ...line, ink: 'paper', width: 6 * scale }, { ...line, ink: 'ink', width: 2 * scale, dash }, end]
  }
  const dots = [5 * scale, 4 * scale]
  return [
    ...callers.flatMap((other) => lineTo(other, dots)),
    ...called.flatMap((other) =>
      missed.includes(other) ? lostLine(from, middleOf(other, places), scale) : lineTo(other, []),
    ),
    { shape: 'circle', ...from, r: 7 * scale, fill: 'ink', ink: 'paper', width: 2 * scale, dash: [] },
  ]
}

/** What a node looks like beside what it doubts: it has the news, or older news, or has ended. */
export const NEWS = -1
export const OLDER = -2
export const DOWN = -3
/** No look is a smaller number. */
export const LEAST_LOOK = DOWN

/** What each node looks like; `stamp` is the one that counts as new, and null where none is ever news. */
export function looksOf(column: Column, stamp: number | null): Int8Array {
  const { up, beliefs, has } = column
  const news = stamp === null ? 0 : newsIn(column, stamp)
  const looks = new Int8Array(up.length)
  for (let node = 0; node < looks.length; node++) {
    const belief = beliefs[node] as number
    if (up[node] === 0) looks[node] = DOWN
    else if (belief !== LIVE || stamp === null) looks[node] = belief
    else looks[node] = (has[node] as number) >= news ? NEWS : OLDER
  }
  return looks
}

/** The shapes of a node that looks so, in a square of this side. */
export function lookShapes(look: number, side: number): Scene {
  const square = (share: number, fill: Ink): Shape => {
    const width = Math.max(1, Math.round(side * share))
    const edge = Math.floor((side - width) / 2)
    return {
      shape: 'rect',
      x: edge,
      y: edge,
      width,
      height: width,
      fill,
      opacity: 1,
      ink: null,
      line: 0,
    }
  }
  if (look === NEWS) return [square(0.86, 'follow')]
  if (look === OLDER) return [square(0.5, 'live')]
  if (look !== DOWN) return styleShapes(styleOf(look, 0), 0, 0, side)
  const middle = { x: side / 2, y: side / 2, size: side * 0.4 }
  return [{ shape: 'cross', ...middle, ink: 'ink', width: Math.max(1, side * 0.15), opacity: 1 }]
}

/** How large the ring around a node is; `scale` is device pixels for each of the page's. */
export function ringRadius({ cell }: Places, scale: number): number {
  return Math.max(cell, 9 * scale)
}

/**
 * The ring around the member that is looked at; `scale` is device pixels for each of the page's. What the member is stands in
 * it in a size that can be seen: a cross when it is down, two bars when it is frozen.
 */
export function ringShapes(
  { member, up }: Pick<Column, 'member' | 'up'>,
  isFrozen: boolean,
  places: Places,
  scale: number,
): Scene {
  const { x, y } = middleOf(member, places)
  const r = ringRadius(places, scale)
  const ring = { shape: 'circle', x, y, r, fill: null, dash: [] } as const
  const pen = { ink: 'paper', width: r / 4, opacity: 1 } as const
  // What is so stands out dark from all that is only believed.
  const dark: Scene = [{ ...ring, fill: 'ink', ink: 'paper', width: 3 * scale, r: r + 2 * scale }]
  if (!up[member]) return [...dark, { shape: 'cross', x, y, size: r * 0.5, ...pen }]
  const bar = (side: number) => [x + side * r * 0.3, y - r * 0.5, x + side * r * 0.3, y + r * 0.5]
  if (isFrozen) return [...dark, { shape: 'strokes', points: [...bar(-1), ...bar(1)], dash: [], ...pen }]
  const isSmall = places.cell < 9 * scale
  const dot: Shape = { ...ring, r: r * 0.45, fill: 'follow', ink: null, width: 0 }
  return [
    { ...ring, fill: isSmall ? 'paper' : null, ink: 'paper', width: 6 * scale },
    { ...ring, ink: 'ink', width: 2.5 * scale },
    ...(isSmall ? [dot] : []),
  ]
}
