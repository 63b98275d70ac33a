/**
 * Draws what stands beside the nodes of a crowd: the focus member's true state, and a bubble for each node's own belief.
 * They are placed where the nodes will come to rest, and move with them.
 */
import { cross, range } from 'd3'
import { initiatorsOf } from '../../../model/cards/group-cards.ts'
import { type Stance, stancesOf } from '../../../model/cards/stance.ts'
import type { ActualState } from '../../../model/cluster.ts'
import { REMOVED, SUSPECT } from '../../../sim/core/members/belief.ts'
import {
  type Box,
  boxAround,
  clamp,
  clampBox,
  contains,
  directionOf,
  moved,
  type Point,
  type Size,
  scaled,
} from '../../../ui/draw/geometry.ts'
import { firstClear } from '../../../ui/draw/placement.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { type Balloon, balloon, SIGN_SIZE, signBubble, wordBubble } from '../bubble-shapes.ts'
import { squareAt } from '../layout/list-placement.ts'
import { project } from '../layout/projection.ts'
import { positionOf, type SceneInput, showsBubbles } from '../scene-input.ts'
import { fewStopped } from './outlines.ts'

export interface Bubble {
  readonly node: number
  /** `truth` is the label of a node's actual state. `cause` says that the node began a suspicion. */
  readonly form: 'truth' | 'cause' | 'words' | 'sign'
  readonly box: Box
  readonly shapes: readonly Shape[]
}

/** What has been placed so far, with the nodes at rest. */
interface Board {
  readonly input: SceneInput
  readonly positions: readonly Point[]
  readonly bodies: readonly Box[]
  readonly taken: Box[]
  readonly area: Box
  readonly scale: number
}

/** Lengths are in pixels at scale 1. */
const TAIL = 4
const TEXT_SIZES = { truth: 14, compactTruth: 11.5, label: 11, words: 10.5 }
/** Signs shrink when the nodes are closer than this. */
const FULL_SIGN_SPACING = 27

/** A black label is read as a death notice. */
const TRUTH_FILLS: Partial<Record<ActualState, Ink>> = { running: 'okText', killed: 'alarmText' }

const UP = { x: 0, y: -1 }
const DOWN = { x: 0, y: 1 }
const SIDES = [1, -1].map((x) => ({ x, y: 0 }))
const CORNERS = cross([-1, 1], [1, -1], (y, x) => ({ x, y }))

/** Returns them in the order in which they get room. They keep clear of the boxes in `covered`. */
export function bubblesOf(input: SceneInput, covered: readonly Box[]): Bubble[] {
  const { cluster, speech, viewport, muted, radius } = input
  const { groupPlaces, tools = [], room, size } = viewport
  if (!showsBubbles(input) || !speech || !groupPlaces) return []
  const positions = input.layout.positions.map((position) => project(input.projection, position))
  const board: Board = {
    input,
    positions,
    bodies: positions.map((position) => squareAt(position, radius)),
    taken: [...covered, ...tools, ...groupPlaces.boxes.values()],
    area: { x: 0, y: 0, width: size.width, height: room.y + room.height },
    scale: Math.max(1, groupPlaces.scale),
  }
  const named = new Set([...(cluster.topicSides ? [] : [cluster.focus]), ...fewStopped(cluster)])
  // The card counts any later nodes whose own probe failed too.
  const causes = muted.beliefs.has(SUSPECT) ? [] : initiatorsOf(cluster).slice(0, 1)
  const own = speech.own.filter(({ node, belief }) => !causes.includes(node) && !muted.beliefs.has(belief))
  // In a partition, each node speaks of other members, which takes too many words.
  const mayHaveWords = speech.areFew && !cluster.topicSides
  const bubbles = [
    ...[...named].map((node) => truthLabel(board, node)),
    ...causes.map((node) => causeLabel(board, node)),
    ...own.map((stance) => (mayHaveWords && words(board, stance)) || sign(board, stance, mayHaveWords)),
  ]
  return bubbles.filter(({ node }) => contains({ x: 0, y: 0, ...size }, positionOf(input, node)))
}

/** Signs have no text, so they go on the canvas. The first to get room is drawn last, above any tail. */
export function bubbleGroups(bubbles: readonly Bubble[]): Group[] {
  return bubbles
    .filter(({ form }) => form !== 'sign')
    .reverse()
    .map(({ form, shapes }) => ({ kind: `bubble-${form}`, label: null, shapes }))
}

