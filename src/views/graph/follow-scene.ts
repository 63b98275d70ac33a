/** Draws the followed update on the graph: who has it, after how many hops, and through which messages. */

import type { Infection } from '../../sim/trace/queries/infection.ts'
import type { Point } from '../../ui/draw/geometry.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import type { FollowedSpread } from '../follow/followed.ts'

/** On smaller bodies the hop count replaces the name. */
const BADGE_RADIUS = 10
/** The arrowhead's position, as a fraction of the line. */
const ARROW_AT = 0.56

/** Adds an arrow from sender to receiver for each message that delivered the update. */
export function addInfectionTree(
  shapes: Shape[],
  { infections }: FollowedSpread,
  places: readonly Point[],
  radius: number,
  selected: number | null,
): void {
  const path = new Set<Infection>()
  for (let one = infections[selected ?? -1] ?? null; one; one = one.parent) path.add(one)
  for (const infection of tellings(infections)) {
    const a = places[infection.from]
    const b = places[infection.node]
    const length = a && b ? Math.hypot(b.x - a.x, b.y - a.y) : 0
    if (!a || !b || length === 0) continue
    const strong = path.has(infection)
    const width = (radius > 20 ? 3 : 2) + (strong ? 2 : 0)
    const opacity = strong ? 1 : 0.55
    const line = { shape: 'line', x1: a.x, y1: a.y, x2: b.x, y2: b.y, ink: 'follow', width, opacity } as const
    const at = { x: a.x + (b.x - a.x) * ARROW_AT, y: a.y + (b.y - a.y) * ARROW_AT }
    const direction = { dx: (b.x - a.x) / length, dy: (b.y - a.y) / length }
    shapes.push(line, {
      shape: 'envelope',
      ...at,
      ...direction,
      size: width + 3,
      tail: 0,
      look: 'answer',
      letter: null,
      ink: 'follow',
    })
  }
}

/**
 * Returns every infection that has a parent, including those of nodes that passed the update on and have
 * since lost it.
 */
function tellings(infections: readonly (Infection | null)[]): ReadonlySet<Infection> {
  const infected = new Set<Infection>()
  for (const infection of infections)
    for (let one = infection; one && !infected.has(one); one = one.parent) if (one.parent) infected.add(one)
  return infected
}

/** Adds a node's hop count, as a badge or in place of its name. */
export function addHops(
  shapes: Shape[],
  { hops }: Infection,
  { x, y }: Point,
  radius: number,
  textScale: number,
): void {
  const text = hops === null ? '?' : String(hops)
  if (radius < BADGE_RADIUS) {
    const size = Math.max(7, radius * 1.2)
    shapes.push({ shape: 'label', x, y: y + size * 0.36, text, size, weight: 700, ink: 'follow' })
    return
  }
  const r = Math.max(7, radius * 0.36) * Math.sqrt(textScale)
  const [cx, cy] = [x + radius * 0.95, y - radius * 0.95]
  const size = r * (text.length > 1 ? 1.05 : 1.3)
  shapes.push(
    { shape: 'circle', x: cx, y: cy, r, fill: 'follow', ink: 'paper', width: 1.5, dash: [] },
    { shape: 'label', x: cx, y: cy + size * 0.36, text, size, weight: 700, ink: 'paper' },
  )
}
