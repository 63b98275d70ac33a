/**
 * Fits a layout to the screen at the highest level of detail that has enough space. From most to least
 * detailed, a node's list is drawn as a table, a card with one entry, a short label, or not at all (the node
 * is a dot). Lists face outwards and never overlap.
 */
import { type Box, distance, type Point, type Size, scaled } from '../../../ui/draw/geometry.ts'
import type { CardFormat } from '../tables/sentence-card.ts'
import type { TableFormat } from '../tables/table.ts'
import type { Layout } from './layout.ts'
import { ANGLES, listBox, OUTWARD_ANGLES, placeLists, RING_REACH, squareAt } from './list-placement.ts'
import { NO_ZOOM, type Projection, project, projectionFor, type Viewport, zoomed } from './projection.ts'

type DetailLevel = 'table' | 'card' | 'number' | 'dot'

/** An available level of detail, with the size of each node's list at scale 1. */
export interface ListSizes {
  readonly level: Exclude<DetailLevel, 'dot'>
  /** The table's format, if the level is `table`. */
  readonly table?: TableFormat
  /** The card's format, if the focus member's entry is shown as a sentence. */
  readonly card?: CardFormat
  sizeOf(node: number): Size
  /** The distance from a node's centre to its list and its selection outline, in node radii. */
  readonly reach: number
  /** The largest radius of a node, in pixels. */
  readonly maxRadius: number
  /** The smallest distance between neighbouring nodes, in pixels, which leaves space for the messages. */
  readonly minSpacing: number
  /** The smallest scale at which the list is legible. */
  readonly minScale: number
}

export interface Geometry {
  readonly level: DetailLevel
  /** The list sizes at the chosen level; null if the nodes are dots and have no lists. */
  readonly sizes: ListSizes | null
  /** The scale of the lists and their text. */
  readonly scale: number
  /** The radius of a node's body, in pixels. */
  readonly radius: number
  /** Each node's position, in pixels. */
  readonly positions: readonly Point[]
  /** For each node, the unit vector towards its list; null if the list is omitted for lack of space. */
  readonly labelSides: readonly (Point | null)[]
  readonly projection: Projection
  /** The distance between two neighbours, in pixels. */
  readonly spacing: number
}

const MAX_DOT_RADIUS = 14
/** A honeycomb's nodes are smaller, to leave space for arrows and bubbles between them. */
const MAX_HONEYCOMB_RADIUS = 11
/** The smallest node radius, in pixels, at which a name inside the node is legible. */
export const NAMED_RADIUS = 10
const RADIUS_PER_SPACING = 0.3
/** Above this many nodes, the bodies are drawn smaller, so that they and their links can be told apart. */
const MAX_FULL_SIZE_NODES = 128
const SMALL_RADIUS_PER_SPACING = 0.22
/** The scales to try for the lists, largest first. */
const SCALES = [1, 0.9, 0.8]
/** The extra scales to try in a presentation, where compact tables and cards may be enlarged. */
const PRESENTED_GROWTH = [1.3, 1.15]
/**
 * Up to this many nodes, each list gets its own direction from its node. With more, lists would keep changing
 * sides as the nodes move, so they all prefer to go below. A ring is more stable and has a higher limit.
 */
const MAX_PLACED = 32
const MAX_PLACED_ON_RING = 64
/** The size of the note, such as "killed 2 s ago", that replaces the list of a node that is down. */
const NOTE_SIZE: Size = { width: 110, height: 34 }
const NAME_SIZE: Size = { width: 30, height: 15 }
/**
 * Up to this many nodes, lists avoid covering links, because users follow individual messages in such small
 * clusters.
 */
const MAX_WITH_CLEAR_LINKS = 8
/** Tables go beside their nodes only if the plot area is more than this many tables wide. */
const MIN_LISTS_ACROSS = 3.6
/**
 * Full cards need a plot area this many cards wide. In a narrower one, they would leave too little for the
 * ring.
 */
const MIN_CARDS_ACROSS = 4
/**
 * The factor on the minimum spacing while nodes are away from their homes, so that a detection does not
 * remove the lists.
 */
const DISPLACED_SPACING_FACTOR = 0.7

export interface FitOptions {
  /** The available levels, the most detailed first. The last is `number`. If there are none, the nodes are dots. */
  readonly lists: readonly ListSizes[]
  /** Set if the nodes have no lists until the user zooms in. */
  readonly needsZoom?: boolean
  /**
   * The nodes in the order in which their lists are placed. Earlier ones are more likely to get their
   * preferred side.
   */
  readonly priority: readonly number[]
  /** Whether to omit a list that does not fit, instead of lowering the level of detail for all nodes. */
  readonly omits: boolean
  /**
   * The nodes that are down and that the others consider failed. Each needs space only for a note, not for a
   * list.
   */
  readonly failed: readonly number[]
}

