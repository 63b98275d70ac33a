/** Chooses how much of its list each node shows: the most detailed level that there is room for. */
import { clamp, scaled } from '../../draw/box.ts'
import type { Point } from '../../draw/point.ts'
import type { Size } from '../../draw/size.ts'
import { gridFor } from './grid.ts'

export type DetailLevel = 'table' | 'strip' | 'ring'

/** What a node takes at each level at scale 1; null where the level is not available. */
export interface NodeSizes {
  readonly table: Size | null
  readonly strip: Size | null
  readonly ring: Size
}

export interface Detail {
  readonly level: DetailLevel
  readonly scale: number
  /** Of one node, in pixels. */
  readonly size: Size
}

export interface Arrangement {
  /** The centre of each node when nothing is zoomed. */
  readonly homes: readonly Point[]
  detailAt(zoom: number): Detail
  /** Far enough to read the tables. */
  readonly maxZoom: number
}

/** Below this scale, text is too small to read. */
export const MIN_TEXT_SCALE = 0.8
const MAX_SCALE = 1.25
/** The share of the area that the nodes take if they can. The rest is for the messages. */
const COVERAGE = { table: 0.42, strip: 0.36, ring: 0.7 }
/** The share that they may take to keep a level; a few nodes have few messages, and may take more. */
const maxCoverage = (nodes: number): number => 0.5 + 1 / nodes
/** More sides than these get no gaps. */
const MAX_SIDES = 4

/** Arranges nodes that stand on the given sides. `textScale` is how much larger than usual the page's text is. */
export function arrangeNodes(
  sides: readonly number[],
  area: Size,
  sizes: NodeSizes,
  textScale: number,
): Arrangement {
  const order = [...sides.keys()].sort((a, b) => (sides[a] as number) - (sides[b] as number) || a - b)
  const counts = [...new Set(order.map((node) => sides[node]))].map(
    (side) => sides.filter((other) => other === side).length,
  )
  const groups = counts.length > MAX_SIDES ? [sides.length] : counts
  const levels = (['table', 'strip', 'ring'] as const).flatMap((level) => {
    const size = sizes[level]
    return size ? [{ level, size }] : []
  })
  const minScale = MIN_TEXT_SCALE * Math.sqrt(textScale)

  /** The level and scale, given the largest scale at which each level's boxes would not touch. */
  const choose = (zoom: number, fitOf: (size: Size) => number): Detail => {
    const scaleAt = (coverage: number, { width, height }: Size): number =>
      zoom * Math.sqrt((coverage * area.width * area.height) / (sides.length * width * height))
    const fits = (size: Size): boolean =>
      Math.min(zoom * fitOf(size), scaleAt(maxCoverage(sides.length), size)) >= minScale
    const { level, size } = levels.find((one) => fits(one.size)) ?? { level: 'ring', size: sizes.ring }
    const preferred = clamp(
      scaleAt(COVERAGE[level], size),
      level === 'ring' ? 0 : minScale,
      MAX_SCALE * textScale,
    )
    const scale = Math.min(preferred, zoom * fitOf(size))
    return { level, scale, size: scaled(size, scale) }
  }

  const base = choose(1, (size) => gridFor(groups, area, size).fit)
  const points = gridFor(groups, area, scaled(base.size, 1 / base.scale)).homes(base.scale)
  const homes = sides.map((_, node) => points[order.indexOf(node)] as Point)
  const fits = new Map(levels.map(({ size }) => [size, fitAmong(homes, area, size)]))
  const fitOf = (size: Size): number => fits.get(size) as number
  return {
    homes,
    detailAt: (zoom) => (zoom <= 1 ? base : choose(zoom, fitOf)),
    maxZoom: Math.max(2, (1.5 * textScale) / fitOf(levels[0]?.size ?? sizes.ring)),
  }
}

/** The largest scale at which boxes around these points neither touch each other nor leave the area. */
function fitAmong(points: readonly Point[], area: Size, { width, height }: Size): number {
  let fit = Number.POSITIVE_INFINITY
  for (const [i, { x, y }] of points.entries()) {
    fit = Math.min(
      fit,
      (2 * Math.min(x, area.width - x)) / width,
      (2 * Math.min(y, area.height - y)) / height,
    )
    for (const other of points.slice(0, i))
      fit = Math.min(fit, Math.max(Math.abs(other.x - x) / width, Math.abs(other.y - y) / height))
  }
  return fit
}
