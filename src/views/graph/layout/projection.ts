/** Maps a layout's units to the pixels of the stage. */
import { greatest, range } from 'd3'
import {
  type Box,
  between,
  bisect,
  centreOf,
  clamp,
  distance,
  overlaps,
  type Point,
  type Size,
} from '../../../ui/draw/geometry.ts'
import { polar } from './homes.ts'
import type { Layout } from './layout.ts'

/** A point p of the unzoomed picture is drawn at k · p + (x, y), as in d3-zoom. */
export interface Zoom extends Point {
  readonly k: number
}

export const NO_ZOOM: Zoom = { k: 1, x: 0, y: 0 }

export interface Viewport {
  readonly size: Size
  /** The part of the stage that the picture may use, in pixels. `plot-area.ts` measures it. */
  readonly plotArea: Box
  /** The controls that float over the plot area. Nodes, lists and cards avoid them. */
  readonly tools?: readonly Box[]
  /** The size of the page's text relative to the default, where 1 is normal. */
  readonly textScale: number
  readonly zoom: Zoom
}

/** Maps layout units to pixels: swap x and y if `isTransposed`, then multiply by `scale` and add `offset`. */
export interface Projection {
  readonly isTransposed: boolean
  readonly scale: Point
  readonly offset: Point
  /** Clamps a node's position, in pixels, so that it is inside the plot area and not under a tool. */
  confine?(at: Point): Point
}

/**
 * The most that a layout may be stretched, as a ratio of the axes' scales: `along` the screen's longer side,
 * or `across` it.
 */
const MAX_STRETCH = { along: 1.6, across: 1.15 }
/**
 * Up to this many nodes, SQUEEZED_STRETCH applies instead. Their large tables leave little space for the ring
 * itself.
 */
const MAX_SQUEEZED = 6
const SQUEEZED_STRETCH = { along: 1.9, across: 1.9 }
/** The greatest distance between two neighbouring nodes, in pixels. */
const MAX_SPACING = 380
/**
 * The minimum height, in pixels, at which space is reserved for nodes to move out of the cluster. On a
 * shorter screen, the picture shrinks when a node moves out.
 */
const MIN_HEIGHT_WITH_EXITS = 220
/** The minimum width for the same purpose in a honeycomb, whose nodes move out sideways. */
const MIN_WIDTH_WITH_EXITS = 500
const EDGE = 6

/** Returns the space that a node needs, in pixels, as a box relative to its centre. */
type Extent = (node: number) => Box

/** A point in layout units, already transposed, with the space that it needs. */
interface Item {
  readonly at: Point
  readonly extent: Box
}

type Mapping = Pick<Projection, 'scale' | 'offset'>
type AxisName = 'x' | 'y'

const LENGTHS = { x: 'width', y: 'height' } as const
const DIAL_ANGLES = range(24).map((step) => (step * Math.PI) / 12)

/**
 * Returns the projection with the largest scale at which everything fits in the plot area without being under
 * a tool. That includes each node's extent at its home, and a bare `body` at each exit. If the nodes' current
 * positions need more space, the picture is shifted and shrunk just enough to include them.
 */
export function projectionFor(
  layout: Layout,
  viewport: Viewport,
  body: Box,
  extentOf: Extent = () => body,
  movedExtentOf = extentOf,
): Projection {
  const { positions, homes = positions, exits = [], dialRadius, transposes } = layout
  const { plotArea, textScale } = viewport
  const isTransposed = transposes && plotArea.height > plotArea.width
  const itemsAt = (points: readonly Point[], extent: Extent): Item[] =>
    points.map((at, node) => ({ at: isTransposed ? { x: at.y, y: at.x } : at, extent: extent(node) }))
  const fitted = dialRadius === undefined ? homes : DIAL_ANGLES.map((angle) => polar(dialRadius, angle))
  const isCramped = layout.isHoneycomb
    ? plotArea.width < MIN_WIDTH_WITH_EXITS * textScale
    : plotArea.height < MIN_HEIGHT_WITH_EXITS * textScale
  const reserved = isCramped ? [] : exits
  const homeItems = [...itemsAt(fitted, extentOf), ...itemsAt(reserved, () => body)]
  const atHome = clearOfTools(homeItems, viewport, (items) => {
    const { scale, offset } = largestMapping(items, layout, viewport)
    // Keep the picture as close to the centre as the tools allow, which leaves space for tools that appear
    // later.
    const middle = centring(axisOf('x', homeItems, plotArea), scale.x)
    return {
      scale,
      offset: { x: nearestFit(axisOf('x', items, plotArea), scale.x, middle).offset, y: offset.y },
    }
  })
  if (positions === homes) return { isTransposed, ...atHome }
  const mapping = clearOfTools(itemsAt(neededPositions(layout), movedExtentOf), viewport, (items) => {
    const x = nearestFit(axisOf('x', items, plotArea), atHome.scale.x, atHome.offset.x)
    const y = nearestFit(axisOf('y', items, plotArea), atHome.scale.y, atHome.offset.y)
    return { scale: { x: x.scale, y: y.scale }, offset: { x: x.offset, y: y.offset } }
  })
  return { isTransposed, ...mapping, confine: (at) => confined(at, body.width / 2 + TOOL_GAP, viewport) }
}