/** Returns the size, at scale 1, of the note that replaces a node's list. */
export function noteSize({ level, card, sizeOf }: ListSizes, node: number): Size {
  // At the level of short cards, a failed node's note is only its name.
  if (level === 'number') return card ? NAME_SIZE : sizeOf(node)
  return { width: Math.min(sizeOf(node).width, NOTE_SIZE.width), height: NOTE_SIZE.height }
}

const CENTRE_RADIUS = 17

/**
 * Returns the radius in pixels of the member at the dial's centre. It stays legible however small the other
 * nodes are.
 */
export function centreRadius(radius: number, { plotArea, textScale }: Viewport): number {
  return Math.max(
    radius,
    Math.min(CENTRE_RADIUS * textScale, 0.035 * Math.min(plotArea.width, plotArea.height)),
  )
}

/** Whether each list gets its own direction from its node. Otherwise all lists prefer to go below. */
function placesOneByOne({ positions, isRing, isHoneycomb }: Layout): boolean {
  return !isHoneycomb && positions.length <= (isRing ? MAX_PLACED_ON_RING : MAX_PLACED)
}

/**
 * Below this zoom factor, the lists get no more detail than without zoom, so that a slight turn of the wheel
 * only enlarges. Dots may still get the least detailed list, unless `needsZoom` is set.
 */
const MIN_DETAIL_ZOOM = 1.5

/**
 * Returns the geometry at the highest level of detail that fits. If `fixed` is given, that projection is kept
 * and only the lists are fitted.
 */
export function fitLayout(
  layout: Layout,
  viewport: Viewport,
  options: FitOptions,
  fixed?: Projection,
): Geometry {
  const unzoomed = options.needsZoom ? { ...options, lists: [] } : options
  if (fixed) return mostDetailed({ layout, viewport, options: unzoomed, fixed })
  const whole = mostDetailed({
    layout,
    viewport: { ...viewport, zoom: NO_ZOOM },
    options: unzoomed,
    fixed: null,
  })
  const { zoom } = viewport
  if (zoom.k === 1) return whole
  const first = whole.sizes ? options.lists.indexOf(whole.sizes) : -1
  const lists = zoom.k >= MIN_DETAIL_ZOOM ? options.lists : unzoomed.lists.slice(first)
  return mostDetailed({
    layout,
    viewport,
    options: { ...options, lists },
    fixed: zoomed(whole.projection, zoom),
  })
}

interface Fitting {
  readonly layout: Layout
  readonly viewport: Viewport
  readonly options: FitOptions
  /**
   * The projection to use unchanged, as when zoomed in. If null, the fit may shrink the picture so that the
   * lists fit.
   */
  readonly fixed: Projection | null
}

/** Tries each level at each scale, and returns the first that fits. */
function mostDetailed(fitting: Fitting): Geometry {
  const { layout, viewport, options, fixed } = fitting
  const { textScale } = viewport
  const numbers = options.lists.at(-1)
  const smallText = 0.9 * textScale
  const plain = fixed ?? projectionFor(layout, viewport, plainMargin(layout, viewport))
  const dots = geometryOf(layout, plain, null, textScale)
  if (!numbers) return dots
  // The dial's nodes move constantly, so fix the level at `number` to keep it from flickering.
  if (layout.dialRadius !== undefined && placesOneByOne(layout))
    return withLists(fitting, plain, numbers, smallText, true) as Geometry

  // When text is enlarged for a presentation, also try intermediate sizes, because a smaller table is better
  // than none.
  const scales = [...new Set([textScale, Math.sqrt(textScale)])].flatMap((size) =>
    SCALES.map((scale) => scale * size),
  )
  const scalesOf = ({ table, level }: ListSizes): number[] => {
    if (!placesOneByOne(layout)) return [smallText]
    const growth = (table?.isCompact || level === 'card') && textScale > 1 ? PRESENTED_GROWTH : []
    return [...growth.map((factor) => factor * textScale), ...scales]
  }
  // Never use more detail than the healthy cluster would get. Otherwise detecting a failure could enlarge the
  // lists, which would move every node.
  const limit = isAtHome(layout)
    ? null
    : mostDetailed({ ...fitting, layout: atHome(layout), options: { ...options, failed: [] } })
  const levels = options.lists.slice(limit?.sizes ? options.lists.indexOf(limit.sizes) : 0)
  for (const sizes of limit?.sizes === null ? [] : levels)
    for (const scale of scalesOf(sizes)) {
      if (sizes === limit?.sizes && scale > limit.scale) continue
      if (scale < sizes.minScale && placesOneByOne(layout)) continue
      // Lists only reduce the spacing, so skip the work if the nodes are too close even without them.
      if (dots.spacing < DISPLACED_SPACING_FACTOR * scale * sizes.minSpacing) continue
      const geometry = withLists(fitting, plain, sizes, scale, false)
      if (geometry) return geometry
    }
  const isSpacious = layout.isHoneycomb
    ? dots.spacing >= 1.2 * textScale * numbers.sizeOf(0).width
    : dots.radius >= NAMED_RADIUS
  // A large cluster keeps its bubbles until every card fits between the rows, because a node without a card
  // would seem to have no belief.
  const cards = geometryOf(layout, plain, numbers, smallText)
  const isReady =
    !options.needsZoom ||
    !layout.isHoneycomb ||
    hasEnoughSpacing(layout, cards, scaled(numbers.sizeOf(0), smallText))
  const mayOmit = options.omits || (fixed !== null && isSpacious && isReady)
  return (mayOmit && withLists(fitting, plain, numbers, smallText, true)) || dots
}

