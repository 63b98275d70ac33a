/**
 * Places and draws the speech bubbles that replace the nodes' cards: a label with the focus member's actual
 * state, and bubbles with the other nodes' beliefs about it. Bubbles are placed for the nodes' resting
 * positions, and then offset to follow the moving nodes.
 */
import { cross, polygonContains, polygonHull, range, sort } from 'd3'
import { claimKindOf, initiatorOf, reasonOf, subjectOf } from '../../../model/cards/claims.ts'
import { accuses, type Stance } from '../../../model/cards/stance.ts'
import { type ActualState, isCrowded } from '../../../model/cluster.ts'
import {
  type Box,
  boxAround,
  centreOf,
  centroid,
  clamp,
  clampBox,
  contains,
  directionOf,
  moved,
  overlaps,
  type Point,
  type Size,
  scaled,
} from '../../../ui/draw/geometry.ts'
import { firstClear } from '../../../ui/draw/placement.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { type Board, type Bubble, createBoard, SHIFTS } from '../bubble-board.ts'
import { type Balloon, balloon, claimBubble, SIGN_SIZE, signBubble, wordBubble } from '../bubble-shapes.ts'
import { squareAt } from '../layout/list-placement.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import type { Speech } from '../speech.ts'
import { labelledStopped } from './outlines.ts'
import { sharedBubble, signKey } from './shared-bubbles.ts'

/** Lengths are in pixels at scale 1. */
const TAIL = 5
const MAX_OUTSIDE_TAIL = 40
const TEXT_SIZES = { truth: 14, compactTruth: 11.5, label: 11, words: 12, compactWords: 10.5 }
/** Symbol bubbles shrink when neighbouring nodes are closer than this many pixels. */
const FULL_SIGN_SPACING = 27

/**
 * The colour of the actual state's label. A running member gets green, because a black label suggests that it
 * is dead.
 */
const TRUTH_FILLS: Partial<Record<ActualState, Ink>> = { running: 'okText', killed: 'alarmText' }

const UP = { x: 0, y: -1 }
const DOWN = { x: 0, y: 1 }
const SIDES = [1, -1].map((x) => ({ x, y: 0 }))
const CORNERS = cross([-1, 1], [1, -1], (y, x) => ({ x, y }))

/** Returns the bubbles in the order in which they were placed. They avoid the boxes in `covered`. */
export function bubblesOf(input: SceneInput, covered: readonly Box[] = []): Bubble[] {
  const { cluster, speech, viewport, muted } = input
  if (!speech) return []
  const board = createBoard(input, covered)
  const isShown = ({ belief }: Stance): boolean => !muted.beliefs.has(belief)
  const named = new Set([...(cluster.topicSides ? [] : [cluster.focus]), ...labelledStopped(input)])
  // In a tree the initiator gets no bubble, because it is the root and has arrows on all sides.
  const initiator = input.layoutName === 'tree' ? null : initiatorOf(cluster)
  const own = speech.own.filter((stance) => stance.node !== initiator?.node && isShown(stance))
  // A large partitioned cluster uses symbols, because its texts would not fit.
  const form = isCrowded(cluster) && cluster.topicSides ? 'signs' : speech.form
  const bubbles = [
    ...[...named].flatMap((node) => truthLabel(board, node) ?? []),
    ...speech.shared
      .filter(({ stances }) => stances.some(isShown))
      .map((group) => sharedBubble(board, group.stances)),
    ...(form === 'signs' ? signKey(board, speech.own.filter(isShown).filter(accuses)) : []),
    ...(initiator && isShown(initiator) ? ownBubble(board, initiator, 'reasons') : []),
    ...own.flatMap((stance) => ownBubble(board, stance, form)),
  ]
  return bubbles.filter(
    ({ node }) => node === null || contains({ x: 0, y: 0, ...viewport.size }, positionOf(input, node)),
  )
}

/**
 * Returns the SVG groups of the bubbles that have text; symbol bubbles go on the canvas. The order is
 * reversed, so that the first bubbles placed are drawn above the tails of later ones.
 */
