/**
 * Draws one merge over the dimmed graph: the sender's list, the message and the receiver's list, row by row.
 */

import { nodeName } from '../../../locales/node-name.ts'
import { type Box, boxAround, centreOf, clamp, type Point, scaled } from '../../../ui/draw/geometry.ts'
import { createPen, type Pen, textWidth } from '../../../ui/draw/pen.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { NO_CHANGES } from '../../lists/changes.ts'
import type { Merge } from '../../lists/member-lists.ts'
import type { SceneInput } from '../scene-input.ts'
import { drawMessageRow } from '../tables/card.ts'
import {
  CORNER,
  drawCard,
  drawTable,
  excerpt,
  HEAD_HEIGHT,
  lineY,
  SMALL_TEXT,
  type TableFormat,
  type TableInput,
  TEXT_SIZE,
  tableFormat,
} from '../tables/table.ts'

const PADDING = 12
const TITLE_HEIGHT = 26
const ARROW_GAP = 26
/** On a narrower picture the sender shows only its values, as the message does. */
const NARROW_PX = 640

export interface MergeScene {
  /** What hides the graph below it. */
  readonly box: Box
  readonly groups: readonly Group[]
}

export function mergeScene({ viewport, t }: SceneInput, input: TableInput, merge: Merge): MergeScene {
  const { room: area, textScale } = viewport
  const { flight, sent, merged, changes, changed, isLost } = merge
  const { from, to } = flight
  const rows = merge.rows ?? []
  const isNarrow = area.width < NARROW_PX
  const maxHeight = area.height / (isNarrow ? 0.8 : textScale ** 0.5) - TITLE_HEIGHT - 2 * PADDING
  const showsStates =
    !isNarrow && changed.some((member) => changes(to, member)?.state !== merged.row(to, member).state)
  const receiver = tableFormat(merged, maxHeight, showsStates && !merged.drains)
  const sender = tableFormat(merged, maxHeight)
  const relevance = (member: number): number => {
    if (changes(to, member)) return 3
    if (member === input.focus) return 2
    return rows.some((row) => row.member === member) ? 1 : 0
  }
  const members = excerpt(merged.members, receiver.lines, relevance)
  const { height } = receiver.size
  const gap = isNarrow ? ARROW_GAP / 2 : ARROW_GAP
  const padding = isNarrow ? PADDING / 2 : PADDING
  const senderWidth = isNarrow ? 96 : sender.size.width
  const messageWidth = Math.max(
    100,
    ...rows.map(({ name = '', text }) => 62 + textWidth(name + text, TEXT_SIZE, true)),
  )
  const size = {
    width: senderWidth + messageWidth + receiver.size.width + 2 * (gap + padding),
    height: height + TITLE_HEIGHT + 2 * padding,
  }
  const scale = clamp(Math.min(area.width / size.width, area.height / size.height), 0, 1.25 * textScale)
  const box = boxAround(centreOf(area), scaled(size, scale))

  const backdrop: Shape[] = []
  createPen(backdrop, box, scale).rect(
    { x: 0, y: 0, ...size },
    { fill: 'paper', ink: 'bodyEdge', radius: 12 },
  )
  const groups: Group[] = [{ kind: 'merge', label: null, shapes: backdrop }]
  let left = padding
  const column = (kind: string, title: string, width: number, draw: (pen: Pen) => void): void => {
    const shapes: Shape[] = []
    const origin: Point = { x: box.x + left * scale, y: box.y + (padding + TITLE_HEIGHT) * scale }
    const pen = createPen(shapes, origin, scale)
    pen.text(title, width / 2, -TITLE_HEIGHT / 2 - 2, {
      size: TEXT_SIZE,
      bold: true,
      anchor: 'middle',
      maxWidth: width + gap - 6,
    })
    draw(pen)
    groups.push({ kind: `merge ${kind}`, label: title, shapes })
    left += width + gap
  }
  const arrow = (pen: Pen, width: number): void =>
    pen.triangle({ x: width + gap / 2, y: height / 2 }, { x: 1, y: 0 }, gap * 0.6, 'ink')
  const note = (pen: Pen, text: string, width: number): void =>
    void pen.text(text, width / 2, lineY(0), {
      size: SMALL_TEXT + 1,
      ink: 'soft',
      anchor: 'middle',
      maxWidth: width - 8,
    })

  column('sender', t.merge.sender(from), senderWidth, (pen) => {
    drawCard(pen, { width: senderWidth, height })
    arrow(pen, senderWidth)
    if (sent === null) return
    if (!isNarrow) drawTable(pen, { ...input, lists: sent, changes: NO_CHANGES }, from, sender, members)
    else
      for (const [line, member] of members.entries()) {
        pen.text(sent.table?.rowNames[member] ?? nodeName(member), 8, lineY(line), {
          size: TEXT_SIZE,
          ink: 'soft',
          maxWidth: 38,
        })
        pen.text(sent.row(from, member).brief, senderWidth - 8, lineY(line), {
          size: TEXT_SIZE,
          anchor: 'end',
          maxWidth: 41,
        })
      }
  })
  column('message', t.merge.message, messageWidth, (pen) => {
    pen.rect({ x: 0, y: 0, width: messageWidth, height }, { fill: 'mute', ink: 'soft', radius: CORNER })
    pen.text(merge.kind, messageWidth / 2, HEAD_HEIGHT / 2 + 1, {
      size: SMALL_TEXT,
      ink: 'ink',
      anchor: 'middle',
      maxWidth: messageWidth - 8,
    })
    if (merge.rows?.length === 0) note(pen, merge.isScripted ? t.merge.opaque : t.merge.empty, messageWidth)
    for (const [line, member] of members.entries()) {
      const row = rows.findLast((one) => one.member === member)
      // The trace has the last word: a receiver may refuse an entry that is newer than its own.
      if (row)
        drawMessageRow(pen, { ...row, isNew: changed.includes(member) }, messageWidth, lineY(line), TEXT_SIZE)
      // Where a message is a copy of the list, a gap needs explaining.
      else if (merged.drains && rows.length > 0)
        pen.text(t.merge.unsent, messageWidth / 2, lineY(line), {
          size: SMALL_TEXT,
          ink: 'soft',
          anchor: 'middle',
        })
    }
    if (!isLost) arrow(pen, messageWidth)
    else
      pen.text('✕', messageWidth + gap / 2, height / 2, {
        size: gap * 0.8,
        ink: 'alarmText',
        anchor: 'middle',
      })
  })
  column('receiver', isLost ? t.merge.missed(to) : t.merge.receiver(to), receiver.size.width, (pen) => {
    drawReceiver(pen, input, merge, receiver, members)
    if (merged.frame.up[to] !== 1) note(pen, t.merge.down(to), receiver.size.width)
  })
  return { box, groups }
}

function drawReceiver(
  pen: Pen,
  input: TableInput,
  merge: Merge,
  format: TableFormat,
  members: readonly number[],
): void {
  const { merged: lists, changes, flight } = merge
  drawCard(pen, format.size, !merge.isLost)
  if (lists.frame.up[flight.to] === 1)
    drawTable(pen, { ...input, lists, changes }, flight.to, format, members)
}
