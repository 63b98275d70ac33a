/**
 * Draws the nodes. A node's body shows its actual state and its shade. If no entries are shown, a ring around
 * it shows what the others believe about it. In a large cluster's dial or tree, the body shows the node's own
 * belief instead.
 */

import { lookOf } from '../../../model/belief-look.ts'
import { isFocusAccused, type Stance, stancesOf } from '../../../model/cards/stance.ts'
import { type Cluster, isNewHolder, perMoment } from '../../../model/cluster.ts'
import { LIVE } from '../../../sim/core/members/belief.ts'
import { centroid, directionOf, moved, offsetFrom, type Point } from '../../../ui/draw/geometry.ts'
import { MIN_TEXT_PX, textWidth } from '../../../ui/draw/pen.ts'
import type { Dots, Shape } from '../../../ui/draw/shape.ts'
import { NAMED_RADIUS } from '../layout/fit.ts'
import { MAX_LINKED } from '../layout/links.ts'
import { distanceToBox, RING_REACH } from '../layout/list-placement.ts'
import { eased } from '../routes.ts'
import { positionOf, radiusOf, type SceneInput, showsBeliefsOnBodies } from '../scene-input.ts'
import { sidesShown } from '../walls.ts'
import { addIdleBody, bodyLabel, disc, stanceBody, treeBody } from './body.ts'
import { addLetter, hasWall } from './faults.ts'
import { addRing, type RingPart, ringsShown } from './ring.ts'
import { hasRoundMark } from './spread.ts'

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
const MAX_LETTERED_ON_DIAL = 12

export interface NodeShapes {
  readonly dots: readonly Shape[]
  /** The shapes of each visible node that is not drawn in a batch of dots. */
  readonly bodies: ReadonlyMap<number, Shape[]>
}

