/**
 * Sets room aside for what a crowd says: a strip for shared bubbles or, on the dial, a column of cards. Each kind of card has
 * a fixed place, which is empty without its group.
 */
import { type GroupCard, isCrowd } from '../../../model/cards/group-cards.ts'
import type { Cluster } from '../../../model/cluster.ts'
import { SUSPECT } from '../../../sim/core/members/belief.ts'
import { latestPerObject, perObject } from '../../../sim/core/per-object.ts'
import { type Box, overlaps } from '../../../ui/draw/geometry.ts'
import type { LayoutName } from './layout.ts'
import type { Viewport } from './projection.ts'

/** Lengths are in pixels at scale 1. The column leaves room for the tools above it. */
const COLUMN = { width: 270, top: 48, height: 350, minScale: 0.8, maxShare: 0.36 }
const HEIGHTS = { fact: 50, alive: 68, suspect: 84, failed: 68, unknown: 32 }
/** A smaller stage has rows: one line each below the nodes, or two beside them. */
const ROWS = { below: { width: 400, height: 17 }, beside: { width: 170, height: 29 } }

/** The room for a shared bubble with two lines, which also reaches into the nodes' margin. */
const BAND_HEIGHT = 32
/** On a wide stage, a failed node's label needs this share of the width on each side. */
const SIDE_MARGIN = 0.06

/** Returns the same object for as long as the places stay the same. */
export function withGroupPlaces(viewport: Viewport, cluster: Cluster, layoutName: LayoutName): Viewport {
  if (!isCrowd(cluster) || layoutName === 'tree') return viewport
  return layoutName === 'age' ? withColumn(viewport, cluster.beliefs.includes(SUSPECT)) : withBand(viewport)
}

const withBand = perObject((viewport: Viewport): Viewport => {
  const { room, tools = [], textScale } = viewport
  const band = { ...room, height: Math.min(BAND_HEIGHT * textScale, room.height / 8) }
  const top = Math.max(
    room.y,
    ...tools.filter((tool) => overlaps(tool, band)).map((tool) => tool.y + tool.height),
  )
  const height = top - room.y + band.height
  const margin = room.width > room.height ? SIDE_MARGIN * room.width : 0
  const rest = {
    x: room.x + margin,
    y: room.y + height,
    width: room.width - 2 * margin,
    height: room.height - height,
  }
  return { ...viewport, room: rest }
})

const withColumn = latestPerObject((viewport: Viewport, hasSuspects: boolean): Viewport => {
  const { room, textScale } = viewport
  const all = Object.keys(HEIGHTS) as GroupCard['kind'][]
  const kinds = all.filter((kind) => hasSuspects || kind !== 'suspect')
  const fitting = Math.min(room.height / COLUMN.height, (COLUMN.maxShare * room.width) / COLUMN.width)
  const isCompact = fitting < COLUMN.minScale
  const isBelow = isCompact && room.width < 2 * room.height
  const scale = isCompact ? 1 : Math.min(textScale, fitting)
  const row = isBelow ? ROWS.below : ROWS.beside
  const rowHeight = Math.min(row.height, room.height / kinds.length)
  const rowsHeight = kinds.length * rowHeight
  const width = isCompact ? Math.min(room.width, row.width) : scale * COLUMN.width
  const x = room.x + (room.width - width) / (isBelow ? 2 : 1)
  let y = room.y + (isCompact ? room.height - rowsHeight : COLUMN.top * Math.max(1, scale))
  const boxes = new Map<GroupCard['kind'], Box>()
  for (const kind of kinds) {
    const height = isCompact ? rowHeight : scale * HEIGHTS[kind]
    boxes.set(kind, { x, y, width, height })
    y += height
  }
  const rest = {
    ...room,
    ...(isBelow ? { height: room.height - rowsHeight } : { width: room.width - width }),
  }
  return { ...viewport, room: rest, groupPlaces: { boxes, scale, isCompact } }
})
