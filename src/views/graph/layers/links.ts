/**
 * Draws the links. Links are faint, except that the focus member's turn blue while their entries are overdue.
 * A link snaps when either end reaches a verdict on the other.
 */
import { BELIEF_LOOKS } from '../../../model/belief-look.ts'
import type { Call } from '../../../model/cluster.ts'
import type { NodePair } from '../../../model/presenters/presenter.ts'
import { isFailed, LIVE } from '../../../sim/core/members/belief.ts'
import { secondSubnet } from '../../../sim/core/network/topology.ts'
import { type Curve, sliceOf } from '../../../ui/draw/curve.ts'
import { clamp, directionOf, distance, offsetFrom } from '../../../ui/draw/geometry.ts'
import type { Ink, Shape, Strokes } from '../../../ui/draw/shape.ts'
import { BOTH_ALIVE, isGivenUp, type Link, MAX_FULLY_LINKED } from '../layout/links.ts'
import { curveBetween, curved } from '../routes.ts'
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

function isSnapped({ states }: Link): boolean {
  return states?.some(isGivenUp) ?? false
}

function keysOf(calls: readonly Call[]) {
  return calls.flatMap(({ from, to }) => [endKey(from, to), endKey(to, from)])
}

export function mutualLinks(input: SceneInput): readonly Link[] {
  const { cluster, layout, progress } = input
  // Skip timeouts that only remove a failed entry, because that link already snapped at the verdict.
  const timeouts = (cluster.step?.timeouts ?? []).filter(
    ({ observer, member }) => !isFailed(cluster.step?.changes(observer, member)?.belief ?? LIVE),
  )
  const timedOut = timeouts.map(({ observer, member }) => endKey(observer, member))
  // In a large cluster, the stubs of many links would cover the nodes.
  const isSmall = cluster.size <= MAX_FULLY_LINKED
  const isTimedOut = ({ a, b }: Link): boolean =>
    timedOut.length > 0 &&
    (isSmall || timedOut.length <= MAX_SNAPPING) &&
    (timedOut.includes(endKey(a, b)) || timedOut.includes(endKey(b, a)))
  // A partition has no focus member, and a honeycomb with lists highlights no member's links.
  const hasNoFocus = (layout.isHoneycomb && cluster.lists) || cluster.topicSides
  const focus = hasNoFocus ? null : cluster.focus
  const isAboutAll = !input.speech || cluster.topicSides !== undefined
  const shown = (link: Link): Link | [] => {
    const { a, b, states } = link
    if (states === null) return []
    if (isHealthy(link) || (isTimedOut(link) && isSnapped(link))) return link
    const isAboutFocus = a === focus || b === focus
    if (!isSnapped(link)) {
      // Highlight no overdue links among bubbles or past messages. The timer bars show the same, and the
      // links would hide the arrows.
      const isOverdue = isAboutFocus && !input.speech && !input.news && states.includes('overdue')
      return isOverdue ? link : { a, b, states: BOTH_ALIVE }
    }
    const isSnapping = progress.snaps.has(endKey(a, b)) || progress.snaps.has(endKey(b, a))
    return isSnapping && (isAboutFocus || (isSmall && isAboutAll)) ? link : []
  }
  // While an update is followed, hide a mesh's links, which would obscure its arrows. Other topologies keep
  // theirs, because the arrows follow them.
  if (cluster.spread && cluster.topology.shape === 'mesh') return []
  const links = layout.links.flatMap(shown)
  if (isSmall) return links
  // A sample of one node's links would seem to say that it knows only those members.
  if (cluster.viewpoint) return links.filter((link) => !isHealthy(link))
  const isFew = links.filter((link) => !isHealthy(link)).length <= MAX_SAMPLED
  const every = Math.ceil(links.length / MAX_SAMPLED)
  // Sample by a hash of the pair, so that a link does not flicker when others appear or disappear.
  const isSampled = ({ a, b }: Link): boolean => ((0.7549 * a + 0.5698 * b) % 1) * every < 1
  return links.filter((link) => isSampled(link) || (isFew && !isHealthy(link)) || showsTopology(input, link))
}

/**
 * Whether a link is one that shows the topology's shape, as opposed to a link in a mesh or a grid's random
 * shortcut.
 */
function showsTopology({ cluster, layout }: SceneInput, { a, b }: Link): boolean {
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
  const unhealthy = links.filter((link) => !isHealthy(link))
  return [...healthyShapes(input, links.filter(isHealthy)), ...unhealthyShapes(input, unhealthy)]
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

/**
 * Returns the opacity of healthy links. They are fainter in a larger cluster, where more of them cross, and
 * while past messages are drawn.
 */
function healthyOpacity({ cluster, news }: SceneInput): number {
  // One node's links do not cross.
  if (cluster.viewpoint) return 0.35
  return (news ? 0.4 : 1) * clamp(0.5 / Math.sqrt(cluster.size), 0.08, 0.22)
}

function outlineWidth({ radius, viewport }: SceneInput): number {
  return clamp(radius / 9, 1, 2.5 * viewport.textScale)
}

function healthyShapes(input: SceneInput, links: readonly Link[]): Shape[] {
  const pairs: Record<'mesh' | 'outline', NodePair[]> = { mesh: [], outline: [] }
  for (const link of links) pairs[showsTopology(input, link) ? 'outline' : 'mesh'].push([link.a, link.b])
  return [
    straight(input, pairs.mesh, 'soft', 1, healthyOpacity(input)),
    straight(input, pairs.outline, 'soft', 1.5 * outlineWidth(input), 0.22),
  ]
}

/**
 * The length of a snapped link's stubs during a step, as a fraction of the link. Shorter stubs are not
 * recognisable as a link.
 */
const STUB = 0.42

/** How far a link's control point is offset if an arrow would cover the link, in node radii. */
const BOW = 1.6

function bowed([start, control, end]: Curve, by: number): Curve {
  return [start, offsetFrom(control, directionOf(start, end), 0, by), end]
}

function unhealthyShapes(input: SceneInput, all: readonly Link[]): Shape[] {
  const { cluster, viewport, progress } = input
  // For real logs, skip the links along which an accusation's arrow is drawn.
  const accused = new Set(accusationsIn(cluster).map(({ from, to }) => endKey(from, to)))
  const links = all.filter(({ a, b }) => !accused.has(endKey(a, b)) && !accused.has(endKey(b, a)))
  // While paused, bend an overdue link aside if a call's arrow would cover it.
  const arrows = cluster.motion === 'still' ? keysOf(input.calls) : []
  const [overdue, stubs]: [Curve[], Curve[]] = [[], []]
  for (const link of links) {
    const { a, b } = link
    const way = curveBetween(input, a, b)
    if (!isSnapped(link)) {
      overdue.push(arrows.includes(endKey(a, b)) ? bowed(way, BOW * input.radius) : way)
      continue
    }
    // The stubs shrink into their nodes. During a step they keep a minimum length, to show which link
    // snapped.
    const snapped = progress.snaps.get(endKey(a, b)) ?? progress.snaps.get(endKey(b, a)) ?? 1
    const rest = cluster.step ? STUB : 0
    const length = rest + (0.48 - rest) * (1 - snapped) ** 2
    stubs.push(sliceOf(way, 0, length), sliceOf(way, 1, 1 - length))
  }
  const width = (cluster.size > MAX_FULLY_LINKED ? 0.65 : 1) * Math.sqrt(viewport.textScale)
  const { alive, verdict } = BELIEF_LOOKS
  return [curved(overdue, alive.fill, 2 * width), curved(stubs, verdict.fill, 1.25 * width)]
}
