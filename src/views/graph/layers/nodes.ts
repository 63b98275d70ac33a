/**
 * Draws the nodes. A node's body shows its actual state and its shade, and where no entries are shown, its ring
 * shows what the others believe about it. When the cluster is viewed as one observer, both show that observer's belief.
 */

import { greatest, min, range } from 'd3'
import { BELIEF_LOOKS, lookOf } from '../../../model/belief-look.ts'
import { type Cluster, isNewHolder, perMoment, wrongVerdict } from '../../../model/cluster.ts'
import { LIVE } from '../../../sim/core/members/belief.ts'
import {
  type Box,
  boxAround,
  centroid,
  clampBox,
  contains,
  directionOf,
  moved,
  offsetFrom,
  type Point,
  type Size,
} from '../../../ui/draw/geometry.ts'
import { createPen, MIN_TEXT_PX, textWidth } from '../../../ui/draw/pen.ts'
import { firstClear } from '../../../ui/draw/placement.ts'
import { type Dots, type Ink, outlinedRect, type Shape } from '../../../ui/draw/shape.ts'
import { drawWrongSign } from '../../beliefs/label.ts'
import { NAMED_RADIUS } from '../layout/fit.ts'
import { polar } from '../layout/homes.ts'
import { MAX_LINKED } from '../layout/links.ts'
import { distanceToBox, listBox, OUTLINE_REACH, RING_REACH, squareAt } from '../layout/list-placement.ts'
import { eased } from '../routes.ts'
import { positionOf, radiusOf, type SceneInput, showsEntries } from '../scene-input.ts'
import { sidesShown } from '../walls.ts'
import { addBelievedBody, addIdleBody, bodyLabel, disc } from './body.ts'
import { addLetter, hasWall } from './faults.ts'
import { addRing, type RingPart, ringsShown } from './ring.ts'
import { hasRoundMark } from './spread.ts'
import { marksWrongNodes } from './wrong-marks.ts'

/**
 * The smallest radius, in pixels, at which the dial's nodes get an outline. Smaller ones are painted as
 * batches of dots.
 */
const OUTLINED_RADIUS = 7
/**
 * The smallest radius, in pixels, of a node with a state symbol, so that it is visible even among tiny dots.
 */
const SYMBOL_RADIUS = 4
const MIN_DOT_RADIUS = 0.9
const DOT_TINTS = 8
const DOT_FILLS: readonly Ink[] = [
  'removed',
  'follow',
  'live',
  BELIEF_LOOKS.verdict.fill,
  BELIEF_LOOKS['wrong verdict'].fill,
]
const MIN_WRONG_RADIUS = 5
const MAX_LETTERED_ON_DIAL = 12

export interface NodeShapes {
  readonly dots: readonly Shape[]
  /** The shapes of each visible node that is not drawn in a batch of dots. */
  readonly bodies: ReadonlyMap<number, Shape[]>
}

export function nodeShapes(input: SceneInput): NodeShapes {
  const { cluster, radius, viewport, layoutName } = input
  const margin = 12 * radius + 100
  const sight = {
    x: -margin,
    y: -margin,
    width: viewport.size.width + 2 * margin,
    height: viewport.size.height + 2 * margin,
  }
  const rings = ringsShown(input)
  const isDial = layoutName === 'age'
  const { batches, others } =
    isDial && radius < OUTLINED_RADIUS ? dotsOf(cluster) : { batches: [], others: cluster.order }
  const bodies = new Map<number, Shape[]>()
  for (const node of others) {
    if (!contains(sight, positionOf(input, node))) continue
    const shapes: Shape[] = []
    addNode(shapes, input, node, rings.get(node))
    addCornerMarks(shapes, input, node)
    bodies.set(node, shapes)
  }
  const dots = batches
    .filter(({ belief }) => !input.muted.beliefs.has(belief))
    .map(({ fill, tint, nodes }): Dots => {
      const points: number[] = []
      for (const node of nodes) {
        const { x, y } = positionOf(input, node)
        points.push(x, y)
      }
      return { shape: 'dots', points, r: Math.max(radius, MIN_DOT_RADIUS), fill, tint }
    })
  return { dots, bodies }
}

