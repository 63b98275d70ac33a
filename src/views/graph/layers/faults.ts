/**
 * Draws network faults: cut links, and a partition's walls and sides. They look different from the links that
 * show beliefs, because the nodes cannot see these faults.
 */
import { cross, range } from 'd3'
import { perMoment } from '../../../model/cluster.ts'
import type { NodePair } from '../../../model/presenters/presenter.ts'
import { headingOn, sliceOf } from '../../../ui/draw/curve.ts'
import { type Box, between, boxAround, clampBox, distance, type Point } from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import { line, type Shape } from '../../../ui/draw/shape.ts'
import { type TextBox, textTag } from '../../../ui/draw/text-box.ts'
import { dialAngle, dialOrder } from '../layout/by-age.ts'
import { polar } from '../layout/homes.ts'
import { MAX_FULLY_LINKED, MAX_LINKED } from '../layout/links.ts'
import { project } from '../layout/projection.ts'
import { arrowheads, curved, routeBetween } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import { drawnLinks } from '../styles.ts'
import { tintAround } from '../tint.ts'
import { MAX_WALLED_SIDES, sidesShown } from '../walls.ts'
import { listBoxesOf } from './lists.ts'

const WALL_WIDTH = 3

function sideLetter(side: number): string {
  return side < 26 ? String.fromCharCode(65 + side) : String(side + 1)
}

/**
 * Returns the links to mark as cut. Links across a partition of a mesh or an overlay are left out, because a wall or
 * the sides' letters show that.
 */
export function cutLinks(input: SceneInput): readonly NodePair[] {
  const { network, size, order, topology } = input.cluster
  const { sides, isCut } = network
  if (input.layoutName === 'age') return []
  const isMesh = topology.shape === 'mesh'
  if (sides !== null && (isMesh || topology.style === 'overlay')) return network.cutLinks
  if (isMesh && size > MAX_FULLY_LINKED) return network.cutLinks
  // Use all the layout's links, so that a cut is still drawn after the nodes have given the link up.
  const links =
    topology.style !== 'overlay' && input.layoutName === 'links' ? input.layout.links : drawnLinks(input)
  // In a mesh, a cut is drawn even between nodes that have no link yet.
  const pairs =
    isMesh && topology.style !== 'overlay'
      ? cross(order, order).filter(([a, b]) => a < b)
      : links.map(({ a, b }) => [a, b] as const)
  return [...network.cutLinks, ...pairs.filter(([a, b]) => isCut(a, b) || isCut(b, a))]
}

export function faultShapes(input: SceneInput): Shape[] {
  const shapes: Shape[] = []
  for (const pair of cutLinks(input)) drawCut(shapes, input, pair)
  if (input.cluster.size > MAX_LINKED) drawSectors(shapes, input)
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  for (const { ends } of input.walls) pen.strokes(ends, 'alarm', WALL_WIDTH * input.viewport.textScale)
  return shapes
}

const WALL_TEXT = 14
/** Where along a wall its label may go, in order of preference. */
const LABEL_SHARES = [0.08, 0.92, 0.2, 0.8, 0.35, 0.65, 0.5]

/**
 * Labels the first wall, and adds a label that all nodes are running if they are. A label with no free place
 * is omitted.
 */
export function wallLabels(input: SceneInput, covered: readonly Box[]): Shape[] {
  const { cluster, walls, viewport, positions, radius, t } = input
  if (walls[0] === undefined) return []
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = walls[0].ends
  const text = { text: t.picture.wall, size: WALL_TEXT, ink: 'alarmText', bold: true } as const
  const taken = [...covered, ...listBoxesOf(input), ...withGap(positions, radius), ...(viewport.tools ?? [])]
  const place = (label: TextBox, shares: readonly number[]): Shape[] => {
    const boxes = shares.map((share) =>
      clampBox(boxAround(between({ x: x1, y: y1 }, { x: x2, y: y2 }, share), label), viewport.size),
    )
    const box = firstClear(boxes, taken)
    if (box) taken.push(box)
    return box ? label.at(box) : []
  }
  const name = place(textTag(text, viewport.textScale), LABEL_SHARES)
  // Without the second label, users would read "dead" in both sides' beliefs as the actual state.
  if (!cluster.detectsFailures || !cluster.order.every(cluster.observes)) return name
  const truth = { ...text, text: t.sentences.allRunning, ink: 'paper' } as const
  const label = textTag(truth, viewport.textScale, { fill: 'okText', padding: { x: 7, y: 1 } })
  return [...name, ...place(label, LABEL_SHARES.toReversed())]
}

