/**
 * Draws the ring around a node, which shows what the other nodes believe about it. There is no ring while
 * they all believe it alive, or where they show their beliefs themselves.
 */

import { lookOf } from '../../../model/belief-look.ts'
import { type Cluster, perMoment } from '../../../model/cluster.ts'
import { BELIEFS, DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../sim/core/members/belief.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { RING_REACH } from '../layout/list-placement.ts'
import { type SceneInput, showsBeliefsOnBodies, showsEntries } from '../scene-input.ts'

/** A segment of a ring: a belief, and the number of nodes that hold it. */
export interface RingPart {
  readonly belief: number
  readonly count: number
  readonly isWrong: boolean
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
export function ringsShown(input: SceneInput): ReadonlyMap<number, readonly RingPart[]> {
  const { cluster, layoutName } = input
  if (!cluster.hasAllPairs || !cluster.detectsFailures || cluster.spread) return new Map()
  if (showsEntries(input) || showsBeliefsOnBodies(input) || input.speech) return new Map()
  const rings = [...ringsOf(cluster).entries()].filter(
    ([member, parts]) =>
      (layoutName !== 'age' || member === cluster.metric.centre) &&
      parts.some(({ belief }) => belief !== LIVE),
  )
  return new Map(rings)
}

const ringsOf = perMoment((cluster): readonly (readonly RingPart[])[] => {
  const observers = cluster.order.filter(cluster.observes)
  return Array.from({ length: cluster.size }, (_, member) => ringOf(cluster, observers, member))
})

function ringOf(cluster: Cluster, observers: readonly number[], member: number): RingPart[] {
  // Whether a belief is wrong depends only on the member's state, so any observer can be used for the check.
  const anyObserver = observers.find((observer) => observer !== member) ?? member
  const partOf = (belief: number, count: number): RingPart => ({
    belief,
    count,
    isWrong: cluster.checkVerdict(anyObserver, member, belief) !== null,
  })
  if (observers.length <= MAX_SEGMENTS) {
    const parts = observers.flatMap((observer) =>
      observer === member ? [] : partOf(cluster.belief(observer, member), 1),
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
  return RING_ORDER.flatMap((belief) => (counts[belief] ? partOf(belief, counts[belief]) : []))
}

const SEGMENT_GAP = 0.025
/** Below this node radius, in pixels, dashes would blur, so a suspicion differs by the ring's thickness instead. */
const MIN_DASHED_RADIUS = 7

/**
 * Draws a ring in the look of each belief: thin for alive, dashed for suspect and solid for a verdict. Removed is hollow
 * and unknown dotted. A belief hidden in the legend leaves a gap.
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
  for (const { belief, count, isWrong } of parts) {
    const [from, to] = [start + gap / 2, start + count / total - gap / 2]
    start += count / total
    if (hidden.has(belief)) continue
    const { fill, isSolid } = lookOf(belief, isWrong)
    const add = (ink: Ink, dash: readonly number[], thickness: number): void =>
      void shapes.push({ shape: 'arc', x, y, r, from, to, ink, width: thickness, dash })
    if (belief === LIVE) add(fill, [], 0.5 * width)
    if (belief === SUSPECT) add(fill, radius < MIN_DASHED_RADIUS ? [] : [2, 2], width)
    if (isSolid) add(fill, [], 1.3 * width)
    if (belief === REMOVED) add('paper', [], 0.4 * width)
    if (belief === UNKNOWN) add('bodyEdge', [1.5, 3], 1.5)
  }
}