interface Batch extends Pick<Dots, 'fill' | 'tint'> {
  readonly belief: number
  readonly nodes: number[]
}

/**
 * Groups the dial's running nodes into batches of dots with the same style. `others` must be drawn
 * individually.
 */
const dotsOf = perMoment((cluster) => {
  const batches = new Map<number, Batch>()
  const others: number[] = []
  for (const node of cluster.order) {
    if (node === cluster.metric.centre || cluster.state(node) !== 'running') {
      others.push(node)
      continue
    }
    const belief = cluster.belief(node, cluster.focus)
    const shading = dotShading(cluster, node)
    // A tint is at most 1, so each combination of belief, fill and tint gets a different key.
    const key = 2 * DOT_FILLS.length * belief + 2 * DOT_FILLS.indexOf(shading.fill) + shading.tint
    const batch = batches.get(key) ?? { ...shading, belief, nodes: [] }
    batches.set(key, batch)
    batch.nodes.push(node)
  }
  return { batches: [...batches.values()], others }
})

/** Spreads out the middle shades, in which most entries of a large mesh lie. */
function withContrast(shade: number): number {
  return 0.2 * shade + 0.8 * eased(shade, 0.3, 0.85)
}

/** Returns a dot's colour. A dot has no outline, so its palest tint is darker than a body's. */
function dotShading(cluster: Cluster, node: number): Pick<Dots, 'fill' | 'tint'> {
  const look = lookOf(
    cluster.belief(node, cluster.focus),
    wrongVerdict(cluster, node, cluster.focus) !== null,
  )
  if (look.isSolid && cluster.detectsFailures && !cluster.spread) return { fill: look.fill, tint: 0.9 }
  const shade = cluster.metric.shade(node)
  const isListed = cluster.belief(node, cluster.focus) === LIVE && !cluster.spread
  if (shade === 0) return isListed ? { fill: 'live', tint: 0.8 } : { fill: 'removed', tint: 0.8 }
  return { fill: 'follow', tint: 0.45 + (0.55 * Math.ceil(shade * DOT_TINTS)) / DOT_TINTS }
}

function addNode(shapes: Shape[], input: SceneInput, node: number, ring?: readonly RingPart[]): void {
  const { cluster, observer, muted, level } = input
  const position = positionOf(input, node)
  const radius = radiusOf(input, node)
  const state = cluster.state(node)
  if (muted.down && state !== 'running' && state !== 'paused') {
    shapes.push(disc(position, radius, null, 'line', 1, [2, 4]))
    return
  }
  // Paint a background disc, so that links do not show in the gap between the body and its ring.
  if (ring && level !== 'dot') shapes.push(disc(position, radius * RING_REACH, 'paper', null))
  const name = (tint: number): void => {
    if (holdsName(input, node)) shapes.push(bodyLabel(position, cluster.name(node), radius, tint))
  }
  if (observer !== null && observer !== node) {
    const belief = cluster.belief(observer, node)
    const isWrong = wrongVerdict(cluster, observer, node) !== null
    if (!showsEntries(input))
      addRing(shapes, position, radius, [{ belief, count: 1 }], muted.beliefs, isWrong)
    if (addBelievedBody(shapes, position, radius, belief)) name(0)
  } else {
    if (ring) addRing(shapes, position, radius, ring, muted.beliefs, isWronglyJudged(cluster, node))
    // Protocols that detect no failures have no rings, so their bodies can be larger.
    const r = cluster.detectsFailures || input.layoutName === 'age' ? radius : 1.2 * radius
    if (state === 'running') {
      const shade = cluster.metric.shade(node)
      const tint = input.layout.isHoneycomb && cluster.lists?.drains ? withContrast(shade) : shade
      const isNew = cluster.spread !== null && isNewHolder(cluster.spread, node)
      if (isNew && node !== cluster.selected && radius >= OUTLINED_RADIUS)
        shapes.push(disc(position, r + 0.2 * radius, null, 'follow', radius / 11))
      shapes.push({ ...disc(position, r, 'follow', tint > 0 ? 'follow' : 'soft'), tint })
      name(tint)
    } else addIdleBody(shapes, position, Math.max(r, cluster.hasActualStates ? SYMBOL_RADIUS : 0), state)
  }
}

