/** Draws an overlay's links as arrows, from a node to the members of its partial view. */

import type { Cluster } from '../../../model/cluster.ts'
import { clamp, distance } from '../../../ui/draw/geometry.ts'
import type { Shape, Strokes } from '../../../ui/draw/shape.ts'
import type { Link } from '../layout/links.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'

const DEAD_LINK_DASH = [4, 3]
/** The approximate limit on the links drawn. More could not be told apart, and would be slow to paint. */
const MAX_DRAWN = 640
/** The distance from a node's centre to the tips of the arrows that point at it, in node radii. */
const TIP_REACH = 1.35

/** Returns the fraction of the links to draw; 1 or more means all. It is constant throughout a run. */
export function drawnShare({ size, lists }: Cluster): number {
  return MAX_DRAWN / (size * (lists?.capacity ?? 1))
}

/** Returns the links to draw: all of them, or a uniform sample that includes the selected node's. */
export function overlayLinks({ cluster, layout }: SceneInput): readonly Link[] {
  const share = drawnShare(cluster)
  // Sample by a hash of the pair, so that a link stays visible for as long as it exists.
  const isSampled = ({ a, b }: Link): boolean => (0.7549 * a + 0.5698 * b) % 1 < share
  return layout.links.filter((link) => link.a === cluster.selected || isSampled(link))
}

export function overlayShapes(input: SceneInput): Shape[] {
  const { cluster, viewport } = input
  const links = overlayLinks(input)
  const isDead = ({ b }: Link): boolean => !['running', 'paused'].includes(cluster.state(b))
  const isOwn = ({ a }: Link): boolean => a === cluster.selected
  const others = links.filter((link) => !isOwn(link))
  const own = links.filter(isOwn)
  const thin = Math.sqrt(viewport.textScale)
  const faint = clamp(2.4 / Math.sqrt(links.length), 0.16, 0.3) * (own.length > 0 ? 0.6 : 1)
  const isLive = (link: Link): boolean => !isDead(link)
  const strong = 2.2 * faint
  // The live links show whether the survivors are still connected, so they must not vanish under the dead ones.
  const live = {
    ink: 'soft',
    width: thin,
    opacity: links.some(isDead) ? 1.25 * strong : faint,
    dash: [],
  } as const
  const dead = { ink: 'alarm', width: thin, opacity: strong, dash: DEAD_LINK_DASH } as const
  const bold = { width: 1.75 * thin, opacity: 1 }
  return [
    ...arrows(input, others.filter(isDead), dead),
    ...arrows(input, others.filter(isLive), live),
    ...arrows(input, own.filter(isLive), { ...live, ...bold, ink: 'ink' }),
    ...arrows(input, own.filter(isDead), { ...dead, ...bold }),
  ]
}

function arrows(
  input: SceneInput,
  links: readonly Link[],
  style: Omit<Strokes, 'shape' | 'points'>,
): Shape[] {
  if (links.length === 0) return []
  const { radius } = input
  const length = clamp(0.5 * radius, 4, 9) * Math.sqrt(style.width)
  const lines: number[] = []
  const heads: number[] = []
  for (const { a, b } of links) {
    const [from, to] = [positionOf(input, a), positionOf(input, b)]
    const span = distance(from, to) || 1
    const [dx, dy] = [(to.x - from.x) / span, (to.y - from.y) / span]
    const tip = { x: to.x - TIP_REACH * radius * dx, y: to.y - TIP_REACH * radius * dy }
    const base = { x: tip.x - length * dx, y: tip.y - length * dy }
    const half = 0.3 * length
    lines.push(from.x, from.y, base.x, base.y)
    heads.push(tip.x, tip.y, base.x - half * dy, base.y + half * dx, base.x + half * dy, base.y - half * dx)
  }
  const opacity = Math.min(1, 2.2 * style.opacity)
  return [
    { shape: 'strokes', points: lines, ...style },
    { shape: 'triangles', points: heads, ink: style.ink, opacity, hollow: false },
  ]
}
