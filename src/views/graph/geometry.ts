/** Computes the screen position of each part of a node, for a level of detail. */
import {
  type Box,
  boxAround,
  centreOf,
  clampBox,
  type Point,
  type Size,
  scaled,
} from '../../ui/draw/geometry.ts'
import type { MemberLists } from '../lists/rows.ts'
import { type Detail, type DetailLevel, MIN_TEXT_SCALE, type NodeSizes } from './detail.ts'
import { stripSize } from './strip-scene.ts'
import { type TableFormat, tableFormat } from './table-scene.ts'

/** The radius of a node's body at scale 1. */
const RADIUS: Readonly<Record<DetailLevel, number>> = { table: 15, strip: 16, ring: 12.5 }
/** How far the ring reaches, in radii. */
export const RING_REACH = 1.52
/** A table's card lies this far below and to the right of its box's corner, which the body and ring take. */
const TABLE_INSET = { x: 13, y: 23 }
const STRIP_TOP = 52
const RING_SIZE = { width: 46, height: 54 }
/** Keeps a node's edge off the edge of the picture. */
const MARGIN = 4

export interface Formats {
  readonly table: TableFormat
  readonly sizes: NodeSizes
}

/** The sizes of a protocol's lists, with tables no higher than the area. */
export function formatsOf(lists: MemberLists, area: Size, textScale: number): Formats {
  const table = tableFormat(lists, area.height / openScale(area, textScale) - 2 * TABLE_INSET.y)
  const strip = stripSize(lists)
  const { width, height } = table.size
  return {
    table,
    sizes: {
      // A list of one row says all that matters in a word.
      table:
        lists.members.length === 1
          ? null
          : { width: TABLE_INSET.x + width + MARGIN, height: TABLE_INSET.y + height + MARGIN },
      strip: strip && { width: strip.width + MARGIN, height: STRIP_TOP + strip.height + MARGIN },
      ring: RING_SIZE,
    },
  }
}

export interface GraphGeometry extends Detail {
  /** Of a node's body, in pixels. */
  readonly radius: number
  /** By node: all that it takes. */
  readonly boxes: readonly Box[]
  /** By node: its table, its strip, or the line below its ring. */
  readonly cards: readonly Box[]
  /** By node: the centre of its body. */
  readonly places: readonly Point[]
  /** By node: where its links end. */
  readonly hubs: readonly Point[]
}

export function graphGeometry(detail: Detail, centres: readonly Point[]): GraphGeometry {
  const { level, scale, size } = detail
  const radius = RADIUS[level] * scale
  const boxes = centres.map((centre) => boxAround(centre, size))
  const places = centres.map((centre) => bodyOf(detail, centre))
  const inset = level === 'table' ? TABLE_INSET : { x: MARGIN / 2, y: level === 'strip' ? STRIP_TOP : 39 }
  const right = level === 'table' ? MARGIN : MARGIN / 2
  const cards = boxes.map(({ x, y, width, height }) => ({
    x: x + inset.x * scale,
    y: y + inset.y * scale,
    width: width - (inset.x + right) * scale,
    height: height - (inset.y + (level === 'ring' ? 0 : MARGIN)) * scale,
  }))
  return { ...detail, radius, boxes, cards, places, hubs: level === 'table' ? cards.map(centreOf) : places }
}

/** The centre of the body of a node that is centred on a point. */
export function bodyOf({ level, scale, size }: Detail, centre: Point): Point {
  const reach = RADIUS[level] * RING_REACH * scale
  const x = level === 'table' ? centre.x - size.width / 2 + reach : centre.x
  return { x, y: centre.y - size.height / 2 + reach }
}

/** The scale of a table that is opened over a graph without tables. */
export function openScale({ width }: Size, textScale: number): number {
  return width < 480 ? MIN_TEXT_SCALE * 1.1 : Math.sqrt(textScale)
}

/** Where a node's table opens: beside its body, towards the middle of the area. */
export function openBox(body: Point, radius: number, format: TableFormat, scale: number, area: Size): Box {
  const size = scaled(format.size, scale)
  const reach = radius * 1.9
  const x = body.x < area.width / 2 ? body.x + reach : body.x - reach - size.width
  const inner = { width: area.width - 2 * MARGIN, height: area.height - 2 * MARGIN }
  const box = clampBox({ x: x - MARGIN, y: body.y - radius - MARGIN, ...size }, inner)
  return { ...box, x: box.x + MARGIN, y: box.y + MARGIN }
}
