/** Draws one row of a member list on its own, in the place of the table. Lengths are in pixels at scale 1. */
import { nodeName } from '../../../locales/node-name.ts'
import type { MemberListRow } from '../../../model/lists/member-lists.ts'
import { isSuspectedOrFailed, LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import type { Box, Size } from '../../../ui/draw/geometry.ts'
import type { Pen } from '../../../ui/draw/pen.ts'
import { type BeliefLabel, drawBeliefLabel, labelWidthOf } from '../../beliefs/label.ts'
import { entryLabel } from './entry-label.ts'
import type { TableInput } from './table.ts'

export interface RowFormat {
  readonly size: Size
  readonly textSize: number
  readonly labelSize: number
  readonly padding: number
  /**
   * `line` has the name, the number and the label side by side. `stacked` has the label below the other two, and
   * `explained` has the name and the label above the evidence.
   */
  readonly form: 'line' | 'stacked' | 'explained'
  /** Set if a live entry's timer keeps its word, as in "alive · 1.2 s", rather than make room for the number. */
  readonly prefersWords?: true
}

export const WIDE_ROW: RowFormat = {
  size: { width: 132, height: 23 },
  textSize: 13,
  labelSize: 12,
  padding: 4,
  form: 'line',
}
export const STACKED_ROW: RowFormat = {
  size: { width: 66, height: 32 },
  textSize: 11.5,
  labelSize: 11,
  padding: 2,
  form: 'stacked',
}
/** For a presentation, which enlarges them by a further third. */
export const LARGE_ROWS: readonly RowFormat[] = [
  { size: { width: 204, height: 52 }, textSize: 15, labelSize: 15, padding: 5, form: 'explained' },
  {
    size: { width: 138, height: 24 },
    textSize: 15,
    labelSize: 15,
    padding: 2,
    form: 'line',
    prefersWords: true,
  },
]

const GAP = 5

/** Draws the card behind a row or a strip. */
export function drawRowCard(pen: Pen, box: Box): void {
  pen.rect(box, { fill: 'panel', ink: 'line', radius: 6 })
}

/** Draws an observer's entry for a member. The member's own entry says that it is running. */
export function drawSingleRow(
  pen: Pen,
  tables: TableInput,
  { size, textSize, labelSize, padding, form, prefersWords }: RowFormat,
  observer: number,
  row: MemberListRow,
): void {
  const { lists, muted, focusInk, t } = tables
  const { number, evidence, timer } = lists.summary(observer, row)
  const label: BeliefLabel =
    observer === row.member
      ? { belief: LIVE, texts: [t.lists.isRunning, t.lists.running] }
      : entryLabel(tables, observer, row, form === 'explained' ? [] : timer)
  const lines = form === 'line' ? 1 : 2
  const height = (size.height - 2 * Math.min(padding, 3)) / lines
  const topOf = (line: number): number => Math.min(padding, 3) + line * height
  const [left, right] = [padding + 2, size.width - padding]
  const write = (text: string, x: number, y: number, style = {}): number =>
    x + pen.text(text, x, y, { size: textSize, maxWidth: right - x, ...style }) + GAP
  const drawLabel = (x: number, line: number): void => {
    if (muted.beliefs.has(row.belief)) return
    const box = { x, y: topOf(line), width: right - x, height }
    // A plain word follows the name, as in a sentence.
    const isPlain = form !== 'stacked' && label.left == null && !isSuspectedOrFailed(row.belief)
    const word = label.texts.find((text) => pen.measure(text, labelSize) <= box.width) ?? label.texts.at(-1)
    if (isPlain) write(word ?? '', x, box.y + height / 2, { size: labelSize })
    else drawBeliefLabel(pen, box, label, labelSize)
  }

  const isAlone = form === 'explained' && evidence === ''
  const firstLine = isAlone ? 0.5 : 0
  const firstY = topOf(firstLine) + height / 2
  const isOpinion = form === 'explained' && observer !== row.member && !label.wrongTexts
  const nameLeft = isOpinion ? write(t.lists.thinks, left, firstY, { ink: 'soft' }) : left
  const afterName = write(nodeName(row.member), nameLeft, firstY, { ink: focusInk, bold: true })
  if (form === 'explained') {
    drawLabel(afterName, firstLine)
    write(evidence, left, topOf(1) + height / 2, { ink: 'soft' })
  } else if (form === 'stacked') {
    write(number, afterName - GAP / 2, firstY)
    drawLabel(padding, 1)
  } else {
    // The label comes first. The number gets what it leaves.
    const wanted = prefersWords && row.belief === LIVE ? { ...label, texts: label.texts.slice(0, 1) } : label
    const spare = right - afterName - labelWidthOf(pen, wanted, labelSize) - GAP
    const hasNumber = number !== '' && row.belief !== UNKNOWN && pen.measure(number, textSize) <= spare
    drawLabel(hasNumber ? write(number, afterName, firstY) : afterName, 0)
  }
}