export function nodeShapes(input: SceneInput): NodeShapes {
  const { cluster, radius, viewport } = input
  const margin = 12 * radius + 100
  const sight = { x: 0, y: 0, ...viewport.size }
  const rings = ringsShown(input)
  const { batches, others } = hasDots(input) ? dotsOf(cluster) : { batches: [], others: cluster.order }
  const bodies = new Map<number, Shape[]>()
  for (const node of others) {
    if (distanceToBox(positionOf(input, node), sight) > margin) continue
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

export function hasDots({ layoutName, radius }: SceneInput): boolean {
  return layoutName === 'age' && radius < OUTLINED_RADIUS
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
  const batches: Batch[] = []
  const others: number[] = []
  for (const node of cluster.order) {
    if (node === cluster.metric.centre || cluster.state(node) !== 'running') {
      others.push(node)
      continue
    }
    const belief = cluster.belief(node, cluster.focus)
    const { fill, tint } = dotShading(cluster, node)
    const batch = batches.find((each) => each.belief === belief && each.fill === fill && each.tint === tint)
    if (batch) batch.nodes.push(node)
    else batches.push({ fill, tint, belief, nodes: [node] })
  }
  return { batches, others }
})

/** Returns the shade with more contrast in the middle of the range, where most entries of a large mesh lie. */
function withContrast(shade: number): number {
  return 0.2 * shade + 0.8 * eased(shade, 0.3, 0.85)
}

/** Returns a dot's colour. A dot has no outline, so its palest tint is darker than a body's. */
function dotShading(cluster: Cluster, node: number): Pick<Dots, 'fill' | 'tint'> {
  const belief = cluster.belief(node, cluster.focus)
  const look = lookOf(belief, cluster.checkVerdict(node, cluster.focus, belief) !== null)
  if (look.tone !== 'alive' && cluster.detectsFailures && !cluster.spread)
    return { fill: look.fill, tint: 0.9 }
  const shade = cluster.metric.shade(node)
  const isListed = belief === LIVE && !cluster.spread
  if (shade === 0) return { fill: isListed ? 'live' : 'removed', tint: 0.8 }
  return { fill: 'follow', tint: 0.45 + (0.55 * Math.ceil(shade * DOT_TINTS)) / DOT_TINTS }
}

function addNode(shapes: Shape[], input: SceneInput, node: number, ring?: readonly RingPart[]): void {
  const { cluster, muted, level } = input
  const position = positionOf(input, node)
  const radius = radiusOf(input, node)
  const state = cluster.state(node)
  if (muted.down && state !== 'running' && state !== 'paused') {
    shapes.push(disc(position, radius, null, 'line', 1, [2, 4]))
    return
  }
  // Paint a background disc, so that links do not show in the gap between the body and its ring.
  if (ring && level !== 'dot') shapes.push(disc(position, radius * RING_REACH, 'paper', null))
  if (ring) addRing(shapes, position, radius, ring, muted.beliefs)
  // Protocols that detect no failures have no rings, so their bodies can be larger.
  const r = cluster.detectsFailures || input.layoutName === 'age' ? radius : 1.2 * radius
  if (state === 'running') addRunningNode(shapes, input, node, r)
  else addIdleBody(shapes, position, Math.max(r, cluster.hasActualStates ? SYMBOL_RADIUS : 0), state)
}

function addRunningNode(shapes: Shape[], input: SceneInput, node: number, r: number): void {
  const { cluster } = input
  const [position, radius] = [positionOf(input, node), radiusOf(input, node)]
  const shade = cluster.metric.shade(node)
  const tint = input.layout.isHoneycomb && cluster.lists?.drains ? withContrast(shade) : shade
  const isNew = cluster.spread !== null && isNewHolder(cluster.spread, node)
  if (isNew && node !== cluster.selected && radius >= OUTLINED_RADIUS)
    shapes.push(disc(position, r + 0.2 * radius, null, 'follow', radius / 11))
  const stance = tint === 0 ? stanceOnBody(input, node) : null
  if (!stance) shapes.push(shadedBody(position, r, tint))
  else shapes.push(...(input.speech ? [treeBody(position, r, stance)] : stanceBody(position, r, stance)))
  if (node === cluster.focus && hasFocusOutline(input)) shapes.push(focusOutline(input, position, r))
  addName(shapes, input, node, stance?.kind === 'failed' ? 1 : tint)
}

/** Returns the node's own belief if its body shows that belief, and otherwise null. */
function stanceOnBody(input: SceneInput, node: number): Stance | null {
  const stance = showsBeliefsOnBodies(input) ? stancesOf(input.cluster)[node] : null
  return stance && !input.muted.beliefs.has(stance.belief) ? stance : null
}

function addName(shapes: Shape[], input: SceneInput, node: number, tint: number): void {
  if (!holdsName(input, node)) return
  shapes.push(bodyLabel(positionOf(input, node), input.cluster.name(node), radiusOf(input, node), tint))
}

function shadedBody(at: Point, r: number, tint: number): Shape {
  return { ...disc(at, r, 'follow', tint > 0 ? 'follow' : 'soft'), tint }
}

/**
 * Returns the focus member's outline. It is green if the member is running but accused, like its label,
 * because black suggests a failure.
 */
function focusOutline({ cluster, layoutName }: SceneInput, at: Point, r: number): Shape {
  const width = Math.max(2.5, r / 4)
  const isAccused = layoutName !== 'age' && isFocusAccused(cluster)
  return disc(at, r + width / 3, null, isAccused ? 'okText' : 'ink', width)
}

/**
 * Whether the focus member is outlined. It is if the picture is about that member: without tables, or with
 * tables while it is accused.
 */
function hasFocusOutline({ cluster, level }: SceneInput): boolean {
  if (!cluster.detectsFailures || cluster.spread || cluster.topicSides) return false
  return level !== 'table' || isFocusAccused(cluster)
}

/**
 * Draws up to two small marks on a node: its letter in a partition, and the number of rounds
 * that the followed update took to reach it.
 */
function addCornerMarks(shapes: Shape[], input: SceneInput, node: number): void {
  const { cluster } = input
  const radius = radiusOf(input, node)
  const position = positionOf(input, node)
  const labelSide = input.labelSides[node] ?? { x: 0, y: 1 }
  const corner = (side: number): Point =>
    offsetFrom(position, labelSide, -0.61 * radius, 1.22 * side * radius)
  const isUp = cluster.state(node) === 'running' || cluster.state(node) === 'paused'
  const side = cluster.size > MAX_LINKED || !isUp ? undefined : sidesShown(input)?.(node)
  // On a dial with many nodes, letters do not fit between them.
  const isCramped = input.layoutName === 'age' && cluster.size > MAX_LETTERED_ON_DIAL
  const isLettered = radius >= NAMED_RADIUS && !isCramped
  // Nodes too small for a letter get a plain marker, and only on alternate sides, which is enough to tell
  // them apart.
  if (side !== undefined && !hasWall(input, side) && (isLettered || side % 2 === 0))
    addLetter(shapes, corner(1), side, isLettered ? Math.max(0.67, radius / 26) : Math.min(0.5, radius / 26))
  if (!hasRoundMark(input, node)) return
  const rounds = String(cluster.spread?.round(node))
  const r = Math.max(7, 0.42 * radius)
  // Put the mark on the outer side of the node, where it covers neither a neighbour nor an arrow.
  const isInGrid = cluster.topology.shape === 'grid'
  const outwards = input.labelSides[node] ?? directionOf(centroid(input.positions), position)
  const at =
    isInGrid || cluster.state(node) === 'paused' ? corner(-1) : moved(position, outwards, 1.1 * radius + r)
  shapes.push(disc(at, r, 'paper', 'follow', 1.25), bodyLabel(at, rounds, 1.45 * r, 0))
}

/** The smallest diameter, in pixels, that is tall enough for a name. */
const MIN_NAMED_DIAMETER = 16.5

/** Whether the cluster's longest name would be legible in a node's body. */
export function holdsName(input: SceneInput, node: number): boolean {
  const { name, size, hasShortNames } = input.cluster
  const width = Math.max(MIN_NAMED_DIAMETER, textWidth(name(size - 1), MIN_TEXT_PX, true))
  return hasShortNames && width <= 2 * radiusOf(input, node)
}
