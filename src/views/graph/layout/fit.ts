/**
 * Fits a layout to the stage. Detail follows the room: each node gets a table if they all fit, else a strip of
 * bars, else a number, else it is only a dot. Lists face outwards and never overlap.
 */
import {
  type Box,
  boxAround,
  contains,
  overlaps,
  type Point,
  type Size,
  scaled,
} from '../../../ui/draw/geometry.ts'
import type { Layout } from './layout.ts'

export type DetailLevel = 'table' | 'strip' | 'number' | 'dot'

/** A point p of the unzoomed picture is drawn at k · p + (x, y), as in d3-zoom. */
export interface Zoom extends Point {
  readonly k: number
}

export const NO_ZOOM: Zoom = { k: 1, x: 0, y: 0 }

export interface Viewport {
  readonly size: Size
  /** The part of the stage that no control or caption covers. */
  readonly room: Box
  /** How much larger than usual the page's text is. */
  readonly textScale: number
  readonly zoom: Zoom
}

/** A level that is on offer, with the size of each node's list at scale 1. */
export interface ListSizes {
  readonly level: Exclude<DetailLevel, 'dot'>
  sizeOf(node: number): Size
}

/** From a layout's units to pixels. */
export interface Projection {
  readonly isTransposed: boolean
  readonly scale: Point
  readonly offset: Point
}

export interface Geometry {
  readonly level: DetailLevel
  /** Of the lists and their text. */
  readonly scale: number
  /** Of a node's body, in pixels. */
  readonly radius: number
  /** By node. */
  readonly places: readonly Point[]
  /** By node: the unit vector towards its list; null if the list has no room. */
  readonly facings: readonly (Point | null)[]
  readonly projection: Projection
  /** The distance between two neighbours, in pixels. */
  readonly spacing: number
}

/** How far a node's ring reaches, and the outline of a selection, in radii. */
export const RING_REACH = 1.4
export const OUTLINE_REACH = 1.62

const MAX_RADIUS: Readonly<Record<DetailLevel, number>> = { table: 19, strip: 22, number: 22, dot: 14 }
/** Lists may not squeeze their nodes closer than this, or the messages would have no room. */
const MIN_SPACING: Readonly<Record<DetailLevel, number>> = { table: 135, strip: 72, number: 0, dot: 0 }
/** A name is legible in a body of this radius. */
export const NAMED_RADIUS = 10
const RADIUS_PER_SPACING = 0.3
/** Below 0.8, text is too small to read. */
const SCALES = [1, 0.9, 0.8]
/** Up to this many lists are placed one by one. More would change places with every move. */
const MAX_PLACED = 32
/** Nor are more than this many drawn at all. */
const MAX_LISTS_IN_SIGHT = 100

export interface FitOptions {
  /** The levels on offer, the most detailed first. The last is `number`. */
  readonly lists: readonly ListSizes[]
  /** The order in which nodes get room for their lists. */
  readonly priority: readonly number[]
  /** Whether a list that has no room is left out, instead of lowering the level for all. */
  readonly omits: boolean
}

export function fitLayout(layout: Layout, viewport: Viewport, options: FitOptions): Geometry {
  const { textScale, zoom } = viewport
  const { lists, priority, omits } = options
  const count = layout.points.length
  const isTransposed = layout.transposes && viewport.room.height > viewport.room.width
  const scales = [
    ...SCALES.map((scale) => scale * textScale),
    ...SCALES.filter(() => textScale > 1).map((scale) => scale * Math.sqrt(textScale)),
  ]

  const geometryAt = (level: DetailLevel, scale: number, whole: Projection): Geometry => {
    const projection = zoomed(whole, zoom)
    const spacing = layout.spacing * Math.min(projection.scale.x, projection.scale.y)
    const radius = Math.min(MAX_RADIUS[level] * scale, RADIUS_PER_SPACING * spacing)
    const places = layout.points.map((point) => project(projection, point))
    return { level, scale, radius, places, facings: [], projection, spacing }
  }
  const wishOf = (node: number, level: DetailLevel): Point => {
    if (count > MAX_PLACED) return DOWN
    const { x, y } = layout.outward(node)
    return preferredFacing(isTransposed ? { x: y, y: x } : { x, y }, level, viewport.room)
  }
  const plainMargin = Math.min(
    30 * textScale,
    6 * textScale + (0.45 * layout.spacing * viewport.room.height) / spanOf(layout),
  )
  const plain = projectionFor(layout, viewport, isTransposed, () => squareAround(plainMargin))

  const withLists = ({ level, sizeOf }: ListSizes, scale: number, mayOmit: boolean): Geometry | null => {
    const sizeAt = (node: number): Size => scaled(sizeOf(node), scale)
    const nominal = Math.min(
      MAX_RADIUS[level] * scale,
      RADIUS_PER_SPACING * layout.spacing * Math.min(plain.scale.x, plain.scale.y),
    )
    const extentOf = (node: number): Box =>
      union(
        squareAround(OUTLINE_REACH * nominal),
        listBox(ORIGIN, wishOf(node, level), sizeAt(node), nominal),
      )
    const fitsLists = count <= MAX_PLACED && zoom.k === 1 && layout.dialRadius === undefined
    const geometry = geometryAt(
      level,
      scale,
      fitsLists ? projectionFor(layout, viewport, isTransposed, extentOf) : plain,
    )
    if (!mayOmit && !hasRoom(geometry, sizeAt(0), count)) return null
    const facings = placeLists(geometry, viewport, priority, sizeAt, (node) => wishOf(node, level), mayOmit)
    return facings && { ...geometry, facings }
  }

  for (const sizes of lists)
    for (const scale of count > MAX_PLACED ? [0.9 * textScale] : scales) {
      // On a dial the nodes move all the time, and the level must not change with them.
      const isLast = sizes === lists.at(-1)
      const isSteady = isLast && count <= MAX_PLACED && layout.dialRadius !== undefined
      const geometry = withLists(sizes, isSteady ? 0.9 * textScale : scale, isSteady)
      if (geometry) return geometry
    }
  const dots = geometryAt('dot', textScale, plain)
  const numbers = lists.at(-1) as ListSizes
  const mayOmit = omits || (dots.radius >= NAMED_RADIUS && zoom.k > 1)
  return (mayOmit && withLists(numbers, 0.9 * textScale, true)) || dots
}

