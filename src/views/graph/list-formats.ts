/**
 * Decides the levels of detail at which a cluster's member lists can be drawn, and the size of a list at each
 * level.
 */

import { type Cluster, isCrowded } from '../../model/cluster.ts'
import type { Size } from '../../ui/draw/geometry.ts'
import { textWidth } from '../../ui/draw/pen.ts'
import type { FitOptions, ListSizes } from './layout/fit.ts'
import type { Layout } from './layout/layout.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'
import { OUTLINE_REACH, RING_REACH } from './layout/list-placement.ts'
import type { Viewport } from './layout/projection.ts'
import { FULL_CARD, SHORT_CARD } from './tables/sentence-card.ts'
import { fittingLines, type TableFormat, tableFormat } from './tables/table.ts'

const LINE_HEIGHT = 17
export const NUMBER_SIZE = 13
export const NUMBER_HEIGHT = LINE_HEIGHT - 2
const COUNT_SIZE: Size = { width: 30, height: NUMBER_HEIGHT }
const TABLE_BRIEF_SIZE: Size = { width: 62, height: NUMBER_HEIGHT }
const MAX_LABELLED_WHILE_MOVING = 16
const MAX_COMPACT_ROWS = 6

/** For each format: the gap to its node, and the limits on node size, spacing and scale. See `ListSizes`. */
const LIMITS = {
  table: { reach: OUTLINE_REACH, maxRadius: 19, minSpacing: 135, minScale: 0.8 },
  compactTable: { reach: OUTLINE_REACH, maxRadius: 15, minSpacing: 54, minScale: 0.9 },
  // A card is placed closer to its node than a table, which leaves more space for the ring of nodes.
  card: { reach: RING_REACH, maxRadius: 18, minSpacing: 54, minScale: 0.8 },
  label: { reach: OUTLINE_REACH, maxRadius: 22, minSpacing: 0, minScale: 0.8 },
}

/**
 * A rumour's label has two lines: when the node received the rumour, and whether it has stopped spreading it.
 */
const RUMOUR_LABELS: ListSizes = {
  level: 'number',
  sizeOf: () => ({ width: 104, height: 2 * NUMBER_HEIGHT }),
  ...LIMITS.card,
}

const FULL_CARDS: ListSizes = { level: 'card', card: FULL_CARD, sizeOf: () => FULL_CARD, ...LIMITS.card }
const SHORT_CARDS: ListSizes = {
  level: 'number',
  card: SHORT_CARD,
  sizeOf: () => SHORT_CARD,
  ...LIMITS.label,
  reach: RING_REACH,
}
/** A card with two lines that summarise a node table. */
const TABLE_LINES: ListSizes = { level: 'card', sizeOf: () => ({ width: 116, height: 34 }), ...LIMITS.card }

function tableLevel(table: TableFormat): ListSizes {
  return {
    level: 'table',
    table,
    sizeOf: () => table.size,
    ...LIMITS[table.isCompact ? 'compactTable' : 'table'],
  }
}

/**
 * Returns the levels of detail that `fitLayout` may choose from. With `isOneRow`, a node shows only the focus
 * member's entry, which leaves space for a larger font.
 */
export function listFormats(
  cluster: Cluster,
  layoutName: string,
  layout: Layout,
  viewport: Viewport,
  isOneRow: boolean,
): FitOptions {
  const { lists, focus, selected, order } = cluster
  const first = [...new Set([selected ?? focus, focus])]
  const hasSingleEntry = lists?.members.length === 1
  const numberSize = (node: number): Size => {
    if (!cluster.hasShortNames)
      return { width: textWidth(cluster.name(node), NUMBER_SIZE, true), height: LINE_HEIGHT }
    if (lists?.capacity) return COUNT_SIZE
    if (hasSingleEntry && cluster.size <= MAX_FULLY_LINKED) return SHORT_CARD
    if (lists?.table) return TABLE_BRIEF_SIZE
    return { width: hasSingleEntry || cluster.detectsFailures ? 78 : 54, height: NUMBER_HEIGHT }
  }
  const numbers: ListSizes = { level: 'number', sizeOf: numberSize, ...LIMITS.label }
  const hasSentences =
    lists !== null && cluster.detectsFailures && (cluster.size <= MAX_FULLY_LINKED || isCrowded(cluster))
  // Space for cards is reserved even while bubbles replace them, so that switching to bubbles moves no node.
  let entries = hasSentences ? [FULL_CARDS, SHORT_CARDS] : [numbers]
  if (lists?.table) entries = [TABLE_LINES, numbers]
  const options = {
    lists: entries.slice(-1),
    needsZoom: isCrowded(cluster),
    omits: !cluster.hasShortNames,
    // Long names may not all fit, so the selected node and the focus member are placed first.
    priority: cluster.hasShortNames ? order : [...first, ...order.filter((node) => !first.includes(node))],
    failed: order.filter((node) => layout.outliers?.has(node) && lists?.frame.up[node] !== 1),
  }
  // The observer's list is in the side panel.
  if (cluster.viewpoint) return { ...options, lists: [], failed: [] }
  // The tree and dial layouts show only one entry per node, because their nodes move too often for whole
  // lists.
  if (lists === null || layoutName !== 'links') return options
  if (hasSingleEntry) return { ...options, lists: [RUMOUR_LABELS, numbers] }

  // An overlay's nodes keep moving, so labels that do not fit are omitted instead of changing the level of
  // detail. A large overlay gets no labels, because they would hide the links.
  const keepsMoving = layout.keepsMoving === true && viewport.zoom.k === 1
  if (keepsMoving && cluster.size > MAX_LABELLED_WHILE_MOVING) return { ...options, lists: [] }
  if (isOneRow && cluster.detectsFailures) return { ...options, lists: entries }

  const lines = fittingLines(lists, (0.9 * viewport.plotArea.height) / viewport.textScale)
  const hasCompact = !lists.table && lists.members.length <= MAX_COMPACT_ROWS
  const full = tableLevel(tableFormat(lists, lines))
  // Where text is enlarged, a large compact table is better than a shrunk full one.
  const prefersCompact = hasCompact && viewport.textScale > 1
  const levels = [prefersCompact ? { ...full, minScale: 1 } : full]
  // Keep the detail column in a compact table only if the time left is computed from it. In other protocols
  // it holds a timer, which is usually empty.
  if (prefersCompact && lists.drains && lists.headings.detail !== null)
    levels.push(tableLevel(tableFormat(lists, lines, true, true)))
  if (hasCompact) levels.push(tableLevel(tableFormat(lists, lines, true)))
  return { ...options, lists: [...levels, ...entries], omits: options.omits || keepsMoving }
}