/**
 * Returns the positions that must fit in the plot area. If some nodes are still at home, a moved node counts
 * only as far as its exit, so that the others need not move. Beyond that, `confine` clamps it.
 */
function neededPositions({
  positions,
  homes = positions,
  exits = [],
  isHoneycomb,
}: Layout): readonly Point[] {
  const moves = homes.map((home, node) => distance(home, positions[node] as Point))
  if (isHoneycomb || exits.length === 0 || !moves.includes(0)) return positions
  return homes.map((home, node) => {
    const share = distance(home, exits[node] as Point) / (moves[node] || 1)
    return between(home, positions[node] as Point, Math.min(1, share))
  })
}

function confined(at: Point, reach: number, { plotArea, tools = [] }: Viewport): Point {
  let x = clamp(at.x, plotArea.x + reach, plotArea.x + plotArea.width - reach)
  let y = clamp(at.y, plotArea.y + reach, plotArea.y + plotArea.height - reach)
  for (const tool of tools) {
    if (!overlaps({ x, y, width: 0, height: 0 }, tool, reach)) continue
    const besideX = isAtStart('x', tool, plotArea) ? tool.x + tool.width + reach : tool.x - reach
    const besideY = isAtStart('y', tool, plotArea) ? tool.y + tool.height + reach : tool.y - reach
    if (Math.abs(besideX - x) < Math.abs(besideY - y)) x = besideX
    else y = besideY
  }
  return { x, y }
}

/** Whether a tool is in the left half of the plot area (for the x axis) or in its top half (for the y axis). */
function isAtStart(axis: AxisName, tool: Box, plotArea: Box): boolean {
  return centreOf(tool)[axis] < centreOf(plotArea)[axis]
}

const TOOL_GAP = 2
const MAX_REFITS = 6

/**
 * Returns a mapping with no item under a tool. Items that a tool would cover are padded either vertically or
 * horizontally, whichever gives the larger picture. Other items may still use the space between the tools.
 */
function clearOfTools(
  items: readonly Item[],
  { plotArea, tools = [] }: Viewport,
  mappingOf: (items: readonly Item[]) => Mapping,
): Mapping {
  const toolsOver = ({ at, extent }: Item, { scale, offset }: Mapping): Box[] => {
    const [x, y] = [offset.x + scale.x * at.x + extent.x, offset.y + scale.y * at.y + extent.y]
    return tools.filter((tool) =>
      overlaps({ x, y, width: extent.width, height: extent.height }, tool, TOOL_GAP),
    )
  }
  const isClear = (mapping: Mapping): boolean => items.every((item) => toolsOver(item, mapping).length === 0)
  const first = mappingOf(items)
  if (tools.length === 0 || isClear(first)) return first

  const refitAlong = (axis: AxisName): Mapping => {
    const avoiding = items.map((item) => ({ item, avoided: [] as Box[] }))
    let mapping = first
    // A smaller picture can bring other items under a tool.
    for (let refits = 0; refits < MAX_REFITS && !isClear(mapping); refits++) {
      for (const { item, avoided } of avoiding) avoided.push(...toolsOver(item, mapping))
      mapping = mappingOf(avoiding.map(({ item, avoided }) => padded(item, axis, avoided, plotArea)))
    }
    return mapping
  }
  return greatest([refitAlong('y'), refitAlong('x')], ({ scale }) => scale.x * scale.y) as Mapping
}

