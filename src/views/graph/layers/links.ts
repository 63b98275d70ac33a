/**
 * Draws the links. Each half of a link shows the entry that the node at that end holds for the other: faint
 * while it is alive, amber when overdue or suspect, and a stub once the member is considered failed.
 */
import type { NodePair } from '../../../model/presenters/presenter.ts'
import { secondSubnet } from '../../../sim/core/topology.ts'
import { type Curve, coordinatesOf, curveThrough, sliceOf } from '../../../ui/draw/curve.ts'
import { between, centroid, clamp, distance } from '../../../ui/draw/geometry.ts'
import type { Curves, Ink, Shape, Strokes } from '../../../ui/draw/shape.ts'
import {
  BOTH_ALIVE,
  isGivenUp,
  type Link,
  type LinkState,
  linkBetween,
  MAX_FULLY_LINKED,
} from '../layout/links.ts'
import { wayBetween } from '../routes.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import { endKey } from '../transitions.ts'
import { accusationsIn } from './accusations.ts'

/**
 * The approximate number of links that a large mesh draws, as a sample. Unhealthy links are drawn in
 * addition, provided that there are no more of them than this.
 */
const MAX_SAMPLED = 70
const MAX_SNAPPING = 8

function isHealthy({ states }: Link): boolean {
  return states?.every((state) => state === 'alive') ?? true
}

/** Whether both ends have given up a link through a wall. Its stubs would only repeat the wall, except in a step. */
function isWalledOff({ cluster, walls }: SceneInput, { a, b, states }: Link): boolean {
  const { sides } = cluster.network
  if (!sides || sides[a] === sides[b] || cluster.step || !states?.every(isGivenUp)) return false
  return walls.some(({ side }) => side === sides[a] || side === sides[b])
}

export function mutualLinks(input: SceneInput): readonly Link[] {
  const { cluster, layout, observer } = input
  const isListed = ({ states }: Link): boolean => states?.some((state) => state !== 'removed') ?? false
  if (observer !== null)
    return cluster.order
      .filter((node) => node !== observer)
      .map((node) => linkBetween(cluster, observer, node, false))
      .filter(isListed)
  const listed = layout.links.filter((link) => isListed(link) && !isWalledOff(input, link))
  // A mesh's links would hide the arrows of a followed update. Those of another topology explain them.
  if (cluster.spread && cluster.topology.shape === 'mesh') return []
  if (cluster.size <= MAX_FULLY_LINKED) return listed
  const isFew = listed.filter((link) => !isHealthy(link)).length <= MAX_SAMPLED
  const every = Math.ceil(listed.length / MAX_SAMPLED)
  // Sample by a hash of the pair, so that a link does not flicker when others appear or disappear.
  const isSampled = ({ a, b }: Link): boolean => ((0.7549 * a + 0.5698 * b) % 1) * every < 1
  if (layout.isHoneycomb && cluster.lists) {
    // The nodes show their verdicts themselves, and amber links would cover them. Only a step shows a link snap.
    const timeouts = cluster.step?.timeouts ?? []
    const ends =
      timeouts.length <= MAX_SNAPPING ? timeouts.map(({ observer, member }) => endKey(observer, member)) : []
    const isTimedOut = ({ a, b }: Link): boolean => ends.includes(endKey(a, b)) || ends.includes(endKey(b, a))
    const holding = listed.filter((link) => isSampled(link) && !link.states?.some(isGivenUp))
    return [...holding.map((link) => ({ ...link, states: BOTH_ALIVE })), ...listed.filter(isTimedOut)]
  }
  return listed.filter((link) => isSampled(link) || (isFew && !isHealthy(link)) || givesShape(input, link))
}

/**
 * Whether a link is one that shows the topology's shape, as opposed to a link in a mesh or a grid's random
 * shortcut.
 */
function givesShape({ cluster, layout }: SceneInput, { a, b }: Link): boolean {
  const { shape } = cluster.topology
  const positions = layout.homes ?? layout.positions
  if (shape === 'subnets') return b === secondSubnet(cluster.size) && a === b - 1
  if (shape === 'grid') return distance(positionOf({ positions }, a), positionOf({ positions }, b)) < 1.35
  return shape !== 'mesh'
}

/** Highlights the link under the pointer. */
export function highlightShapes(input: SceneInput): Shape[] {
  const { pointed } = input
  return pointed?.kind === 'link' ? [straight(input, [[pointed.from, pointed.to]], 'ink', 2.5, 1)] : []
}

export function mutualShapes(input: SceneInput, isWanted = (_link: Link): boolean => true): Shape[] {
  const links = mutualLinks(input).filter(isWanted)
  const troubled = links.filter((link) => !isHealthy(link))
  return [...healthyShapes(input, links.filter(isHealthy)), ...troubledShapes(input, troubled)]
}