function isAtHome({ positions, homes = positions }: Layout): boolean {
  return positions === homes
}

function atHome(layout: Layout): Layout {
  return { ...layout, positions: layout.homes ?? layout.positions, outliers: new Set() }
}

/** A node further than this from its home, in layout units, counts as shifted. */
const MIN_SHIFT = 0.04
const MAX_SHIFTED = 2

/**
 * Returns the nodes that have moved: the outliers, and the shifted nodes if there are at most MAX_SHIFTED.
 * Their lists are placed last and may face any direction.
 */
function displacedNodes({ positions, homes = positions, outliers = new Set() }: Layout): ReadonlySet<number> {
  if (positions === homes) return outliers
  const shifted = [...homes.keys()].filter(
    (node) => distance(positions[node] as Point, homes[node] as Point) > MIN_SHIFT,
  )
  return shifted.length <= MAX_SHIFTED ? new Set([...outliers, ...shifted]) : outliers
}

function geometryOf(
  layout: Layout,
  projection: Projection,
  sizes: ListSizes | null,
  scale: number,
): Geometry {
  const level = sizes?.level ?? 'dot'
  const spacing = layout.spacing * Math.min(projection.scale.x, projection.scale.y)
  const isSmall = layout.positions.length > MAX_FULL_SIZE_NODES
  const share = isSmall ? SMALL_RADIUS_PER_SPACING : RADIUS_PER_SPACING
  const largest = sizes?.maxRadius ?? (layout.isHoneycomb ? MAX_HONEYCOMB_RADIUS : MAX_DOT_RADIUS)
  const radius = Math.min(largest * scale, share * spacing)
  const positions = layout.positions.map((point) => project(projection, point))
  return { level, sizes, scale, radius, positions, labelSides: [], projection, spacing }
}

/**
 * Places the lists at one level and scale. Returns null if they do not all fit and `mayOmit` is false.
 * `plain` is the projection that reserves no space for lists.
 */