const ORIGIN: Point = { x: 0, y: 0 }
const DOWN: Point = { x: 0, y: 1 }

/** Whether the bodies are large enough for names, and in a crowd whether any neighbour leaves room for a list. */
function hasRoom({ level, radius, spacing, scale }: Geometry, list: Size, count: number): boolean {
  if (radius < NAMED_RADIUS || spacing < MIN_SPACING[level] * scale) return false
  if (count <= MAX_PLACED) return true
  return spacing >= Math.hypot(list.width / 2, list.height + RING_REACH * radius) + RING_REACH * radius
}

function spanOf({ points, dialRadius }: Layout): number {
  return 2 * (dialRadius ?? Math.max(1, ...points.map(({ y }) => Math.abs(y))))
}

/** A table takes the stage's longer direction, where there is room to spare. */
function preferredFacing({ x, y }: Point, level: DetailLevel, room: Size): Point {
  const bias = level === 'table' ? 3 : 1
  const [dx, dy] = room.width > room.height ? [x * bias, y] : [x / bias ** 2, y]
  const length = Math.hypot(dx, dy)
  return length < 0.05 ? DOWN : { x: dx / length, y: dy / length }
}

/** Returns the box of a list that lies beside a node, in the direction of a unit vector. */
export function listBox(place: Point, facing: Point, size: Size, radius: number): Box {
  const gap = OUTLINE_REACH * radius + 1
  // The box slides along the direction until the node's outline no longer touches it.
  const clears = (along: number): boolean =>
    Math.hypot(
      Math.max(0, Math.abs(facing.x) * along - size.width / 2),
      Math.max(0, Math.abs(facing.y) * along - size.height / 2),
    ) >= gap
  let [near, far] = [0, gap + Math.hypot(size.width, size.height) / 2]
  while (far - near > 0.25) {
    if (clears((near + far) / 2)) far = (near + far) / 2
    else near = (near + far) / 2
  }
  return boxAround({ x: place.x + facing.x * far, y: place.y + facing.y * far }, size)
}

/** Turns away from the preferred direction by these angles, in turns, until a list has room. */
const DETOURS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7, 8].map((sixteenths) => sixteenths / 16)
const LIST_GAP = 2

/** Returns the direction of each list; null if one has no room and may not be left out. */
function placeLists(
  { places, radius, level }: Geometry,
  { room, size, zoom }: Viewport,
  priority: readonly number[],
  sizeOf: (node: number) => Size,
  wishOf: (node: number) => Point,
  mayOmit: boolean,
): (Point | null)[] | null {
  const inSight = priority.filter((node) => contains({ ...ORIGIN, ...size }, places[node] as Point))
  if (inSight.length > MAX_LISTS_IN_SIGHT && !mayOmit) return null
  const facings = places.map((): Point | null => null)
  const taken: Box[] = []
  const isFree = (box: Box): boolean =>
    (zoom.k > 1 || encloses(room, box)) &&
    !taken.some((other) => overlaps(box, other, LIST_GAP)) &&
    !inSight.some((node) => distanceToBox(places[node] as Point, box) < RING_REACH * radius)
  // A large list that faced inwards would cover the messages.
  const detours = level === 'number' || zoom.k > 1 ? DETOURS : DETOURS.slice(0, 9)
  for (const node of inSight.slice(0, MAX_LISTS_IN_SIGHT)) {
    const boxTowards = (facing: Point): Box => listBox(places[node] as Point, facing, sizeOf(node), radius)
    const detour = detours.find((turns) => isFree(boxTowards(turned(wishOf(node), turns))))
    if (detour === undefined && !mayOmit) return null
    if (detour === undefined) continue
    facings[node] = turned(wishOf(node), detour)
    taken.push(boxTowards(facings[node]))
  }
  return facings
}