function straight(
  input: SceneInput,
  pairs: readonly NodePair[],
  ink: Ink,
  width: number,
  opacity: number,
): Strokes {
  const points = pairs.flatMap((pair) =>
    pair.flatMap((node) => [positionOf(input, node).x, positionOf(input, node).y]),
  )
  return { shape: 'strokes', points, ink, width, opacity, dash: [] }
}

function curved(
  curves: readonly Curve[],
  ink: Ink,
  width: number,
  opacity = 1,
  dash: readonly number[] = [],
): Curves {
  return { shape: 'curves', points: coordinatesOf(curves), ink, width, opacity, dash }
}

/** Returns the opacity of healthy links. Larger clusters get fainter ones, because more of them cross. */
function healthyOpacity({ cluster, sizes }: SceneInput): number {
  return sizes?.isTag ? 0.07 : clamp(0.5 / Math.sqrt(cluster.size), 0.1, 0.22)
}

function outlineWidth({ radius, viewport }: SceneInput): number {
  return clamp(radius / 9, 1, 2.5 * viewport.textScale)
}

function healthyShapes(input: SceneInput, links: readonly Link[]): Shape[] {
  const pairs: Record<'mesh' | 'outline', NodePair[]> = { mesh: [], outline: [] }
  for (const link of links) pairs[givesShape(input, link) ? 'outline' : 'mesh'].push([link.a, link.b])
  return [
    straight(input, pairs.mesh, 'soft', 1, healthyOpacity(input)),
    straight(input, pairs.outline, 'soft', 1.5 * outlineWidth(input), 0.22),
  ]
}

/**
 * The length of a broken link's stub. In the round in which it breaks, it is FRESH_STUB of the link's length.
 * After that it shrinks to STUB_RADII node radii.
 */
const FRESH_STUB = 0.3
const STUB_RADII = 2.3
/** How far the midpoints of bundled links are pulled towards their common centroid, from 0 to 1. */
const BUNDLING = 0.92

function troubledShapes(input: SceneInput, all: readonly Link[]): Shape[] {
  const { cluster, radius, viewport, progress } = input
  // For real logs, skip the links along which an accusation's arrow is drawn.
  const accused = new Set(accusationsIn(cluster).map(({ from, to }) => endKey(from, to)))
  const links = all.filter(({ a, b }) => !accused.has(endKey(a, b)) && !accused.has(endKey(b, a)))
  const middleOf = ({ a, b }: Link) => between(positionOf(input, a), positionOf(input, b), 0.5)
  // Many unhealthy links, as in a partition, would cross in a tangle, so they are bundled.
  const isBundled = cluster.topology.shape === 'mesh' && links.length > Math.max(8, cluster.size - 1)
  const waist = centroid(links.map(middleOf))
  const changes = links.length > 0 && !isBundled ? cluster.changes() : null
  const isFresh = (observer: number, member: number): boolean => {
    const before = changes?.(observer, member)
    return before != null && before.belief !== cluster.belief(observer, member)
  }

  const parts: Record<Exclude<LinkState, 'removed'>, Curve[]> = {
    alive: [],
    overdue: [],
    suspect: [],
    broken: [],
  }
  for (const link of links) {
    const { a, b } = link
    const [atA, atB] = link.states as readonly [LinkState, LinkState]
    const way = isBundled
      ? curveThrough(positionOf(input, a), positionOf(input, b), between(middleOf(link), waist, BUNDLING))
      : wayBetween(input, a, b)
    if (atA === atB && !isGivenUp(atA)) {
      parts[atA as keyof typeof parts].push(way)
      continue
    }
    const isFreshlySnapped = isFresh(a, b) || isFresh(b, a)
    const addHalf = (state: LinkState, key: number, [start, control, end]: Curve): void => {
      if (state === 'removed') return
      const stub = Math.min(FRESH_STUB, (STUB_RADII * radius) / (2 * distance(start, control)))
      const rest = isFreshlySnapped ? FRESH_STUB : stub
      const recoil = (1 - (progress.snaps.get(key) ?? 1)) ** 2
      parts[state].push(
        sliceOf([start, control, end], 0, state === 'broken' ? rest + (0.48 - rest) * recoil : 0.5),
      )
    }
    addHalf(atA, endKey(a, b), way)
    addHalf(atB, endKey(b, a), sliceOf(way, 1, 0))
  }
  const width = (isBundled || cluster.size > MAX_FULLY_LINKED ? 0.65 : 1) * Math.sqrt(viewport.textScale)
  return [
    curved(parts.alive, 'soft', 1, 2 * healthyOpacity(input)),
    curved(parts.overdue, 'stale', 1.5 * width, isBundled ? 0.7 : 1, [6, 5]),
    curved(parts.suspect, 'suspect', 2.6 * width, 1, [2.5, 3]),
    curved(parts.broken, 'stale', 2.8 * width),
  ]
}