const GAP_PX = 6
const BAR_PX = 7

/**
 * Draws a cut link. Each direction that is cut is a line that ends at a bar across the link. If only one
 * direction is cut, arrowheads show which, and a dotted line continues to the node that cannot be reached.
 */
function drawCut(shapes: Shape[], input: SceneInput, [a, b]: NodePair): void {
  const { isCut } = input.cluster.network
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    if (!isCut(from, to)) continue
    const route = routeBetween(input, from, to)
    const stop = 0.5 - GAP_PX / 2 / (distance(route[0], route[2]) || 1)
    const open = sliceOf(route, 0, stop)
    const [{ x, y }, { x: dx, y: dy }] = [open[2], headingOn(route, stop)]
    shapes.push(curved([open], 'alarm', 1.25))
    shapes.push(line(x - dy * BAR_PX, y + dx * BAR_PX, x + dy * BAR_PX, y - dx * BAR_PX, 'alarm', 2.5))
    if (isCut(to, from)) continue
    shapes.push(curved([sliceOf(route, 0.5, 1)], 'alarm', 1.25, [2, 4]))
    shapes.push(arrowheads([open, route], 1.5 * BAR_PX, 'alarm'))
  }
}

/** Whether a side has a wall. The nodes of a side without one are marked with the side's letter. */
export function hasWall({ walls }: SceneInput, side: number): boolean {
  return walls.some((wall) => wall.side === side)
}

/** How far a side's tinted background extends beyond its nodes' centres, in node radii. */
const TINT_REACH = 2

/**
 * Draws a tinted, rounded hull behind each side that has a wall. Sides whose nodes are mixed together get no
 * tint.
 */
export function sideTints({ walls, radius, layout, speech }: SceneInput): Shape[] {
  // While bubbles are shown, a tint means that nodes share a belief, so the sides get none.
  if (speech) return []
  return walls.flatMap(({ members, clearance }) => {
    const reach = Math.min(TINT_REACH * radius, clearance - 2 * WALL_WIDTH)
    if (reach < radius && layout.isHoneycomb) return []
    // Neither side is the faulty one, so all get the same tint.
    return tintAround(members, reach)
  })
}

/** Returns the ranks on the dial at which another side begins. */
function sectorStarts(around: readonly number[], sideOf: (node: number) => number | undefined): number[] {
  return range(around.length).filter(
    (rank) => rank === 0 || sideOf(around[rank] as number) !== sideOf(around[rank - 1] as number),
  )
}

const activeSectorStarts = perMoment((cluster) =>
  sectorStarts(dialOrder(cluster), (node) => cluster.network.sides?.[node]),
)

/** Divides a large cluster's dial into one sector per side of the partition. */
function drawSectors(shapes: Shape[], input: SceneInput): void {
  const { cluster, projection, viewport, sideA } = input
  const sideOf = sidesShown(input)
  if (sideOf === null || input.layoutName !== 'age') return
  const around = dialOrder(cluster)
  const starts = sideA ? sectorStarts(around, sideOf) : activeSectorStarts(cluster)
  if (starts.length > MAX_WALLED_SIDES) return
  const at = (radius: number, rank: number): Point =>
    project(projection, polar(radius, rank === 0 ? 0 : dialAngle(rank - 0.5, around.length)))
  const ink = sideA ? 'ink' : 'alarm'
  for (const [index, start] of starts.entries()) {
    const [inner, outer] = [at(0.13, start), at(1, start)]
    shapes.push(line(inner.x, inner.y, outer.x, outer.y, ink, WALL_WIDTH * viewport.textScale))
    const middle = (start + (starts[index + 1] ?? around.length)) / 2
    addLetter(shapes, at(1, middle), sideOf(around[start] as number), viewport.textScale)
  }
}

/**
 * Draws a side's letter. Its background alternates between a square and a disc, so that sides differ in shape
 * too.
 */
export function addLetter(shapes: Shape[], at: Point, side: number, scale: number): void {
  const pen = createPen(shapes, at, scale)
  const look =
    side % 2 === 0
      ? ({ fill: 'alarm', radius: 3 } as const)
      : ({ fill: 'paper', ink: 'alarm', line: 2, radius: 11 } as const)
  pen.rect({ x: -11, y: -11, width: 22, height: 22 }, look)
  if (scale >= 0.6)
    pen.text(sideLetter(side), 0, 0, {
      size: 15,
      bold: true,
      anchor: 'middle',
      ink: side % 2 === 0 ? 'paper' : 'alarmText',
    })
}