function turned({ x, y }: Point, turns: number): Point {
  const [cos, sin] = [Math.cos(2 * Math.PI * turns), Math.sin(2 * Math.PI * turns)]
  return { x: x * cos - y * sin, y: x * sin + y * cos }
}

function encloses(outer: Box, { x, y, width, height }: Box): boolean {
  return contains(outer, { x, y }) && contains(outer, { x: x + width, y: y + height })
}

export function distanceToBox({ x, y }: Point, box: Box): number {
  return Math.hypot(
    Math.max(0, box.x - x, x - box.x - box.width),
    Math.max(0, box.y - y, y - box.y - box.height),
  )
}

function squareAround(reach: number): Box {
  return boxAround(ORIGIN, { width: 2 * reach, height: 2 * reach })
}

function union(a: Box, b: Box): Box {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)]
  return {
    x,
    y,
    width: Math.max(a.x + a.width, b.x + b.width) - x,
    height: Math.max(a.y + a.height, b.y + b.height) - y,
  }
}

/** A shape is stretched by at most this much along the stage's longer direction, and across it. */
const MAX_STRETCH = { along: 1.5, across: 1.15, few: 1.9 }
/** The tables of up to this many nodes squeeze their ring, which may then be stretched further. */
const MAX_SQUEEZED = 6
/** Two neighbours stand at most this many pixels apart. */
const MAX_SPACING = 380
const EDGE = 6

/** Returns the largest projection that keeps each node's extent, a box around (0, 0), inside the room. */
function projectionFor(
  { points, dialRadius }: Layout,
  { room, textScale }: Viewport,
  isTransposed: boolean,
  extentOf: (node: number) => Box,
): Projection {
  const corners =
    dialRadius === undefined ? points : [-dialRadius, dialRadius].map((at) => ({ x: at, y: at }))
  const extents = corners.map((_, node) => extentOf(node))
  const axisOf = (axis: 'x' | 'y', length: 'width' | 'height'): Axis => {
    const other = axis === 'x' ? 'y' : 'x'
    return {
      start: room[axis] + EDGE,
      length: room[length] - 2 * EDGE,
      items: corners.map((point, node) => {
        const box = extents[node] as Box
        return { at: point[isTransposed ? other : axis], before: box[axis], after: box[axis] + box[length] }
      }),
    }
  }
  const [across, down] = [axisOf('x', 'width'), axisOf('y', 'height')]
  const limit = dialRadius === undefined ? MAX_SPACING * textScale : Number.POSITIVE_INFINITY
  const [maxX, maxY] = [largestScale(across, limit), largestScale(down, limit)]
  const stretch = points.length <= MAX_SQUEEZED ? MAX_STRETCH.few : MAX_STRETCH.along
  const [along, other] = dialRadius === undefined ? [stretch, MAX_STRETCH.across] : [1, 1]
  const isWide = room.width > room.height
  const scale = {
    x: Math.min(maxX, maxY * (isWide ? along : other)),
    y: Math.min(maxY, maxX * (isWide ? other : along)),
  }
  return { isTransposed, scale, offset: { x: centring(across, scale.x), y: centring(down, scale.y) } }
}

interface Axis {
  readonly start: number
  readonly length: number
  /** Each node's coordinate, and how many pixels before and after it the node reaches. */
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

function largestScale(axis: Axis, limit: number): number {
  let [fits, exceeds] = [0, Math.min(limit, axis.length)]
  while (exceeds - fits > 0.01) {
    const scale = (fits + exceeds) / 2
    const [low, high] = endsAt(axis, scale)
    if (high - low <= axis.length) fits = scale
    else exceeds = scale
  }
  return Math.max(fits, 0.01)
}

function centring(axis: Axis, scale: number): number {
  const [low, high] = endsAt(axis, scale)
  return axis.start + (axis.length - low - high) / 2
}

function zoomed({ isTransposed, scale, offset }: Projection, { k, x, y }: Zoom): Projection {
  return {
    isTransposed,
    scale: { x: k * scale.x, y: k * scale.y },
    offset: { x: k * offset.x + x, y: k * offset.y + y },
  }
}

export function project({ isTransposed, scale, offset }: Projection, { x, y }: Point): Point {
  return { x: offset.x + scale.x * (isTransposed ? y : x), y: offset.y + scale.y * (isTransposed ? x : y) }
}

export function unproject({ isTransposed, scale, offset }: Projection, at: Point): Point {
  const [x, y] = [(at.x - offset.x) / scale.x, (at.y - offset.y) / scale.y]
  return isTransposed ? { x: y, y: x } : { x, y }
}
