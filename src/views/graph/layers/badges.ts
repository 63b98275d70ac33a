/** Draws the badges beside a node, which show its role, a skewed clock or slowness. */
import { initiatorOf } from '../../../model/cards/claims.ts'
import type { Badge } from '../../../model/cluster.ts'
import { perObject } from '../../../sim/core/per-object.ts'
import { type Box, clampBox, contains, scaled } from '../../../ui/draw/geometry.ts'
import { createPen, textWidth } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import { NAMED_RADIUS } from '../layout/fit.ts'
import { MAX_FULLY_LINKED } from '../layout/links.ts'
import { listBox } from '../layout/list-placement.ts'
import { addClockSymbol, addSeedSymbol, addSlowSymbol } from '../node-symbols.ts'
import { positionOf, radiusOf, type SceneInput } from '../scene-input.ts'
import { listBoxesOf } from './lists.ts'

const BADGE_SIZE = 13
const BADGE_HEIGHT = 15
const ASIDE = [1, -1].flatMap((sign) => [
  { x: 0, y: sign },
  { x: sign, y: 0 },
])
const ICONS = { clock: addClockSymbol, slow: addSlowSymbol, seed: addSeedSymbol }

/** The boxes of the badges placed so far in a picture, by node, so that later badges can avoid them. */
const badgeBoxes = perObject((_input: SceneInput) => new Map<number, Box>())

/**
 * Draws a node's badges, preferably on the side opposite its list. Icons lose their text if the node is small, or if
 * the text would cover something.
 */
export function badgeShapes(input: SceneInput, node: number): Shape[] {
  const { cluster, level } = input
  const badges: Badge[] = [...cluster.badges(node)]
  if (cluster.state(node) === 'paused' && (level === 'table' || level === 'card') && !input.sizes?.card)
    badges.unshift({ icon: null, text: `${cluster.name(node)} ${cluster.note(node)}` })
  // Tables do not show whose own ping failed, so a badge does.
  if (level === 'table' && initiatorOf(cluster)?.node === node)
    badges.unshift({ icon: null, text: input.t.sentences.ownPing(node) })
  const icons = badges.filter(({ icon }) => icon).map((badge) => ({ ...badge, text: '' }))
  const hasText = radiusOf(input, node) >= NAMED_RADIUS && level !== 'dot'
  const wanted = hasText ? badges : icons
  if (wanted.length === 0) return []
  const full = placeBadges(input, node, wanted)
  const { shown, box } = full.isClear || icons.length < wanted.length ? full : placeBadges(input, node, icons)
  badgeBoxes(input).set(node, box)
  return drawBadges(shown, box)
}

function widthOf({ icon, text }: Badge): number {
  return (icon ? BADGE_HEIGHT + 2 : 0) + textWidth(text, BADGE_SIZE, true)
}

function sizeOf(badges: readonly Badge[]) {
  return { width: Math.max(...badges.map(widthOf)), height: badges.length * BADGE_HEIGHT }
}

function placeBadges(input: SceneInput, node: number, shown: readonly Badge[]) {
  const { cluster, labelSides, viewport } = input
  const radius = radiusOf(input, node)
  const size = scaled(sizeOf(shown), Math.min(input.scale, Math.max(0.7, radius / 10)))
  const labelSide = labelSides[node] ?? { x: 0, y: 1 }
  const position = positionOf(input, node)
  const isInSight = contains({ x: 0, y: 0, ...viewport.size }, position)
  // Bubbles keep clear of badges, and the inside of the cluster has the arrows. A step needs the outside for its lists.
  const preferred = input.speech && !cluster.step ? labelSide : { x: -labelSide.x, y: -labelSide.y }
  const boxes = [preferred, ...ASIDE].map((way) => {
    const beside = listBox(position, way, size, radius)
    return isInSight ? clampBox(beside, viewport.size) : beside
  })
  // Clamping to the screen may have pushed a box back over its node, so prefer the boxes that are clear of it.
  const body = withGap([position], radius)
  const own = [...body, ...listBoxesOf(input, [node])]
  const neighbours = () => {
    const placed = [...badgeBoxes(input)].filter(([other]) => other !== node).map(([, box]) => box)
    return [...withGap(input.positions, input.radius), ...listBoxesOf(input), ...withGap(placed, 2)]
  }
  // In a large cluster, ignore the neighbours. No position is clear of them, and the search would be slow.
  const clear = firstClear(boxes, cluster.size > MAX_FULLY_LINKED ? own : [...own, ...neighbours()])
  const box = clear ?? firstClear(boxes, own) ?? firstClear(boxes, body) ?? (boxes[0] as Box)
  return { shown, box, isClear: clear !== undefined }
}

function drawBadges(badges: readonly Badge[], box: Box): Shape[] {
  const size = sizeOf(badges)
  const scale = box.width / size.width
  const shapes: Shape[] = []
  const pen = createPen(shapes, box, scale)
  pen.rect({ x: 0, y: 0, ...size }, { fill: 'paper', opacity: 0.88, radius: 4 })
  for (const [line, badge] of badges.entries()) {
    const [x, y] = [(size.width - widthOf(badge)) / 2, (line + 0.5) * BADGE_HEIGHT]
    if (badge.icon)
      ICONS[badge.icon](shapes, box.x + (x + BADGE_HEIGHT / 2) * scale, box.y + y * scale, 6.3 * scale)
    if (badge.text !== '')
      pen.text(badge.text, badge.icon ? x + BADGE_HEIGHT + 2 : x, y, { size: BADGE_SIZE, bold: true })
  }
  return shapes
}