export function bubbleGroups(bubbles: readonly Bubble[]): Group[] {
  return bubbles
    .filter(({ form }) => form !== 'sign')
    .reverse()
    .map(({ form, shapes }) => ({ kind: `bubble-${form}`, label: null, shapes }))
}

function truthLabel(board: Board, node: number): Bubble | null {
  const { cluster, t } = board.input
  const name = cluster.name(node)
  const text = cluster.observes(node)
    ? (t.sentences.running(name)[0] as string)
    : `${name} ${cluster.note(node)}`
  if (node !== cluster.focus || cluster.topicSides) {
    const tag = textTag({ text, size: TEXT_SIZES.label, bold: true }, board.scale, { ink: 'soft' })
    return placeBubble(board, node, 'truth', balloon(tag, 'soft'))
  }
  const fill = TRUTH_FILLS[cluster.state(node)] ?? 'ink'
  const size = TEXT_SIZES[board.isCompact ? 'compactTruth' : 'truth']
  const style = { fill, lineHeight: 1.4 * size, padding: { x: 7, y: 0 } } as const
  const tag = textTag({ text, size, ink: 'paper', bold: true }, board.scale, style)
  return placeBubble(board, node, 'truth', balloon(tag, fill))
}

/**
 * Returns a node's bubble in the longest form that fits: with a reason, as words, or as a symbol. A node that
 * accuses nobody gets words or no bubble.
 */
function ownBubble(board: Board, stance: Stance, form: Speech['form']): Bubble[] {
  const worded =
    (form === 'reasons' && accuses(stance) && reasonBubble(board, stance)) ||
    (form !== 'signs' && shortBubble(board, stance))
  if (worded) return [worded]
  return accuses(stance) ? [placeSignBubble(board, stance, form !== 'signs')] : []
}

/**
 * Returns a bubble with a belief and its reason. The text names the node, because the bubble may be placed
 * far from it.
 */
function reasonBubble(board: Board, stance: Stance): Bubble | null {
  const { cluster, t } = board.input
  const claim = t.sentences.one(stance.node, wordingOf(board.input, stance)[0] as string)
  const style = { scale: board.scale, isCompact: board.isCompact || isCrowded(cluster) }
  return placeBubble(
    board,
    stance.node,
    'reason',
    claimBubble(claim, reasonOf(cluster, [stance], t), stance.belief, style),
  )
}

/**
 * Returns the candidate boxes at `gap` pixels from a node. Except in a honeycomb, outward ones come first,
 * because the arrows are on the inside.
 */
function placesAround({ input, positions, area }: Board, node: number, gap: number, size: Size): Box[] {
  const position = positions[node] as Point
  const outwards = directionOf(centroid(positions), position)
  const inwardness = ({ x, y }: Point): number => -(x * outwards.x + y * outwards.y) / Math.hypot(x, y)
  const all = [UP, DOWN, ...SIDES, ...CORNERS]
  const ways = input.layout.isHoneycomb ? all : sort(all, inwardness)
  return ways.flatMap((way) => {
    const box = besideNode(position, way, gap, size)
    if (way.x !== 0) return box
    return SHIFTS.map((share) => ({
      ...box,
      x: clamp(box.x + share * box.width, 2, area.width - box.width - 2),
    }))
  })
}

/**
 * Places a bubble as close to its node as possible without covering anything. It prefers the space outside
 * the cluster, even if that needs a longer tail. Returns null if there is no free place.
 */
function placeBubble(board: Board, node: number, form: Bubble['form'], text: Balloon): Bubble | null {
  const { input, positions, bodies, taken, area, scale } = board
  const nearest = input.radius + TAIL * scale
  const placesUpTo = (gap: number): Box[] =>
    range(nearest, gap, 9).flatMap((each) => placesAround(board, node, each, text))
  const clearOfNeighbours = (): Box | undefined => {
    const others = positions.filter((_, other) => other !== node)
    const surroundings = others.map((other) => squareAt(other, 0.5 * input.spacing))
    return firstClear(placesAround(board, node, nearest, text), [...taken, ...surroundings], area)
  }
  const outside = (): Box | undefined => {
    const hull = polygonHull(positions.map(({ x, y }) => [x, y])) ?? []
    const isOutside = (box: Box): boolean =>
      hull.length === 0 || !polygonContains(hull, [centreOf(box).x, centreOf(box).y])
    return firstClear(
      placesUpTo(nearest + MAX_OUTSIDE_TAIL * scale).filter(isOutside),
      [...taken, ...bodies],
      area,
    )
  }
  const place =
    (input.layout.isHoneycomb ? clearOfNeighbours() : outside()) ??
    firstClear(placesUpTo(area.height / 2), [...taken, ...bodies], area) ??
    // The actual state must be shown, even if its label covers something.
    (form === 'truth' && placesAround(board, node, nearest, text)[0])
  if (!place) return null
  taken.push(place)
  return attach(board, node, form, place, text.draw)
}

