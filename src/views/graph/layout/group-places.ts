/** Sets room aside for the cards and shared bubbles of a crowd. Each kind of card has a fixed place, which is empty without its group. */
import { type GroupCard, isCrowd } from '../../../model/cards/group-cards.ts'
import type { Cluster } from '../../../model/cluster.ts'
import { SUSPECT } from '../../../sim/core/members/belief.ts'
import { latestPerObject } from '../../../sim/core/per-object.ts'
import { type Box, overlaps } from '../../../ui/draw/geometry.ts'
import type { Viewport } from './projection.ts'

/** Lengths are in pixels at scale 1. The column leaves room for the tools above it. */
const COLUMN = { width: 270, top: 48, height: 350, minScale: 0.8, maxShare: 0.36 }
const HEIGHTS = { fact: 50, alive: 68, suspect: 84, failed: 68, unknown: 32 }
/** A smaller stage has rows: one line each below the nodes, or two beside them. */
const ROWS = { below: { width: 400, height: 17 }, beside: { width: 170, height: 29 } }

/** The height of a shared bubble with two lines. Its tail reaches into the nodes' margin. */
const BAND = { large: 36, compact: 28 }

/** Returns the same object for as long as the cards' places stay the same. */
export function withGroupPlaces(viewport: Viewport, cluster: Cluster, hasBubbles: boolean): Viewport {
  return isCrowd(cluster) ? divided(viewport, cluster.beliefs.includes(SUSPECT), hasBubbles) : viewport
}

const divided = latestPerObject((viewport: Viewport, hasSuspects: boolean, hasBubbles: boolean): Viewport => {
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
  if (!hasBubbles) return { ...viewport, room: rest, groupPlaces: { boxes, band: null, scale, isCompact } }
  const toolsAbove = (viewport.tools ?? []).filter((tool) => overlaps(tool, { ...rest, height: BAND.large }))
  const top = Math.max(rest.y, ...toolsAbove.map((tool) => tool.y + tool.height)) + 2
  const band = { ...rest, y: top, height: isCompact ? BAND.compact : scale * BAND.large }
  const below = { ...rest, y: top + band.height, height: rest.y + rest.height - top - band.height }
  return { ...viewport, room: below, groupPlaces: { boxes, band, scale, isCompact } }
})
