/**
 * Draws a message's card (the copy) next to the receiver's list, and animates the merge row by row. A
 * rejected entry is struck out, and an accepted one moves across into the list. Lengths are in pixels at
 * scale 1.
 */

import type { MemberLists, Merge, MessageRow } from '../../../model/lists/member-lists.ts'
import { type Box, between, type Point, type Size } from '../../../ui/draw/geometry.ts'
import { type Pen, textWidth } from '../../../ui/draw/pen.ts'
import { eased } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import { messageCard, type RowOutcome } from './message-card.ts'
import {
  drawCard,
  drawTable,
  excerpt,
  fittingLines,
  lineY,
  mergingFormat,
  type TableInput,
  tableFormat,
} from './table.ts'

/** The message's card (`copy`) and the receiver's list, laid out together as one block. */
export interface MergeBlock {
  readonly size: Size
  readonly scale: number
  readonly copy: Box
  /** The box of the receiver's list; null if the message was lost or there are no rows to compare. */
  readonly list: Box | null
  /** The point of the card that is aligned with the centre of the sender's table when the animation starts. */
  readonly anchor: Point
  /**
   * `drawCopy` and `drawList` each draw relative to their own top left corner. `merged` is the progress, from
   * 0 to 1.
   */
  drawCopy(pen: Pen, merged: number): void
  drawList(pen: Pen, merged: number): void
  /** Draws the entries that are moving from the card to the list, relative to the block. The card is at `copyAt`. */
  drawSteps(pen: Pen, merged: number, copyAt: Point): void
}

/**
 * Times the merge so that the rows animate one after another. Each is first compared, and then moves if
 * accepted.
 */
function mergeTimeline(tables: TableInput, merge: Merge, members: readonly number[]) {
  const { before, merged: after, changes, changed, flight, isLost } = merge
  const startOf = (member: number): number => (0.45 * Math.max(0, members.indexOf(member))) / members.length
  const stepOf = (member: number, merged: number): number =>
    eased(merged, startOf(member) + 0.2, startOf(member) + 0.55)
  return {
    stepOf,
    outcomeOf({ member, isNew, isRequest, isAgreed }: MessageRow, merged: number): RowOutcome {
      if (isLost || merged <= startOf(member)) return 'plain'
      // Use the trace and not `isNew` to tell whether an entry was accepted, because a receiver may ignore a
      // newer entry.
      if (changed.includes(member)) return 'taken'
      if (isRequest || isAgreed) return 'plain'
      return isNew ? 'new' : 'refused'
    },
    /** Returns the receiver's list with only the rows merged whose animation has finished. */
    tablesAt(merged: number): TableInput {
      const listsOf = (member: number): MemberLists => (stepOf(member, merged) === 1 ? after : before)
      return {
        ...tables,
        lists: { ...after, row: (node, member) => listsOf(member).row(node, member) },
        changes: (_node, member) => (stepOf(member, merged) === 1 ? changes(flight.to, member) : null),
      }
    },
  }
}

/** The most rows to compare when the graph is not showing tables. The side panel shows all of them. */
const MAX_LINES = { wide: 7, narrow: 6 }
const GAP = 3
/** Below this width, the compact table is used, because a full one would leave no space for the two nodes. */
const NARROW_PX = 560

/** Returns the members that a merge would list, how many lines fit, and the table's format and scale. */
function measureMerge(input: SceneInput, { merged: after, rows, changes, flight, isLost }: Merge) {
  const { sizes, viewport } = input
  const hasTable = sizes?.table !== undefined
  const showsAll = !isLost && (hasTable || after.capacity !== null || after.table !== undefined)
  const isConcerned = (member: number): boolean =>
    rows?.some((row) => row.member === member) || changes(flight.to, member) !== null
  const concerned = after.members.filter((member) => showsAll || isConcerned(member))
  const isNarrow = viewport.plotArea.width < NARROW_PX * viewport.textScale
  const isCompact = hasTable ? sizes.table?.isCompact : isNarrow && !after.table
  const scale = hasTable || !isNarrow ? input.scale : 1
  const fitting = fittingLines(after, (0.9 * viewport.plotArea.height) / scale)
  const maxLines = MAX_LINES[isNarrow ? 'narrow' : 'wide']
  const lines = showsAll ? fitting : Math.min(fitting, maxLines)
  return { concerned, isConcerned, lines, hasTable, isCompact, scale }
}

