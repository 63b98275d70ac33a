/**
 * Animates a single message over the faded graph. A card with a copy of its entries lifts off the sender's
 * list, flies to the receiver's, and is merged into it. The card covers neither node on its way, and lands
 * clear of their lists.
 */

import { cross, range } from 'd3'
import { LOST_AT } from '../../../model/cluster.ts'
import type { Merge } from '../../../model/lists/member-lists.ts'
import { pointOn } from '../../../ui/draw/curve.ts'
import {
  type Box,
  boxAround,
  centreOf,
  clamp,
  clampBox,
  distance,
  moved,
  type Point,
  type Size,
  scaled,
} from '../../../ui/draw/geometry.ts'
import { createPen, type Pen } from '../../../ui/draw/pen.ts'
import { firstClear } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { type TextBox, textTag } from '../../../ui/draw/text-box.ts'
import { clearPlace, flightBetween, hidesNode } from '../card-placement.ts'
import { squareAt } from '../layout/list-placement.ts'
import { eased, routeBetween, routeFraction } from '../routes.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import { type MergeBlock, mergeBlockOf } from '../tables/merge-block.ts'
import type { TableInput } from '../tables/table.ts'
import { badgeShapes } from './badges.ts'
import { listBoxesOf, listBoxOf, listShapes } from './lists.ts'

export interface ExchangeScene {
  /**
   * The boxes of the message card and the receiver's list. Text underneath them is removed from the scene.
   */
  readonly covers: readonly Box[]
  readonly groups: readonly Group[]
}

/** The start and end of each phase of the animation, as fractions of its duration. */
const LIFT = [0, 0.08] as const
export const FLIGHT = [0.12, 0.52] as const
const MERGE = [0.55, 1] as const
/** The fraction of its flight that the card covers during the LIFT phase. */
const LIFTED = 0.02
/** How far from the sender's ring a copy starts if it grows out of the node, in pixels. */
const START_GAP = 8
/** The points of the arrow that a card and its tab avoid, as fractions of its length. */
const ARROW_SHARES = [0.1, 0.3, 0.5, 0.7, 0.85, 0.97]
/** The smaller forms of the merge block to try, in order, if the block would cover a node. */
const COMPACT_FORMS = [
  { compactScale: 1 },
  { compactScale: 1, omitsNames: true },
  { compactScale: 0.85, omitsNames: true },
]

/**
 * Returns the scene for the current progress of the step. The message card avoids covering the boxes in
 * `labels`.
 */
export function exchangeScene(
  input: SceneInput,
  tables: TableInput,
  merge: Merge,
  labels: readonly Box[],
): ExchangeScene {
  const { t, cluster, level, progress } = input
  const { flight, isLost, sentChanges } = merge
  const { from, to } = flight
  const whole = mergeBlockOf(input, tables, merge)
  // A message to a node that is down travels the whole way. Any other lost message stops half-way.
  const reach = isLost && merge.merged.frame.up[to] === 1 ? LOST_AT : 1
  const route = routeBetween(input, from, to)
  const end = pointOn(route, routeFraction(input, route, reach))
  const ownBox = listBoxOf(input, to)
  const isMovedList = whole.list !== null && level === 'table' && ownBox !== null
  const place = (mergeBlock: MergeBlock) => ({
    mergeBlock,
    ...restingPlaces(input, merge, mergeBlock, end, isMovedList ? ownBox : null, labels),
  })
  let placed = place(whole)
  const gap = distance(placed.card, placed.block)
  if (placed.card.y !== placed.block.y || gap > placed.card.width) {
    // The card is not next to the table. Try it without names: the aligned table has them, and a narrower
    // card may fit closer.
    const narrow = place(mergeBlockOf(input, tables, merge, { omitsNames: true }))
    const isInLine = narrow.card.y === narrow.block.y
    if (isInLine && distance(narrow.card, narrow.block) < gap / 2) placed = narrow
  }
  const mayShrink = whole.list !== null && level !== 'table' && !tables.lists.table
  for (const form of mayShrink ? COMPACT_FORMS : []) {
    const isTooSmall = form.compactScale < 1 && form.compactScale * whole.scale < 1
    if (isTooSmall || !hidesNode(input, placed.block)) break
    const compact = place(mergeBlockOf(input, tables, merge, form))
    if (!hidesNode(input, compact.block)) placed = compact
  }
  const { mergeBlock, block, card } = placed
  const { scale, copy, list, anchor } = mergeBlock

  const lifted = LIFTED * eased(progress.step, ...LIFT)
  const flown = eased(progress.step, ...FLIGHT)
  const merged = clamp((progress.step - MERGE[0]) / (MERGE[1] - MERGE[0]), 0, 1)
  const senderBox = listBoxOf(input, from)
  const half = { x: (copy.width / 2) * scale, y: (copy.height / 2) * scale }
  // If the sender has no table to start from, the card starts at the edge of the node.
  const start =
    senderBox && level === 'table'
      ? moved(moved(centreOf(senderBox), anchor, -scale), half)
      : routeBetween(input, from, to, START_GAP)[0]
  const copyBox = flightBetween(input, start, card, [from, to])(lifted + (1 - LIFTED) * flown)

  const groups: Group[] = []
  const add = (kind: string, label: string | null, shapes: readonly Shape[]): void =>
    void groups.push({ kind: `merge ${kind}`, label, shapes })
  const drawn = (box: Box, width: number, draw: (pen: Pen, merged: number) => void): Shape[] => {
    const shapes: Shape[] = []
    draw(createPen(shapes, box, box.width / width), merged)
    return shapes
  }
  add('sender', cluster.lists?.title(from) ?? null, [
    ...listShapes(input, { ...tables, changes: sentChanges }, from),
    ...badgeShapes(input, from),
  ])
  const covers = [copyBox]
  if (!isMovedList)
    add('own', cluster.lists?.title(to) ?? null, [
      ...listShapes(input, tables, to),
      ...badgeShapes(input, to),
    ])
  const listRest = list && { ...moved(block, list, scale), ...scaled(list, scale) }
  if (listRest) {
    const listBox = isMovedList
      ? flightBetween(input, centreOf(ownBox), listRest, [from, to])(eased(progress.step, 0, FLIGHT[0] + 0.1))
      : listRest
    add('receiver', t.merge.receiver(to), drawn(listBox, list.width, mergeBlock.drawList))
    covers.push(listBox)
  }
  add('message', t.merge.message, drawn(copyBox, copy.width, mergeBlock.drawCopy))
  if (merge.sentNote) {
    const lists = listBoxesOf(input, isMovedList ? [from] : [from, to])
    const texts = [...lists, ...labels, ...(listRest ? [listRest] : [])]
    const rest = placeTab(input, [from, to], tabOf(merge.sentNote, scale), card, texts)
    // The tab is part of the card, so it moves and shrinks with it.
    const share = copyBox.width / card.width
    const corner = moved(copyBox, { x: rest.x - card.x, y: rest.y - card.y }, share)
    add('sent', null, tabOf(merge.sentNote, scale * share).at(corner))
    covers.push({ ...corner, ...scaled(rest, share) })
  }
  const copyAt = { x: (card.x - block.x) / scale, y: (card.y - block.y) / scale }
  add(
    'steps',
    null,
    drawn(block, mergeBlock.size.width, (pen) => mergeBlock.drawSteps(pen, merged, copyAt)),
  )
  return { covers, groups }
}

