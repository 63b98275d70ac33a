/** Draws a pair's silence against its timeout, in the age chart's marks. */
import { pairs, type ScaleLinear, scaleLinear } from 'd3'
import { BELIEF_LOOKS } from '../../model/belief-look.ts'
import type { Silence } from '../../model/history.ts'
import type { AgePoint } from '../../model/simulated/ages.ts'
import { between, boxAround, clamp, type Point } from '../../ui/draw/geometry.ts'
import { createPen, type Pen } from '../../ui/draw/pen.ts'
import type { Scene, Shape } from '../../ui/draw/shape.ts'
import { drawWrongSign } from '../beliefs/label.ts'
import { disc } from '../graph/layers/body.ts'
import type { Diagram } from './diagram.ts'
import { place, placedShapes, type Wanted } from './labels.ts'
import { type DiagramLayout, FOOT_ROW_PX, isLow, KEY_PX } from './layout.ts'

type Scale = ScaleLinear<number, number>

/** The strokes of each sign are in units of the mark's radius. */
const MARKS = {
  'out-of-date': { ink: 'soft', sign: [-0.5, 0, 0.5, 0] },
  detection: { ink: 'ok', sign: [-0.5, 0, -0.1, 0.45, -0.1, 0.45, 0.5, -0.4] },
} as const
const MARK_PX = 8

export function silenceShapes(diagram: Diagram, silence: Silence): Scene {
  const { layout } = diagram
  const { left, right, top, bottom, size, textScale } = layout
  const { minMs, maxMs, texts, limits, verdicts } = silence
  const y = scaleLinear([minMs, maxMs], [bottom, top + Math.min(2 * MARK_PX * textScale, (bottom - top) / 8)])
  const fontPx = KEY_PX * textScale
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)

  for (const ms of y.ticks(clamp((bottom - top) / 60 / textScale, 2, 5))) {
    pen.strokes([left - 3, y(ms), ms === 0 ? right : left, y(ms)], 'soft', 1)
    pen.text(texts.time(ms), left - 5, Math.min(y(ms), bottom - 4), {
      size: fontPx,
      ink: 'soft',
      anchor: 'end',
      maxWidth: left - 6,
    })
  }
  pen.strokes(segmentsOf(silence.points, layout, y), 'live', (right - left < 500 ? 1.2 : 1.8) * textScale)
  pen.strokes(segmentsOf(limits, layout, y), BELIEF_LOOKS.verdict.fill, 2 * textScale)
  const linePx = 1.2 * fontPx
  const half = (texts.limit.length * linePx) / 2
  const limitY = clamp(
    y(limits.findLast(([, ms]) => ms !== null)?.[1] ?? 0),
    top + half,
    Math.max(top + half, bottom - half),
  )
  for (const [row, text] of texts.limit.entries())
    pen.text(text, right + 4, limitY - half + (row + 0.5) * linePx, {
      size: fontPx,
      ink: BELIEF_LOOKS.verdict.fill,
      bold: true,
      maxWidth: size.width - right - 5,
    })

  const hasErred = verdicts.some(({ kind }) => kind === 'false-positive')
  pen.text(
    isLow(layout) && silence.counts.length > 0 ? texts.countsBelow : texts.tally,
    0,
    top - 9 * textScale,
    {
      size: fontPx,
      ink: hasErred ? 'alarmText' : 'ink',
      maxWidth: size.width - 1,
    },
  )
  drawCounts(pen, layout, silence)
  return [...shapes, ...verdictShapes(diagram, silence, y)]
}

/** Returns a line's segments, cut where it leaves the top of the plot. */
function segmentsOf(points: readonly AgePoint[], { xOf, top }: DiagramLayout, y: Scale): number[] {
  const placed = points.map(([tick, ms]) => (ms === null ? null : { x: xOf(tick), y: y(ms) }))
  const cut = (end: Point, other: Point): Point =>
    end.y < top ? between(end, other, (top - end.y) / (other.y - end.y)) : end
  return pairs(placed).flatMap(([a, b]) =>
    a && b && Math.max(a.y, b.y) >= top ? [cut(a, b), cut(b, a)].flatMap(({ x, y }) => [x, y]) : [],
  )
}

/** Marks every verdict just above the line, and words the first of each kind. */
function verdictShapes({ layout, window, position }: Diagram, { verdicts, texts }: Silence, y: Scale): Scene {
  const { xOf, left, right, top, bottom, textScale } = layout
  const [r, fontPx] = [MARK_PX * textScale, KEY_PX * textScale]
  const marks = verdicts.map((verdict) => ({
    ...verdict,
    x: xOf(verdict.tick),
    y: Math.max(top + r, y(verdict.peakMs) - r - 3),
  }))
  const wanted = marks
    .filter((mark) => marks.find(({ kind }) => kind === mark.kind) === mark)
    .map(({ tick, x, y }): Wanted => {
      const note = window.notes.find((each) => each.tick === tick && each.kind === 'verdict')
      return {
        texts: note?.texts ?? [],
        ink: 'ink',
        weight: 650,
        belief: note?.belief,
        isWrong: note?.isWrong,
        places: (width) => [{ x: x - width - r - 3, y: y + fontPx * 0.3, isBefore: true }],
      }
    })
  if (bottom - y(0) > 2 * fontPx)
    wanted.push({
      texts: texts.future,
      ink: 'live',
      weight: 400,
      places: (width) => [{ x: Math.min(right, xOf(position)) - width - 4, y: bottom - 6, isBefore: true }],
    })
  const area = { x: left, y: top, width: right - left, height: bottom - top }
  const labels = place(
    wanted,
    fontPx,
    area,
    marks.map((mark) => boxAround(mark, { width: 2 * r, height: 2 * r })),
  )
  const shapes: Shape[] = []
  for (const mark of marks) {
    if (mark.kind === 'false-positive') {
      drawWrongSign(createPen(shapes, { x: 0, y: 0 }, 1), mark, r)
      continue
    }
    shapes.push(disc(mark, r, MARKS[mark.kind].ink, 'paper', 1))
    createPen(shapes, mark, r).strokes(MARKS[mark.kind].sign, 'paper', 0.19)
  }
  return [...shapes, ...labels.flatMap(placedShapes)]
}

/** The cluster's counts stand under the axis, apart from all that is the pair's. */
function drawCounts(
  pen: Pen,
  { xOf, left, size, textScale }: DiagramLayout,
  { counts, texts }: Silence,
): void {
  if (counts.length === 0) return
  const [height, fontPx] = [FOOT_ROW_PX * textScale, KEY_PX * textScale]
  const y = size.height - height - 1
  if (!isLow({ size, textScale }))
    pen.text(texts.counts, left, y - height / 2, { size: fontPx, maxWidth: size.width - left - 1 })
  for (const { fromTick, toTick, count } of counts) {
    const [x, width] = [xOf(fromTick) + 1, xOf(toTick) - xOf(fromTick) - 2]
    if (width < fontPx) continue
    pen.rect({ x, y, width, height }, { ink: 'line', radius: 3 })
    const ink = count > 0 ? 'alarmText' : 'soft'
    pen.text(String(count), x + width / 2, y + height / 2, {
      size: fontPx * 1.15,
      ink,
      bold: true,
      anchor: 'middle',
      maxWidth: width,
    })
  }
}
