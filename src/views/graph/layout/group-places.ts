/** Sets room aside for the cards of a crowd. Each kind of card has a fixed place, which is empty without its group. */
import { type GroupCard, isCrowd } from '../../../model/cards/group-cards.ts'
import type { Cluster } from '../../../model/cluster.ts'
import { SUSPECT } from '../../../sim/core/members/belief.ts'
import { latestPerObject } from '../../../sim/core/per-object.ts'
import type { Box } from '../../../ui/draw/geometry.ts'
import type { Viewport } from './projection.ts'

/** Lengths are in pixels at scale 1. The column leaves room for the tools above it. */
const COLUMN = { width: 270, top: 48, height: 350, minScale: 0.8, maxShare: 0.36 }
const HEIGHTS = { fact: 50, alive: 68, suspect: 84, failed: 68, unknown: 32 }
/** A smaller stage has rows: one line each below the nodes, or two beside them. */
const ROWS = { below: { width: 400, height: 17 }, beside: { width: 170, height: 29 } }

/** Returns the same object for as long as the cards' places stay the same. */
export function withGroupPlaces(viewport: Viewport, cluster: Cluster): Viewport {
  return isCrowd(cluster) ? divided(viewport, cluster.beliefs.includes(SUSPECT)) : viewport
}

const divided = latestPerObject((viewport: Viewport, hasSuspects: boolean): Viewport => {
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
  const rest = isBelow ? { height: room.height - rowsHeight } : { width: room.width - width }
  return { ...viewport, room: { ...room, ...rest }, groupPlaces: { boxes, scale, isCompact } }
})