function tabOf(text: string, scale: number): TextBox {
  return textTag({ text, size: 11 }, scale, { fill: 'panel', ink: 'ink', line: 1.25, radius: 6 })
}

/**
 * Places the tab that says when the message was sent, on a free edge of the card's resting box. The text is
 * not a line of the card, because on a phone a larger card would push the merge away from its receiver.
 */
function placeTab(
  input: SceneInput,
  involved: readonly [from: number, to: number],
  { width, height }: Size,
  card: Box,
  texts: readonly Box[],
): Box {
  const { plotArea, tools = [] } = input.viewport
  const places = cross(
    [card.y + card.height, card.y - height],
    [card.x + card.width - width, card.x],
    (y, x) => ({ x, y, width, height }),
  )
  const bodies = input.positions.map((position) => squareAt(position, input.radius))
  const ends = involved.map((node) => bodies[node] as Box)
  const route = routeBetween(input, ...involved)
  const arrow = ARROW_SHARES.map((share) => squareAt(pointOn(route, share), 6))
  return (
    firstClear(places, [...bodies, ...tools, ...texts, ...arrow], plotArea) ??
    firstClear(places, [...bodies, ...tools, ...texts], plotArea) ??
    firstClear(places, [...ends, ...tools, ...texts], plotArea) ??
    clearPlace(input, places[0] as Box, { involved, texts: [card, ...texts] })
  )
}

/**
 * Places the message card and the receiver's list as one block, as close as possible to the list that it replaces
 * or, if there is none, to the end of the message's flight.
 */
function restingPlaces(
  input: SceneInput,
  { flight }: Merge,
  mergeBlock: MergeBlock,
  end: Point,
  replaced: Box | null,
  labels: readonly Box[],
): { readonly block: Box; readonly card: Box } {
  const { from, to } = flight
  const { scale, list } = mergeBlock
  const size = scaled(mergeBlock.size, scale)
  const lists = listBoxesOf(input, replaced ? [from] : [from, to])
  const route = routeBetween(input, from, to)
  // A merge can add rows or a column, so in its original place the table may leave the picture or cover a node.
  const inPlace = list && replaced && clampBox({ ...replaced, ...scaled(list, scale) }, input.viewport.size)
  const wanted =
    list && inPlace ? moved(inPlace, list, -scale) : boxAround(list ? positionOf(input, to) : end, size)
  const obstacles = {
    involved: [from, to],
    texts: [...lists, ...labels, ...(list ? [] : [squareAt(end, 10)])],
    arrow: ARROW_SHARES.map((share) => pointOn(route, share)),
  }
  const cardSize = scaled(mergeBlock.copy, scale)
  const block = clearPlace(input, { ...wanted, ...size }, obstacles)
  const bodies = input.positions.map((position) => squareAt(position, input.radius))
  const mayStay = replaced && inPlace && firstClear([inPlace], bodies) && input.viewport.zoom.k === 1
  if (!mayStay || distance(block, wanted) < replaced.width) return { block, card: { ...block, ...cardSize } }
  // The block is so far away that the table would seem to be another node's. Look for a place at the table's
  // own height, which may exist on a phone.
  const { plotArea, tools = [] } = input.viewport
  const shifted = range(0, replaced.width / 2).map((shift) => ({ ...wanted, ...size, x: wanted.x + shift }))
  const inLine = firstClear(shifted, [...bodies, ...tools, ...obstacles.texts], plotArea)
  if (inLine) return { block: inLine, card: { ...inLine, ...cardSize } }
  // Otherwise leave the table where it is, and place the card separately, without aligning their rows.
  const card = clearPlace(
    input,
    { ...wanted, ...cardSize },
    { ...obstacles, texts: [...obstacles.texts, inPlace] },
  )
  return { block: { ...wanted, ...size }, card }
}
