/**
 * Draws the ring around a node, which shows what the other nodes believe about it. There is no ring while
 * they all believe it alive.
 */

import { type Cluster, perMoment } from '../../../model/cluster.ts'
import { BELIEFS, DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../sim/core/belief.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { RING_REACH } from '../layout/list-placement.ts'
import type { SceneInput } from '../scene-input.ts'
import { disc } from './body.ts'

/** A segment of a ring: a belief, and the number of nodes that hold it. */
export interface RingPart {
  readonly belief: number
  readonly count: number
}

/** The clockwise order of the beliefs on a ring. */
const RING_ORDER = [LIVE, SUSPECT, STALE, DEAD, REMOVED, UNKNOWN]
/**
 * Up to this many observers, a ring has one segment per observer when they disagree. With more, it has one
 * per belief.
 */
const MAX_SEGMENTS = 16

/**
 * Returns the rings to draw, keyed by member. The dial is about one member, so only that member has a ring
 * there.
 */
export function ringsShown({
  cluster,
  layoutName,
  sizes,
}: SceneInput): ReadonlyMap<number, readonly RingPart[]> {
  if (!cluster.hasAllPairs || !cluster.detectsFailures) return new Map()
  const rings = [...ringsOf(cluster).entries()].filter(
    ([member, parts]) =>
      (layoutName !== 'age' || member === cluster.metric.centre) &&
      parts.some(({ belief }) => belief !== LIVE),
  )
  return new Map(sizes?.isTag ? withoutCrowding(cluster, rings, ([member]) => member) : rings)
}

const MAX_MARKED_AMONG_TAGS = 12

/** In a partition every node would be marked, which buries the tags. Then only the focus member keeps its mark. */
export function withoutCrowding<Mark>(
  { focus }: Cluster,
  marks: Mark[],
  memberOf: (mark: Mark) => number,
): Mark[] {
  return marks.length > MAX_MARKED_AMONG_TAGS ? marks.filter((mark) => memberOf(mark) === focus) : marks
}

const ringsOf = perMoment((cluster): readonly (readonly RingPart[])[] => {
  const observers = cluster.order.filter(cluster.observes)
  return Array.from({ length: cluster.size }, (_, member) => ringOf(cluster, observers, member))
})

function ringOf(cluster: Cluster, observers: readonly number[], member: number): RingPart[] {
  if (observers.length <= MAX_SEGMENTS) {
    const parts = observers.flatMap((observer) =>
      observer === member ? [] : { belief: cluster.belief(observer, member), count: 1 },
    )
    return parts.every(({ belief }) => belief === parts[0]?.belief) ? parts.slice(0, 1) : parts
  }
  const counts = BELIEFS.map(() => 0)
  let known = 0
  for (const observer of cluster.witnesses?.(member) ?? observers) {
    const belief = observer === member ? UNKNOWN : cluster.belief(observer, member)
    if (belief === UNKNOWN) continue
    counts[belief] = (counts[belief] as number) + 1
    known++
  }
  counts[UNKNOWN] = observers.length - known - (cluster.observes(member) ? 1 : 0)
  return RING_ORDER.flatMap((belief) => (counts[belief] ? { belief, count: counts[belief] } : []))
}

const SEGMENT_GAP = 0.025
/**
 * Below this node radius, in pixels, dashes would blur, so beliefs differ by the ring's thickness instead.
 * These small rings are made of filled shapes, which paint five times as fast as strokes.
 */
const MIN_DASHED_RADIUS = 13
const SMALL_RINGS: Readonly<Record<number, readonly [Ink, number]>> = {
  [LIVE]: ['live', 1.3],
  [SUSPECT]: ['suspect', 1.5],
  [STALE]: ['stale', 1.5],
  [DEAD]: ['dead', 1.5],
  [REMOVED]: ['removed', 1.2],
  [UNKNOWN]: ['bodyEdge', 1.2],
}

/**
 * Draws a ring with a line style per belief: solid for live, fine dashes for suspect, coarse dashes for
 * stale, long dashes for dead, hollow for removed and dotted for unknown. A belief hidden in the legend
 * leaves a gap.
 */
export function addRing(
  shapes: Shape[],
  { x, y }: Point,
  radius: number,
  parts: readonly RingPart[],
  hidden: ReadonlySet<number>,
): void {
  const total = parts.reduce((sum, { count }) => sum + count, 0)
  const width = radius * 0.22
  const r = radius * RING_REACH - width / 2
  // Separate the segments only if they differ. Gaps in a uniform ring would look like the dashes of another
  // belief.
  const isDisputed = parts.some(({ belief }) => belief !== parts[0]?.belief)
  const gap = isDisputed && parts.length === total ? SEGMENT_GAP : 0
  let start = 0
  for (const { belief, count } of parts) {
    const [from, to] = [start + gap / 2, start + count / total - gap / 2]
    start += count / total
    if (hidden.has(belief)) continue
    if (radius < MIN_DASHED_RADIUS) {
      const [ink, reach] = SMALL_RINGS[belief] as readonly [Ink, number]
      if (parts.length === 1) shapes.push(disc({ x, y }, reach * radius, ink, null))
      else shapes.push({ shape: 'sector', x, y, r: reach * radius, from, to, ink })
      continue
    }
    const add = (ink: Ink, dash: readonly number[], thickness: number): void => {
      if (parts.length === 1)
        shapes.push({ shape: 'circle', x, y, r, fill: null, ink, width: thickness, dash })
      else shapes.push({ shape: 'arc', x, y, r, from, to, ink, width: thickness, dash })
    }
    if (belief === LIVE) add('live', [], width)
    if (belief === STALE) add('stale', [width * 0.9, width * 0.5], 1.3 * width)
    if (belief === SUSPECT) add('suspect', [width * 0.4, width * 0.4], 1.3 * width)
    if (belief === DEAD) add('dead', [width * 1.6, width * 0.3], width)
    if (belief === REMOVED) {
      add('removed', [], width)
      add('paper', [], width - 2)
    }
    if (belief === UNKNOWN) add('bodyEdge', [1.5, 3], 1.5)
  }
  if (radius < MIN_DASHED_RADIUS) shapes.push(disc({ x, y }, 1.1 * radius, 'paper', null))
}