/** Returns the item with its extent lengthened by the distance that these tools extend into the plot area. */
function padded({ at, extent }: Item, axis: AxisName, tools: readonly Box[], plotArea: Box): Item {
  const length = LENGTHS[axis]
  let [before, after] = [0, 0]
  for (const tool of tools)
    if (isAtStart(axis, tool, plotArea)) before = Math.max(before, tool[axis] + tool[length] - plotArea[axis])
    else after = Math.max(after, plotArea[axis] + plotArea[length] - tool[axis])
  return {
    at,
    extent: { ...extent, [axis]: extent[axis] - before, [length]: extent[length] + before + after },
  }
}

function largestMapping(
  items: readonly Item[],
  { positions, dialRadius, isHoneycomb }: Layout,
  { plotArea, textScale }: Viewport,
): Mapping {
  const [across, down] = [axisOf('x', items, plotArea), axisOf('y', items, plotArea)]
  const limit = dialRadius === undefined ? MAX_SPACING * textScale : Number.POSITIVE_INFINITY
  const [maxX, maxY] = [largestScale(across, limit), largestScale(down, limit)]
  const stretch = positions.length <= MAX_SQUEEZED || isHoneycomb ? SQUEEZED_STRETCH : MAX_STRETCH
  // Allow more stretch on a very wide screen, such as a phone in landscape, which would otherwise be mostly
  // empty.
  const widest = { ...stretch, along: Math.max(stretch.along, plotArea.width / plotArea.height - 1) }
  const { along, across: other } = dialRadius === undefined ? widest : { along: 1, across: 1 }
  const isWide = plotArea.width > plotArea.height
  const scale = {
    x: Math.min(maxX, maxY * (isWide ? along : other)),
    y: Math.min(maxY, maxX * (isWide ? other : along)),
  }
  return { scale, offset: { x: centring(across, scale.x), y: centring(down, scale.y) } }
}

function axisOf(axis: AxisName, items: readonly Item[], plotArea: Box): Axis {
  const length = LENGTHS[axis]
  return {
    start: plotArea[axis] + EDGE,
    length: plotArea[length] - 2 * EDGE,
    items: items.map(({ at, extent }) => ({
      at: at[axis],
      before: extent[axis],
      after: extent[axis] + extent[length],
    })),
  }
}

function nearestFit(axis: Axis, wantedScale: number, wantedOffset: number) {
  const scale = fitsAt(axis, wantedScale) ? wantedScale : largestScale(axis, wantedScale)
  const [low, high] = endsAt(axis, scale)
  return { scale, offset: clamp(wantedOffset, axis.start - low, axis.start + axis.length - high) }
}

interface Axis {
  readonly start: number
  readonly length: number
  /**
   * For each node, its coordinate in layout units, and the offsets in pixels at which its extent begins and
   * ends.
   */
  readonly items: readonly { readonly at: number; readonly before: number; readonly after: number }[]
}

function endsAt({ items }: Axis, scale: number): readonly [number, number] {
  let [low, high] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
  for (const { at, before, after } of items) {
    low = Math.min(low, scale * at + before)
    high = Math.max(high, scale * at + after)
  }
  return [low, high]
}

function fitsAt(axis: Axis, scale: number): boolean {
  const [low, high] = endsAt(axis, scale)
  return high - low <= axis.length
}

function largestScale(axis: Axis, limit: number): number {
  const [fits] = bisect(0, Math.min(limit, axis.length), 0.01, (scale) => fitsAt(axis, scale))
  return Math.max(fits, 0.01)
}

function centring(axis: Axis, scale: number): number {
  const [low, high] = endsAt(axis, scale)
  return axis.start + (axis.length - low - high) / 2
}

export function zoomed({ isTransposed, scale, offset, confine }: Projection, { k, x, y }: Zoom): Projection {
  return {
    isTransposed,
    scale: { x: k * scale.x, y: k * scale.y },
    offset: { x: k * offset.x + x, y: k * offset.y + y },
    confine(at) {
      const unzoomed = confine?.({ x: (at.x - x) / k, y: (at.y - y) / k })
      return unzoomed ? { x: k * unzoomed.x + x, y: k * unzoomed.y + y } : at
    },
  }
}

export function project({ isTransposed, scale, offset, confine }: Projection, { x, y }: Point): Point {
  const at = {
    x: offset.x + scale.x * (isTransposed ? y : x),
    y: offset.y + scale.y * (isTransposed ? x : y),
  }
  return confine?.(at) ?? at
}

export function unproject({ isTransposed, scale, offset }: Projection, at: Point): Point {
  const [x, y] = [(at.x - offset.x) / scale.x, (at.y - offset.y) / scale.y]
  return isTransposed ? { x: y, y: x } : { x, y }
}
