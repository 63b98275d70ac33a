/**
 * Draws a bubble that several nodes share, at the edge of a tinted background behind them. It has no tail,
 * because a tail would point at only one of them.
 */
import { cross, groups, max, range, sort } from 'd3'
import { paleLookOf } from '../../../model/belief-look.ts'
import { commonClaimKind, reasonOf, subjectOf } from '../../../model/cards/claims.ts'
import type { Stance } from '../../../model/cards/stance.ts'
import {
  type Box,
  boxAround,
  centroid,
  clamp,
  clampBox,
  distance,
  moved,
  type Point,
  type Size,
} from '../../../ui/draw/geometry.ts'
import { firstClear } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import { type Board, type Bubble, SHIFTS } from '../bubble-board.ts'
import { type Balloon, claimBubble, sampleBubble } from '../bubble-shapes.ts'
import { polar } from '../layout/homes.ts'
import { listBox } from '../layout/list-placement.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import { tintAround } from '../tint.ts'

/**
 * In pixels: how far the tint extends beyond a body (REACH), and how far the bubble overlaps the tint
 * (OVERLAP).
 */
const REACH = 9
const OVERLAP = 3
/** The width reserved for the symbol in a bubble that explains it. */
const SIGN_INDENT = 22
/** The width, in pixels at scale 1, to which a bubble is wrapped if it does not fit otherwise. */
const NARROW_WIDTH = 160
const GRID_STEP = 12
/** The directions to try for a bubble, from straight above its group to straight below it. */
const WAYS = sort(range(-12, 12), Math.abs).map((step) => polar(1, (step * Math.PI) / 12))

function reachOf({ radius }: SceneInput): number {
  return radius + Math.min(REACH, radius)
}

export function sharedTints(input: SceneInput): Shape[] {
  const { cluster, speech, muted, walls } = input
  const at = (node: number): Point => positionOf(input, node)
  const holeRadius = Math.min(2.4 * input.radius, 0.5 * input.spacing)
  return (speech?.shared ?? []).flatMap(({ stances }) => {
    const { belief } = stances[0] as Stance
    if (stances.every((stance) => muted.beliefs.has(stance.belief))) return []
    const { fill } = paleLookOf(belief)
    // Tint each side of a wall separately, because one tint across the wall would seem to join the sides.
    const sideOf = (node: number) => (walls.length > 0 ? cluster.network.sides?.[node] : 0)
    return groups(
      stances.map(({ node }) => node),
      sideOf,
    ).map(([, nodes]) => {
      const members = new Set(nodes)
      const outsiders = cluster.order.filter((node) => !members.has(node))
      const tint = tintAround(nodes.map(at), reachOf(input), outsiders.map(at), holeRadius)
      return { ...tint, fill }
    })
  })
}

export function sharedBubble(board: Board, stances: readonly Stance[]): Bubble {
  const { input, positions } = board
  const atRest = stances.map(({ node }) => positions[node] as Point)
  const { box, bubble } = place(
    board,
    atRest,
    bubblesFor(board, stances, input.t.sentences.each(claimOf(input, stances))),
  )
  const shift = moved(centroid(stances.map(({ node }) => positionOf(input, node))), centroid(atRest), -1)
  const shown = clampBox({ ...box, ...moved(box, shift) }, input.viewport.size)
  return { node: null, form: 'shared', box: shown, shapes: bubble.draw(shown) }
}

/**
 * Returns one bubble for each symbol in use, which explains that symbol. It is needed when the nodes' own
 * bubbles have no text.
 */
export function signKey(board: Board, own: readonly Stance[]): Bubble[] {
  const { input, scale, positions } = board
  const everyone = input.cluster.order.filter(input.cluster.observes).map((node) => positions[node] as Point)
  return groups(own, ({ kind }) => kind).map(([, stances]) => {
    const { box, bubble } = place(
      board,
      everyone,
      bubblesFor(board, stances, claimOf(input, stances), SIGN_INDENT),
    )
    const signAt = { x: box.x + 0.65 * SIGN_INDENT * scale, y: box.y + box.height / 2 }
    const shapes = [...bubble.draw(box), ...sampleBubble((stances[0] as Stance).belief, signAt, scale)]
    return { node: null, form: 'shared', box, shapes }
  })
}

function claimOf({ cluster, t }: SceneInput, stances: readonly Stance[]): string {
  return t.sentences.claims[commonClaimKind(cluster, stances)](subjectOf(cluster, stances, t))[0] as string
}

/** Returns the variants of a bubble to try, best first: wide or narrow, and with or without the reason. */
function bubblesFor(board: Board, stances: readonly Stance[], claim: string, indent?: number): Balloon[] {
  const { input, area, scale, isCompact } = board
  const { cluster, speech, t } = input
  const { belief } = stances[0] as Stance
  const reason = reasonOf(cluster, stances, t)
  const slotWidth = area.width / Math.max(1, speech?.shared.length ?? 1) - 6
  const widths = [slotWidth, Math.min(slotWidth, NARROW_WIDTH * scale)]
  return [
    ...widths.map((maxWidth) => claimBubble(claim, reason, belief, { scale, isCompact, maxWidth, indent })),
    ...widths.map((maxWidth) =>
      claimBubble(claim, undefined, belief, { scale, isCompact: true, maxWidth, indent }),
    ),
  ]
}

/**
 * Places the first variant that fits at the edge of a group, as near the top as possible. If none fits,
 * places the last variant at the free position nearest to the group's middle.
 */
function place(
  { input, bodies, taken, area }: Board,
  members: readonly Point[],
  bubbles: readonly Balloon[],
) {
  const boxesTowards = (way: Point, size: Size): Box[] => {
    const along = ({ x, y }: Point): number => x * way.x + y * way.y
    const furthest = max(members, along) ?? 0
    const edge = centroid(members.filter((member) => along(member) > furthest - input.radius / 2))
    const box = listBox(edge, way, size, reachOf(input) - OVERLAP, 1)
    const y = Math.max(box.y, 1)
    return SHIFTS.map((share) => ({
      ...box,
      x: clamp(box.x + share * box.width, 2, area.width - box.width - 2),
      y,
    }))
  }
  const obstacles = [...taken, ...bodies]
  for (const [bubble, way] of cross(bubbles, WAYS)) {
    const box = firstClear(boxesTowards(way, bubble), obstacles, area)
    if (!box) continue
    taken.push(box)
    return { box, bubble }
  }
  const bubble = bubbles.at(-1) as Balloon
  const middle = centroid(members)
  const grid = cross(range(0, area.width, GRID_STEP), range(0, area.height, GRID_STEP), (x, y) => ({ x, y }))
  const anywhere = sort(grid, (at) => distance(at, middle)).map((at) => boxAround(at, bubble))
  const box = firstClear(anywhere, obstacles, area) ?? boxAround(middle, bubble)
  taken.push(box)
  return { box, bubble }
}
