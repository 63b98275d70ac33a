/**
 * The grid of a large cluster: one square per node, row by row, showing what it believes about one member. A
 * node with the newest stamp is a full square and one with an older stamp a small one. Suspicions look as
 * they do in the matrix.
 */

import type { RoundSample } from '../../../../session/crowd/crowd.ts'
import { LIVE } from '../../../../sim/core/belief.ts'
import type { Point, Size } from '../../../../ui/draw/geometry.ts'
import type { Ink, Scene, Shape } from '../../../../ui/draw/shape.ts'
import { cellStyle, styleShapes } from '../../../../views/matrix/cell-style.ts'
import { contactsOf, stampIndexIn } from '../counts.ts'

/** The grid's geometry, in whole device pixels. */
export interface GridLayout {
  readonly columns: number
  readonly rows: number
  readonly cell: number
  readonly left: number
  readonly top: number
}

/** Room for the ring around a member at the edge. */
const MARGIN = 10

/** Fits a grid of `nodes` squares into an area. */
export function gridLayoutOf(nodes: number, size: Size): GridLayout {
  const width = Math.max(1, size.width - 2 * MARGIN)
  const height = Math.max(1, size.height - 2 * MARGIN)
  // Use the column count that gives the largest cells.
  let columns = Math.max(1, Math.floor(Math.sqrt((nodes * width) / height)))
  const cellOf = (many: number): number =>
    Math.floor(Math.min(width / many, height / Math.ceil(nodes / many)))
  if (cellOf(columns + 1) > cellOf(columns)) columns++
  // Among equally good counts, prefer one that fills the last row.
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

/** Returns the node at a point, or null. */
export function gridNodeAt(
  { columns, cell, left, top }: GridLayout,
  nodes: number,
  x: number,
  y: number,
): number | null {
  const column = Math.floor((x - left) / cell)
  const node = Math.floor((y - top) / cell) * columns + column
  return column >= 0 && column < columns && node >= 0 && node < nodes ? node : null
}

/** Returns the centre of a node's square. */
export function squareCentre(
  node: number,
  { columns, cell, left, top }: GridLayout,
): { readonly x: number; readonly y: number } {
  return { x: left + ((node % columns) + 0.5) * cell, y: top + (Math.floor(node / columns) + 0.5) * cell }
}

/** Draws the close-up node's messages: solid lines for those it sent, dashed for those it received. */
export function contactShapes(sample: RoundSample, node: number, layout: GridLayout, scale: number): Scene {
  const from = squareCentre(node, layout)
  const { called, missed, callers } = contactsOf(sample, node)
  const lineTo = (other: number, dash: readonly number[]): Scene => {
    const to = squareCentre(other, layout)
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
      missed.includes(other) ? lostLine(from, squareCentre(other, layout), scale) : lineTo(other, []),
    ),
    { shape: 'circle', ...from, r: 7 * scale, fill: 'ink', ink: 'paper', width: 2 * scale, dash: [] },
  ]
}

/** Square styles in addition to the beliefs: has the update, has an older one, is down. */
export const SQUARE_INFORMED = -1
export const SQUARE_OLDER = -2
export const SQUARE_DOWN = -3
/** The lowest style number. */
export const MIN_SQUARE_STYLE = SQUARE_DOWN

/**
 * Returns each node's square style. `stamp` is the followed stamp, or null if the protocol has none to
 * follow.
 */
export function squareStylesOf(sample: RoundSample, stamp: number | null): Int8Array {
  const { up, beliefs, has } = sample
  const news = stamp === null ? 0 : stampIndexIn(sample, stamp)
  const styles = new Int8Array(up.length)
  for (let node = 0; node < styles.length; node++) {
    const belief = beliefs[node] as number
    if (up[node] === 0) styles[node] = SQUARE_DOWN
    else if (belief !== LIVE || stamp === null) styles[node] = belief
    else styles[node] = (has[node] as number) >= news ? SQUARE_INFORMED : SQUARE_OLDER
  }
  return styles
}

/** Draws one square in a style; `side` is in pixels. */
export function squareShapes(style: number, side: number): Scene {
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
  if (style === SQUARE_INFORMED) return [square(0.86, 'follow')]
  if (style === SQUARE_OLDER) return [square(0.5, 'live')]
  if (style !== SQUARE_DOWN) return styleShapes(cellStyle(style, 0), 0, 0, side)
  const middle = { x: side / 2, y: side / 2, size: side * 0.4 }
  return [{ shape: 'cross', ...middle, ink: 'ink', width: Math.max(1, side * 0.15), opacity: 1 }]
}

/** Returns the radius of the ring around a node; `scale` is device pixels per CSS pixel. */
export function ringRadius({ cell }: GridLayout, scale: number): number {
  return Math.max(cell, 9 * scale)
}

/**
 * Draws the ring around the focus member, with its actual state inside at a visible size: a cross if it is
 * down, two bars if it is frozen. `scale` is device pixels per CSS pixel.
 */
export function focusRingShapes(
  { member, up }: Pick<RoundSample, 'member' | 'up'>,
  isFrozen: boolean,
  layout: GridLayout,
  scale: number,
): Scene {
  const { x, y } = squareCentre(member, layout)
  const r = ringRadius(layout, scale)
  const ring = { shape: 'circle', x, y, r, fill: null, dash: [] } as const
  const pen = { ink: 'paper', width: r / 4, opacity: 1 } as const
  // The actual state is drawn dark, to set it apart from beliefs.
  const dark: Scene = [{ ...ring, fill: 'ink', ink: 'paper', width: 3 * scale, r: r + 2 * scale }]
  if (!up[member]) return [...dark, { shape: 'cross', x, y, size: r * 0.5, ...pen }]
  const bar = (side: number) => [x + side * r * 0.3, y - r * 0.5, x + side * r * 0.3, y + r * 0.5]
  if (isFrozen) return [...dark, { shape: 'strokes', points: [...bar(-1), ...bar(1)], dash: [], ...pen }]
  const isSmall = layout.cell < 9 * scale
  const dot: Shape = { ...ring, r: r * 0.45, fill: 'follow', ink: null, width: 0 }
  return [
    { ...ring, fill: isSmall ? 'paper' : null, ink: 'paper', width: 6 * scale },
    { ...ring, ink: 'ink', width: 2.5 * scale },
    ...(isSmall ? [dot] : []),
  ]
}

/** Draws a lost message: a line that ends halfway in a cross. */
export function lostLine(from: Point, to: Point, scale: number): Shape[] {
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2]
  const drawn = (ink: 'paper' | 'ink', width: number): Shape[] => [
    { shape: 'line', x1: from.x, y1: from.y, x2: x, y2: y, ink, width: width * scale, opacity: 1 },
    { shape: 'cross', x, y, size: 7 * scale, ink, width: width * scale, opacity: 1 },
  ]
  return [...drawn('paper', 6), ...drawn('ink', 2)]
}