function withLists(
  fitting: Fitting,
  plain: Projection,
  sizes: ListSizes,
  scale: number,
  mayOmit: boolean,
): Geometry | null {
  const { layout, viewport, options, fixed } = fitting
  const { level } = sizes
  const { positions } = layout
  const isPlaced = placesOneByOne(layout)
  const displaced = displacedNodes(layout)
  const isCentre = (node: number): boolean =>
    layout.dialRadius !== undefined && distance(positions[node] as Point, ORIGIN) === 0
  const fullSizeOf = (node: number): Size => scaled(sizes.sizeOf(node), scale)
  const sizeOf = (node: number): Size =>
    options.failed.includes(node) ? scaled(noteSize(sizes, node), scale) : fullSizeOf(node)
  const { plotArea } = viewport
  if (level === 'card' && sizes.card && !fixed && plotArea.width < MIN_CARDS_ACROSS * fullSizeOf(0).width)
    return null
  const isWide = plotArea.width > Math.max(1.25 * plotArea.height, MIN_LISTS_ACROSS * fullSizeOf(0).width)
  const preferredSideOf = (node: number): Point => {
    if (!isPlaced) return DOWN
    const { x, y } = layout.outward(node)
    return preferredSide(plain.isTransposed ? { x: y, y: x } : { x, y }, sizes, isWide)
  }
  const withProjection = (projection: Projection, priority = options.priority): Geometry | null => {
    const geometry = geometryOf(layout, projection, sizes, scale)
    if (!mayOmit && !hasEnoughSpacing(layout, geometry, fullSizeOf(0))) return null
    const labelSides = placeLists(
      {
        ...geometry,
        reach: sizes.reach,
        links: positions.length <= MAX_WITH_CLEAR_LINKS ? layout.links : [],
        // Place the lists of nodes that have not moved first, so that those lists stay where they are.
        priority: priority.toSorted((a, b) => Number(displaced.has(a)) - Number(displaced.has(b))),
        radiusOf: (node) => (isCentre(node) ? centreRadius(geometry.radius, viewport) : geometry.radius),
        sizeOf,
        preferredSideOf,
        anglesOf: (node) =>
          sizes === options.lists.at(-1) || fixed !== null || displaced.has(node) ? ANGLES : OUTWARD_ANGLES,
        mayOmit,
      },
      viewport,
    )
    return labelSides && { ...geometry, labelSides }
  }
  if (!isPlaced || fixed !== null || layout.dialRadius !== undefined) return withProjection(plain)

  const margin = plainMargin(layout, viewport)
  const { radius } = geometryOf(layout, projectionFor(atHome(layout), viewport, margin), sizes, scale)
  const body = squareAt(ORIGIN, sizes.reach * radius)
  const extents = positions.map((_, node) =>
    union(body, listBox(ORIGIN, preferredSideOf(node), fullSizeOf(node), radius, sizes.reach)),
  )
  const extentOf = (node: number): Box => extents[node] as Box
  const projectionWith = (movedExtentOf: (node: number) => Box): Projection =>
    projectionFor(layout, viewport, body, extentOf, movedExtentOf)
  // First try to keep the picture's size, by letting a displaced node move into the space reserved for its
  // list and rotating the list around it. If that fails, shrink the picture.
  const geometry =
    (displaced.size > 0 &&
      withProjection(projectionWith((node) => (displaced.has(node) ? body : extentOf(node))))) ||
    withProjection(projectionWith(extentOf))
  if (geometry || level !== 'table' || isAtHome(layout)) return geometry
  // On a phone the tables barely fit, and a partition squeezes them further. The first table placed then
  // often blocks another, so try again in the opposite order.
  const reversed = options.priority.toReversed()
  return (
    withProjection(projectionWith(extentOf), reversed) ??
    withProjection(
      projectionWith(() => body),
      reversed,
    )
  )
}

const ORIGIN: Point = { x: 0, y: 0 }
const DOWN: Point = { x: 0, y: 1 }

/** Whether the bodies are large enough for names, and the nodes far enough apart for this level's lists. */
function hasEnoughSpacing(layout: Layout, { sizes, radius, spacing, scale }: Geometry, list: Size): boolean {
  const factor = isAtHome(layout) ? 1 : DISPLACED_SPACING_FACTOR
  const minSpacing = factor * scale * (sizes?.minSpacing ?? 0)
  // Enlarged text needs larger nodes too, or it would dwarf them.
  if (radius < NAMED_RADIUS * Math.max(1, factor * scale) || spacing < minSpacing) return false
  if (placesOneByOne(layout)) return true
  return spacing >= Math.hypot(list.width / 2, list.height + RING_REACH * radius) + RING_REACH * radius
}

/** Returns the margin, in pixels, that a node at the edge of the picture needs if it has no list. */
function plainMargin({ positions, spacing, dialRadius }: Layout, { plotArea, textScale }: Viewport): Box {
  const span = 2 * (dialRadius ?? Math.max(1, ...positions.map(({ y }) => Math.abs(y))))
  const reach = Math.min(
    30 * textScale,
    plotArea.height / 7,
    6 * textScale + (0.45 * spacing * plotArea.height) / span,
  )
  return squareAt(ORIGIN, reach)
}

/**
 * Returns the preferred direction of a list. Tables go left and right on a wide stage, and otherwise above and below.
 */
function preferredSide({ x, y }: Point, { table, level }: ListSizes, isWide: boolean): Point {
  let bias = 1
  if (table) bias = isWide ? 3 : 1 / 9
  // Bias cards sideways too. A card above its node could be closer to the next node than to its own.
  else if (level === 'card' && isWide) bias = 6
  const [dx, dy] = [x * bias, y]
  const length = Math.hypot(dx, dy)
  return length < 0.05 ? DOWN : { x: dx / length, y: dy / length }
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