export function isWronglyJudged(cluster: Cluster, member: number): boolean {
  if (!cluster.hasActualStates || !['running', 'paused'].includes(cluster.state(member))) return false
  return cluster.order.some(
    (observer) => cluster.observes(observer) && wrongVerdict(cluster, observer, member),
  )
}

const isFocusWronglyJudged = perMoment((cluster) => isWronglyJudged(cluster, cluster.focus))

/** Whether the focus member wears the sign of a wrong verdict, because its accusers have no mark. */
export function hasWrongSign(input: SceneInput): boolean {
  const { cluster, observer } = input
  if (showsEntries(input) || cluster.spread) return false
  if (observer === null) return !marksWrongNodes(input) && isFocusWronglyJudged(cluster)
  return wrongVerdict(cluster, observer, cluster.focus) !== null
}

/** Draws that sign on a node's ring, clear of its list and its corner marks. */
function addWrongMark(shapes: Shape[], input: SceneInput, node: number): void {
  const size = Math.max(MIN_WRONG_RADIUS, 0.42 * radiusOf(input, node))
  drawWrongSign(createPen(shapes, besideNode(input, node, 0.5, -1.25), 1), { x: 0, y: 0 }, size)
}

/**
 * Returns a point near a node. `along` is the offset towards its list and `across` is sideways, both in node
 * radii.
 */
function besideNode(input: SceneInput, node: number, along: number, across: number): Point {
  const radius = radiusOf(input, node)
  return offsetFrom(
    positionOf(input, node),
    input.labelSides[node] ?? { x: 0, y: 1 },
    along * radius,
    across * radius,
  )
}

/**
 * Draws up to two small marks on a node: its letter in a partition, and the number of rounds
 * that the followed update took to reach it.
 */
function addCornerMarks(shapes: Shape[], input: SceneInput, node: number): void {
  const { cluster } = input
  const radius = radiusOf(input, node)
  const corner = (side: number): Point => besideNode(input, node, -0.61, 1.22 * side)
  const isUp = cluster.state(node) === 'running' || cluster.state(node) === 'paused'
  const side = cluster.size > MAX_LINKED || !isUp ? undefined : sidesShown(input)?.(node)
  // On a dial with many nodes, there is no room for letters between them.
  const isCramped = input.layoutName === 'age' && cluster.size > MAX_LETTERED_ON_DIAL
  const isLettered = radius >= NAMED_RADIUS && !isCramped
  // Nodes too small for a letter get a plain marker, and only on alternate sides, which is enough to tell
  // them apart.
  if (side !== undefined && !hasWall(input, side) && (isLettered || side % 2 === 0))
    addLetter(shapes, corner(1), side, isLettered ? Math.max(0.67, radius / 26) : Math.min(0.5, radius / 26))
  if (!hasRoundMark(input, node)) return
  const rounds = String(cluster.spread?.round(node))
  const r = Math.max(7, 0.42 * radius)
  // Outside the ring, the mark covers neither a neighbour nor an arrow.
  const position = positionOf(input, node)
  const isInGrid = cluster.topology.shape === 'grid'
  const outwards = input.labelSides[node] ?? directionOf(centroid(input.positions), position)
  const at =
    isInGrid || cluster.state(node) === 'paused' ? corner(-1) : moved(position, outwards, 1.1 * radius + r)
  shapes.push(disc(at, r, 'paper', 'follow', 1.25), bodyLabel(at, rounds, 1.45 * r, 0))
}

const TAG_SIZE = 13

/**
 * Outlines the observer and the selected nodes, and adds a name tag where a body is too small for its name. A node wears
 * one ring at most, so the outline of one that has a ring of beliefs is square.
 */