/** Whether every row of the step's merge is shown. */
export function showsWholeMerge(input: SceneInput): boolean {
  const { merge } = input.cluster
  if (merge === null) return true
  const { concerned, lines } = measureMerge(input, merge)
  return concerned.length <= lines
}

/** Options that make the block smaller. */
interface CompactOptions {
  readonly omitsNames?: boolean
  /** If set, the table is compact and its scale is multiplied by this factor. */
  readonly compactScale?: number
}

export function mergeBlockOf(
  input: SceneInput,
  tables: TableInput,
  merge: Merge,
  { omitsNames = false, compactScale }: CompactOptions = {},
): MergeBlock {
  const { sizes, t } = input
  const { merged: after, changes, flight, isLost, isScripted } = merge
  const rows = merge.rows ?? []
  const rowOf = (member: number): MessageRow | null => rows.findLast((row) => row.member === member) ?? null
  const { concerned, isConcerned, lines: maxLines, hasTable, isCompact, scale } = measureMerge(input, merge)
  const members = excerpt(concerned, maxLines, (member) => {
    if (member === tables.focus) return 3
    return changes(flight.to, member) ? 2 : Number(isConcerned(member))
  })
  const hasMore = members.length < after.members.length
  const format = mergingFormat(
    tableFormat(
      after,
      members.length + Number(hasMore),
      isCompact || compactScale !== undefined,
      sizes?.table?.hasDetail,
    ),
  )

  const unshown = rows.filter(({ member }) => !members.includes(member)).length
  let note = unshown > 0 ? t.lists.more(unshown) : ''
  if (rows.length === 0 && isScripted) note = t.merge.opaque
  const lines = rows.length > 0 ? members.map(rowOf) : []
  const card = messageCard({ heading: merge.shortKind, lines, note, ink: 'ink', omitsNames }, format)
  const list =
    isLost || members.length === 0 ? null : { x: card.size.width + GAP, y: card.rowOffset, ...format.size }
  const { stepOf, outcomeOf, tablesAt } = mergeTimeline(tables, merge, members)
  const own = sizes?.table ?? format
  return {
    size: list
      ? { width: list.x + list.width, height: Math.max(list.y + list.height, card.size.height) }
      : card.size,
    scale: scale * (compactScale ?? 1),
    copy: { x: 0, y: 0, ...card.size },
    list,
    anchor: {
      x: card.valueRight - (own.valueRight - own.size.width / 2),
      y: card.rowOffset + own.size.height / 2,
    },
    drawCopy: (pen, merged) => card.draw(pen, (row) => outcomeOf(row, merged)),
    drawList(pen, merged) {
      drawCard(pen, format.size, true)
      // If the nodes have no tables, this list may be drawn far from its node, so its heading names the node.
      drawTable(
        pen,
        { ...tablesAt(merged), note: hasTable ? '' : t.merge.at(flight.to) },
        flight.to,
        format,
        members,
      )
    },
    drawSteps(pen, merged, copyAt) {
      for (const [line, row] of lines.entries()) {
        const step = row && list && outcomeOf(row, merged) === 'taken' ? stepOf(row.member, merged) : 0
        if (!row || !list || step === 0 || step === 1) continue
        const rowY = card.rowOffset + lineY(format, line)
        const from = { x: copyAt.x + card.valueRight, y: copyAt.y + rowY }
        const { x, y } = between(from, { x: list.x + format.valueRight, y: rowY }, step)
        const text = row.isAdded ? `+${row.text}` : row.text
        const width = textWidth(text, format.textSize, true) + 6
        pen.rect(
          { x: x - width + 3, y: y - format.rowHeight / 2, width, height: format.rowHeight },
          { fill: 'ink', radius: 4 },
        )
        pen.text(text, x, y, { size: format.textSize, anchor: 'end', bold: true, ink: 'paper' })
      }
    },
  }
}
