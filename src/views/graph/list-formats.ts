/** Decides which levels of detail a cluster's lists have, and how large each is. */
import type { Size } from '../../ui/draw/geometry.ts'
import { textWidth } from '../../ui/draw/pen.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { FitOptions, ListSizes } from './layout/fit.ts'
import type { Layout } from './layout/layout.ts'
import type { Viewport } from './layout/projection.ts'
import { LINE_HEIGHT, stripSize } from './tables/strip.ts'
import { type TableFormat, tableFormat } from './tables/table.ts'

export interface ListFormats extends FitOptions {
  readonly table: TableFormat | null
  /** The nodes that have room only for a note. */
  readonly gone: readonly number[]
}

export const NUMBER_SIZE = 13
/** Says what became of a node that has no list any more. */
export const NOTE_SIZE: Size = { width: 110, height: 2 * LINE_HEIGHT }

export const NUMBER_HEIGHT = LINE_HEIGHT - 2
const COUNT_SIZE: Size = { width: 30, height: NUMBER_HEIGHT }
const MAX_LABELLED_IN_OVERLAY = 16
/** A larger cluster has no room for a second line beside each node. */
const MAX_NODES_WITH_TWO_LINES = 16

/** Whether a lone entry says whom it is about. A bare "stale" beside a node reads as that node's own state. */
export function namesFocus({ size, lists, detectsFailures }: Cluster, layoutName: string): boolean {
  return layoutName === 'links' && size <= MAX_NODES_WITH_TWO_LINES && lists !== null && detectsFailures
}

export function listFormats(
  cluster: Cluster,
  layoutName: string,
  layout: Layout,
  viewport: Viewport,
): ListFormats {
  const { lists, focus, selected, order } = cluster
  const first = [...new Set([selected ?? focus, focus])]
  const isWord = lists?.members.length === 1
  const numberSize = (node: number): Size => {
    if (!cluster.hasShortNames)
      return { width: textWidth(cluster.name(node), NUMBER_SIZE, true), height: LINE_HEIGHT }
    if (lists?.capacity) return COUNT_SIZE
    return { width: isWord ? 78 : 54, height: (namesFocus(cluster, layoutName) ? 2 : 1) * NUMBER_HEIGHT }
  }
  const levels: ListSizes[] = [{ level: 'number', sizeOf: numberSize }]
  const options = {
    lists: levels,
    omits: !cluster.hasShortNames,
    // Long names compete for room, and those that matter get it first.
    priority: cluster.hasShortNames ? order : [...first, ...order.filter((node) => !first.includes(node))],
  }
  // The other layouts are about one entry, and change shape too often for whole lists.
  if (lists === null || isWord || layoutName !== 'links') return { ...options, table: null, gone: [] }

  // An overlay's nodes keep moving, and its level must not change with them. In a crowd, labels would hide the links.
  const isOverlay = cluster.wiring.isOverlay === true && viewport.zoom.k === 1
  if (isOverlay && cluster.size > MAX_LABELLED_IN_OVERLAY)
    return { ...options, lists: [], table: null, gone: [] }

  /** A node keeps the room for its list until it has been given up, so that a kill itself moves nothing. */
  const isGone = (node: number): boolean => {
    const own = layout.links.filter(({ a, b }) => a === node || b === node)
    return own.some(({ bond }) => bond === 0) && own.every(({ bond }) => !bond)
  }
  const gone = order.filter((node) => lists.frame.up[node] !== 1 && isGone(node))
  const sized = (size: Size) => (node: number) => (gone.includes(node) ? NOTE_SIZE : size)
  const table = tableFormat(lists, (0.9 * viewport.room.height) / viewport.textScale)
  const strip = stripSize(lists)
  if (strip) levels.unshift({ level: 'strip', sizeOf: sized(strip) })
  levels.unshift({ level: 'table', sizeOf: sized(table.size) })
  return { ...options, omits: options.omits || isOverlay, table, gone }
}