function wordingOf({ cluster, t }: SceneInput, stance: Stance): readonly string[] {
  return t.sentences.claims[claimKindOf(cluster, stance)](subjectOf(cluster, [stance], t))
}

/** Returns a bubble with the belief in a few words, or null if that does not fit right beside the node. */
function shortBubble(board: Board, stance: Stance): Bubble | null {
  const { input, positions, bodies, taken, area, scale } = board
  const { node } = stance
  const isSmall = board.isCompact || isCrowded(input.cluster)
  const style = { scale, lineHeight: isSmall ? 15 : 19, radius: 6, padding: { x: isSmall ? 2.5 : 5, y: 0 } }
  const gap = input.radius + TAIL * scale
  const wording = wordingOf(input, stance)
  for (const text of isSmall ? wording.slice(-1) : wording) {
    const bubble = wordBubble(
      [{ text, size: TEXT_SIZES[isSmall ? 'compactWords' : 'words'] }],
      stance.belief,
      style,
    )
    const places = placesAround(board, node, gap, bubble)
    // Test only nearby obstacles, because a large cluster has hundreds.
    const surroundings = squareAt(positions[node] as Point, gap + bubble.width + bubble.height)
    const near = [...taken, ...bodies].filter((box) => overlaps(box, surroundings))
    const place = firstClear(places, near, area)
    if (!place) continue
    taken.push(place)
    return attach(board, node, 'words', place, bubble.draw)
  }
  return null
}

/**
 * Returns a bubble with only a symbol. Symbols are too small to overlap each other, so one is recorded as an
 * obstacle only if `isAmongWords`.
 */
function placeSignBubble(board: Board, stance: Stance, isAmongWords: boolean): Bubble {
  const { input, positions, taken, scale } = board
  const size = scaled(SIGN_SIZE, Math.min(scale, input.spacing / FULL_SIGN_SPACING))
  const placeAt = (way: Point): Box =>
    besideNode(positions[stance.node] as Point, way, input.radius + 0.15 * size.height, size)
  const usual = placeAt(CORNERS[0] as Point)
  const place = firstClear([usual], taken) ?? firstClear([...SIDES, ...CORNERS].map(placeAt), taken) ?? usual
  if (isAmongWords) taken.push(place)
  return attach(board, stance.node, 'sign', place, (box, tip) => signBubble(box, tip, stance.belief))
}

/** Returns the bubble drawn at `place`, offset by its node's current distance from the resting position. */
function attach(board: Board, node: number, form: Bubble['form'], place: Box, draw: Balloon['draw']): Bubble {
  const { input, positions } = board
  const position = positionOf(input, node)
  const shift = moved(position, positions[node] as Point, -1)
  const box = clampBox({ ...place, ...moved(place, shift) }, input.viewport.size)
  const nearest = {
    x: clamp(position.x, box.x, box.x + box.width),
    y: clamp(position.y, box.y, box.y + box.height),
  }
  return {
    node,
    form,
    box,
    shapes: draw(box, moved(position, directionOf(position, nearest), 0.85 * input.radius)),
  }
}

/** Returns a box whose nearest edge or corner is `gap` pixels from a point. The coordinates of `way` are −1, 0 or 1. */
function besideNode(position: Point, way: Point, gap: number, size: Size): Box {
  const edge = moved(position, way, gap / Math.hypot(way.x, way.y))
  return boxAround({ x: edge.x + (way.x * size.width) / 2, y: edge.y + (way.y * size.height) / 2 }, size)
}