function truthLabel(board: Board, node: number): Bubble {
  const { cluster, viewport, t } = board.input
  const name = cluster.name(node)
  const text = cluster.observes(node) ? t.sentences.bubbles.running(node) : `${name} ${cluster.note(node)}`
  if (node !== cluster.focus || cluster.topicSides) {
    const tag = textTag({ text, size: TEXT_SIZES.label, bold: true }, board.scale, { ink: 'soft' })
    return label(board, node, 'truth', balloon(tag, 'soft'))
  }
  const fill = TRUTH_FILLS[cluster.state(node)] ?? 'ink'
  const size = TEXT_SIZES[viewport.groupPlaces?.isCompact ? 'compactTruth' : 'truth']
  const style = { fill, lineHeight: 1.25 * size, padding: { x: 7, y: 0 } } as const
  const tag = textTag({ text, size, ink: 'paper', bold: true }, board.scale, style)
  return label(board, node, 'truth', balloon(tag, fill))
}

function causeLabel(board: Board, node: number): Bubble {
  const { cluster, t } = board.input
  const line = { text: t.sentences.bubbles.cause(node, cluster.focus), size: TEXT_SIZES.label, bold: true }
  const style = { scale: board.scale, lineHeight: 15, radius: 6, padding: { x: 4, y: 0 } }
  return label(board, node, 'cause', wordBubble([line], stancesOf(cluster)[node] as Stance, style))
}

/** Places a label as close to its node as it can be without covering anything. Open ground is better than a gap between rows. */
function label(board: Board, node: number, form: Bubble['form'], text: Balloon): Bubble {
  const { input, positions, bodies, taken, area, scale } = board
  const position = positions[node] as Point
  const nearest = input.radius + TAIL * scale
  const placesAt = (gap: number): Box[] =>
    [DOWN, UP, ...SIDES, ...CORNERS].map((way) => {
      const box = besideNode(position, way, gap, text)
      return way.x === 0 ? { ...box, x: clamp(box.x, 2, area.width - box.width - 2) } : box
    })
  const others = positions.filter((_, other) => other !== node)
  const surroundings = others.map((other) => squareAt(other, 0.5 * input.spacing))
  const place =
    firstClear(placesAt(nearest), [...taken, ...surroundings], area) ??
    firstClear(range(nearest, area.height / 2, 9).flatMap(placesAt), [...taken, ...bodies], area) ??
    (placesAt(nearest)[0] as Box)
  taken.push(place)
  return attach(board, node, form, place, text.draw)
}

function wordingOf({ cluster, t }: SceneInput, { kind, belief, member }: Stance): readonly string[] {
  if (kind === 'suspect') return t.sentences.bubbles.suspect(member)
  // A member that left is not called dead. The node may only have timed out, so it does not say "has left" either.
  const isGone = belief === REMOVED && cluster.state(member) === 'left'
  return t.sentences.bubbles[isGone ? 'removed' : 'failed'](member)
}

/** Returns null if the words have no room above or below the node. */
function words(board: Board, stance: Stance): Bubble | null {
  const { input, positions, bodies, taken, area, scale } = board
  const { node } = stance
  const style = { scale, lineHeight: 15, radius: 6, padding: { x: 2.5, y: 0 } }
  for (const [way, text] of cross([UP, DOWN], wordingOf(input, stance))) {
    const bubble = wordBubble([{ text, size: TEXT_SIZES.words }], stance, style)
    const middle = besideNode(positions[node] as Point, way, input.radius + TAIL * scale, bubble)
    const places = [0, 0.2, -0.2].map((share) => ({ ...middle, x: middle.x + share * middle.width }))
    const place = firstClear(places, [...taken, ...bodies], area)
    if (!place) continue
    taken.push(place)
    return attach(board, node, 'words', place, bubble.draw)
  }
  return null
}

/** Signs do not meet each other, so only words need to know where they are. */
function sign(board: Board, stance: Stance, isAmongWords: boolean): Bubble {
  const { input, positions, taken, scale } = board
  const size = scaled(SIGN_SIZE, Math.min(scale, input.spacing / FULL_SIGN_SPACING))
  const placeAt = (way: Point): Box =>
    besideNode(positions[stance.node] as Point, way, input.radius + 0.15 * size.height, size)
  const usual = placeAt(CORNERS[0] as Point)
  const place = firstClear([usual], taken) ?? firstClear([...SIDES, ...CORNERS].map(placeAt), taken) ?? usual
  if (isAmongWords) taken.push(place)
  return attach(board, stance.node, 'sign', place, (box, tip) => signBubble(box, tip, stance))
}

/** Moves a place along with its node, and draws the bubble there. */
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
