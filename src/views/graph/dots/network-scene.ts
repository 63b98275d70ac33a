/** Draws what lies between a large cluster's nodes: the sides of a partition, and messages. */
import type { RoundSample } from '../../../session/samples/round-samples.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import type { Ink, Scene, Shape } from '../../../ui/draw/shape.ts'
import { contactsOf, stampIndexIn } from '../../samples/counts.ts'
import { type Grid, placeOf } from './grid.ts'

/** Sides that interleave like a chessboard have no readable border. */
const MAX_EDGES = 3000
/** A letter would hide a smaller side. */
const MIN_LETTERED_SHARE = 0.05

/** Draws the border between the sides and a letter on each. The border is dashed if messages get across. */
export function sideShapes(sides: ArrayLike<number>, isCut: boolean, grid: Grid): Scene {
  const { nodes, columns, cell } = grid
  const edges: number[] = []
  const centres: { x: number; y: number; count: number }[] = []
  for (let node = 0; node < nodes; node++) {
    const side = sides[node] as number
    const { x, y } = placeOf(grid, node)
    const [left, top] = [x - cell / 2, y - cell / 2]
    const [row, column] = [Math.floor(node / columns), node % columns]
    if (column > 0 && sides[node - 1] !== side && (isCut || row % 2 === 0))
      edges.push(left, top, left, top + cell)
    if (row > 0 && sides[node - columns] !== side && (isCut || column % 2 === 0))
      edges.push(left, top, left + cell, top)
    centres[side] ??= { x: 0, y: 0, count: 0 }
    centres[side].x += x
    centres[side].y += y
    centres[side].count++
  }
  const shapes: Shape[] = []
  if (centres.filter(Boolean).length < 2) return shapes
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  if (edges.length <= 4 * MAX_EDGES) {
    pen.strokes(edges, 'paper', 7)
    pen.strokes(edges, isCut ? 'alarm' : 'ink', 4)
  }
  centres.forEach(({ x, y, count }, side) => {
    if (count < MIN_LETTERED_SHARE * nodes) return
    const at = { x: x / count, y: y / count }
    shapes.push({ shape: 'circle', ...at, r: 17, fill: 'ink', ink: 'paper', width: 3, dash: [] })
    pen.text(String.fromCharCode(65 + side), at.x, at.y, {
      size: 19,
      ink: 'paper',
      bold: true,
      anchor: 'middle',
    })
  })
  return shapes
}

/** The fraction of the way at which a lost message stops. */
const LOST_AT = 0.5
/** A seed node can have thousands of contacts. */
const MAX_CONTACTS = 24

const between = (from: Point, to: Point, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
})

const lossAt = (at: Point): Shape => ({
  shape: 'cross',
  ...at,
  size: 5,
  ink: 'alarm',
  width: 2.5,
  opacity: 1,
})

/** Joins a node to its contacts of the last round: solid where it sent, dashed where it only received. */
export function contactShapes(sample: RoundSample, node: number, grid: Grid): Scene {
  const { sentTo, lostTo, receivedFrom } = contactsOf(sample, node)
  const from = placeOf(grid, node)
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  for (const other of thinOut([...new Set([...sentTo, ...receivedFrom])], MAX_CONTACTS)) {
    const isLost = lostTo.includes(other)
    const to = between(from, placeOf(grid, other), isLost ? LOST_AT : 1)
    pen.strokes([from.x, from.y, to.x, to.y], 'paper', 5)
    pen.strokes([from.x, from.y, to.x, to.y], 'ink', 1.5, sentTo.includes(other) ? [] : [5, 4])
    shapes.push(
      isLost ? lossAt(to) : { shape: 'circle', ...to, r: 6, fill: null, ink: 'ink', width: 2, dash: [] },
    )
  }
  return shapes
}

export interface DrawnMessage {
  readonly from: number
  readonly to: number
  readonly isLost: boolean
  readonly ink: Ink
}

/** More messages than this cannot be told apart. */
const MAX_MESSAGES = 200

/**
 * Selects the messages to animate on the way from one sample to the next: one node's own, and those whose
 * sender had the followed stamp and whose receiver did not, even if another message arrived first.
 */
export function messagesToDraw(
  before: RoundSample,
  { calls, lost }: RoundSample,
  node: number,
  stamp: number | null,
): readonly DrawnMessage[] {
  const first = stamp === null ? before.stamps.length : stampIndexIn(before, stamp)
  const hasUpdate = (holder: number): boolean => (before.has[holder] as number) >= first
  const [carriers, own]: [DrawnMessage[], DrawnMessage[]] = [[], []]
  lost.forEach((isLost, message) => {
    const from = calls[2 * message] as number
    const to = calls[2 * message + 1] as number
    if (hasUpdate(from) && !hasUpdate(to)) carriers.push({ from, to, isLost: isLost === 1, ink: 'follow' })
    else if (from === node || to === node) own.push({ from, to, isLost: isLost === 1, ink: 'ink' })
  })
  return [...thinOut(carriers, MAX_MESSAGES), ...thinOut(own, MAX_CONTACTS)]
}

function thinOut<Item>(items: readonly Item[], max: number): readonly Item[] {
  const every = Math.ceil(items.length / max)
  return items.filter((_, index) => index % every === 0)
}

/** Draws messages at a progress from 0 to 1. A sample has no times, so all take the whole round. */
export function messageShapes(messages: readonly DrawnMessage[], progress: number, grid: Grid): Scene {
  return messages.map(({ from, to, isLost, ink }): Shape => {
    const [start, end] = [placeOf(grid, from), placeOf(grid, to)]
    if (isLost && progress > LOST_AT) return lossAt(between(start, end, LOST_AT))
    const length = Math.hypot(end.x - start.x, end.y - start.y) || 1
    const heading = { dx: (end.x - start.x) / length, dy: (end.y - start.y) / length }
    const body = {
      size: ink === 'follow' ? 3 : 4.9,
      tail: Math.min(36, progress * length),
      look: 'letter',
      letter: null,
      ink,
    } as const
    return { shape: 'envelope', ...between(start, end, progress), ...heading, ...body }
  })
}
