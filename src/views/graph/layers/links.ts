/** Draws the links: grey while they hold, amber and dashed while they weaken, and purple where an update went. */
import { secondSubnet } from '../../../sim/core/topology.ts'
import { clamp, distance } from '../../../ui/draw/geometry.ts'
import type { Ink, Shape, Strokes } from '../../../ui/draw/shape.ts'
import type { NodePair } from '../../presenters/presenter.ts'
import { type Link, MAX_FULLY_LINKED, trustOf } from '../layout/links.ts'
import { placeOf, type SceneInput } from '../scene-input.ts'
import { accusationsIn } from './accusations.ts'
import { overlayLinks, overlayShapes } from './overlay.ts'

const WEAK_DASH = [5, 4]
/** Of the links inside a large mesh, about this many are drawn. */
const MAX_SAMPLED = 90

/** Returns the links that are drawn, with the bond that they show. */
export function drawnLinks(input: SceneInput): readonly Link[] {
  const { cluster, layout, layoutName, observer } = input
  if (layoutName !== 'links') return []
  if (cluster.wiring.isOverlay) return overlayLinks(input)
  if (observer !== null) {
    const others = cluster.order.filter((node) => node !== observer)
    return others
      .map((b) => ({ a: observer, b, bond: trustOf(cluster, observer, b) }))
      .filter(({ bond }) => bond)
  }
  const { length } = layout.links.filter(({ bond }) => bond !== null)
  const every = cluster.size > MAX_FULLY_LINKED ? Math.ceil(length / MAX_SAMPLED) : 1
  // The choice depends on the pair alone, so that links do not flicker as others come and go.
  const isSampled = ({ a, b }: Link): boolean => (Math.max(a, b) + 31 * Math.min(a, b)) % every === 0
  return layout.links.filter((link) => link.bond && (isSampled(link) || givesShape(input, link)))
}

/** Whether a link belongs to a topology's outline, rather than to a mesh or to a grid's shortcuts. */
function givesShape({ cluster, layout }: SceneInput, { a, b }: Link): boolean {
  const { shape } = cluster.wiring
  if (shape === 'subnets') return b === secondSubnet(cluster.size) && a === b - 1
  if (shape === 'grid')
    return distance(placeOf({ places: layout.points }, a), placeOf({ places: layout.points }, b)) < 1.35
  return shape !== 'mesh'
}

export function linkShapes(input: SceneInput): Shape[] {
  const { cluster, radius, pointed, layoutName, viewport } = input
  const strokes = (
    pairs: readonly NodePair[],
    ink: Ink,
    width: number,
    opacity: number,
    dash: readonly number[] = [],
  ): Strokes => {
    const points: number[] = []
    for (const [a, b] of pairs) {
      const [from, to] = [placeOf(input, a), placeOf(input, b)]
      points.push(from.x, from.y, to.x, to.y)
    }
    return { shape: 'strokes', points, ink, width, opacity, dash }
  }
  const pairs: Record<'mesh' | 'outline' | 'selected' | 'weak', NodePair[]> = {
    mesh: [],
    outline: [],
    selected: [],
    weak: [],
  }
  // An accusation's arrow takes the place of the link that it weakens.
  const accused = new Set(accusationsIn(cluster).map(({ from, to }) => from * cluster.size + to))
  const isAccused = (a: number, b: number): boolean =>
    accused.has(a * cluster.size + b) || accused.has(b * cluster.size + a)
  const isOverlay = cluster.wiring.isOverlay && layoutName === 'links'
  for (const link of isOverlay ? [] : drawnLinks(input)) {
    const { a, b, bond } = link
    if (bond !== 1 && isAccused(a, b)) continue
    if (bond !== 1) pairs.weak.push([a, b])
    else if (givesShape(input, link)) pairs.outline.push([a, b])
    else pairs[a === cluster.selected || b === cluster.selected ? 'selected' : 'mesh'].push([a, b])
  }
  const thin = cluster.size > MAX_FULLY_LINKED ? 1 : Math.sqrt(viewport.textScale)
  const thick = clamp(radius / 9, 1, 2.5 * viewport.textScale)
  // The more lines cross, the fainter each must be. Broken links count too, so that the others do not darken.
  const crowding = Math.sqrt(input.layout.links.filter(({ bond }) => bond !== null).length)
  const areManyWeak = pairs.weak.length > 40
  const shapes = [
    strokes(pairs.mesh, 'soft', thin, clamp(2.2 / crowding, 0.14, 0.55)),
    strokes(pairs.selected, 'soft', thin, 0.55),
    strokes(pairs.outline, 'soft', thick, 0.55),
    strokes(pairs.weak, 'stale', areManyWeak ? 1 : 1.6 * thin, areManyWeak ? 0.6 : 1, WEAK_DASH),
  ]
  if (layoutName !== 'age' && cluster.spread?.tellings) {
    const { tellings } = cluster.spread
    shapes.push(
      strokes(tellings, 'follow', 1.2 * thick, 0.8),
      strokes(pathTo(cluster.selected, tellings), 'follow', 3 * thick, 1),
    )
  }
  if (pointed?.kind === 'link') shapes.push(strokes([[pointed.from, pointed.to]], 'ink', 2.5, 1))
  return [...(isOverlay ? overlayShapes(input) : []), ...shapes.filter(({ points }) => points.length > 0)]
}

/** Returns the tellings through which a node got the update. */
function pathTo(node: number | null, tellings: readonly NodePair[]): NodePair[] {
  const path: NodePair[] = []
  let next = node
  for (const telling of tellings.toReversed())
    if (telling[1] === next) {
      path.push(telling)
      next = telling[0]
    }
  return path
}