export function markShapes(input: SceneInput): Shape[] {
  const { cluster, observer, asked, viewport, layoutName } = input
  const shapes: Shape[] = []
  const { centre } = cluster.metric
  // Of several outlines for one node, the last wins.
  const dashes = new Map([
    [observer, [2, 5]],
    [asked, [5, 5]],
    [cluster.selected, []],
  ])
  for (const [node, dash] of dashes) {
    if (node === null) continue
    const [position, radius] = [positionOf(input, node), radiusOf(input, node)]
    const reach = Math.max((input.sizes?.reach ?? OUTLINE_REACH) * radius, radius + 5)
    const hasRing =
      observer === null ? ringsShown(input).has(node) : node !== observer && !showsEntries(input)
    if (hasRing)
      shapes.push({ ...outlinedRect(squareAt(position, reach + 1), 'ink', 2), dash, radius: reach / 4 })
    else shapes.push(disc(position, reach, null, 'ink', 2, dash))
  }
  if (hasWrongSign(input)) addWrongMark(shapes, input, cluster.focus)

  const tags: Box[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  const size = TAG_SIZE * viewport.textScale
  for (const node of new Set([centre, cluster.selected])) {
    const isSource = layoutName === 'tree' && node === cluster.spread?.origin
    if (node === null || (isNamed(input, node) && !isSource)) continue
    const name = isSource ? input.t.picture.following.labels.source(node) : cluster.name(node)
    const { x, y } = positionOf(input, node)
    const tag = { width: textWidth(name, size, true) + 8, height: 1.4 * size }
    const below = OUTLINE_REACH * radiusOf(input, node) + 5 + tag.height / 2
    const wanted = isSource
      ? clearestBox(input, node, tag)
      : clampBox(boxAround({ x, y: y + below }, tag), viewport.size)
    const box = firstClear([wanted], tags) ?? boxAround({ x, y: y - below }, tag)
    if (!contains({ x: 0, y: 0, ...viewport.size }, { x, y })) continue
    tags.push(box)
    const ink = node !== cluster.selected && cluster.metric.shade(node) > 0 ? 'follow' : 'ink'
    pen.rect(box, { fill: 'paper', ink, radius: 4 })
    pen.text(name, box.x + box.width / 2, box.y + box.height / 2, { size, ink, bold: true, anchor: 'middle' })
  }
  for (const node of unnamedStopped(input)) {
    const name = cluster.name(node)
    const box = clearestBox(input, node, { width: textWidth(name, size, true), height: size })
    if (!firstClear([box], tags)) continue
    tags.push(box)
    pen.text(name, box.x + box.width / 2, box.y + box.height / 2, { size, ink: 'ink', anchor: 'middle' })
  }
  return shapes
}

/** More names, or more nodes around them, would clutter a picture that has no room for labels. */
const MAX_NAMED = { stopped: 3, nodes: 16 }

/** Returns the few nodes that are not running and have neither a label nor a tag. */
function unnamedStopped(input: SceneInput): number[] {
  const { cluster, viewport } = input
  if (cluster.size > MAX_NAMED.nodes || !cluster.hasShortNames) return []
  const stopped = range(cluster.size).filter((node) => cluster.state(node) !== 'running')
  if (stopped.length > MAX_NAMED.stopped) return []
  return stopped
    .filter((node) => node !== cluster.metric.centre && node !== cluster.selected && !isNamed(input, node))
    .filter((node) => contains({ x: 0, y: 0, ...viewport.size }, positionOf(input, node)))
}

/** Returns the box beside a node that is furthest from the other nodes. */
function clearestBox(input: SceneInput, node: number, size: Size): Box {
  const others = input.positions.filter((_, other) => other !== node)
  const boxes = range(0, 2 * Math.PI, Math.PI / 12).map((angle) =>
    clampBox(listBox(positionOf(input, node), polar(1, angle), size, input.radius), input.viewport.size),
  )
  return greatest(boxes, (box) => min(others, (other) => distanceToBox(other, box)) ?? 0) as Box
}

/** A smaller body is too low for any name. */
const MIN_NAMED_DIAMETER = 16.5

/** Whether the cluster's longest name would be legible in a node's body. */
function holdsName(input: SceneInput, node: number): boolean {
  const { name, size, hasShortNames } = input.cluster
  const width = Math.max(MIN_NAMED_DIAMETER, textWidth(name(size - 1), MIN_TEXT_PX, true))
  return hasShortNames && width <= 2 * radiusOf(input, node)
}

function isNamed(input: SceneInput, node: number): boolean {
  const { cluster, labelSides } = input
  const hasNameInside = cluster.state(node) === 'running' && holdsName(input, node)
  return hasNameInside || (Boolean(labelSides[node]) && cluster.state(node) !== 'running')
}
