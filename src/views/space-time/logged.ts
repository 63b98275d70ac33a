/** Draws an incident's log lines on their hosts' lanes, with the silences and suspicions between them. */
import { sort } from 'd3'
import { lookOf } from '../../model/belief-look.ts'
import type { LineNote, Period } from '../../model/history.ts'
import { DEAD, isSuspectedOrFailed } from '../../sim/core/members/belief.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { filledRect, type Ink, line, type Scene } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import type { Diagram } from './diagram.ts'
import { fontSize, place, placedShapes, type Wanted } from './labels.ts'
import type { DiagramLayout } from './layout.ts'

/** A lane has room for a row of text above its line from this height on, and for one below it from twice that. */
const ROW_PX = 19
/** Lines that are closer share a dot, and shorter periods are left out. Logs can have thousands on one pixel. */
const MIN_GAP_PX = 6
const BRACKET_LANE_PX = 26
/** In a narrower plot, one long label would take the room of its neighbours. */
const NARROW_PX = 600
const BRACKET_DROP_PX = 9

export function loggedShapes({ layout, window: { logged } }: Diagram): Scene {
  if (!logged) return []
  const { shown, left, right, top, bottom, laneHeight, textScale, xOf, yOf } = layout
  const rows = Math.floor(laneHeight / (ROW_PX * textScale))
  if (rows === 0) return []
  const lines = linesInView(layout, logged.lines)
  const periods = logged.periods.filter((period) => {
    const [from, to] = extentOf(layout, period)
    return (
      shown.has(period.node) &&
      to - from >= MIN_GAP_PX &&
      (period.kind === 'silence' || laneHeight >= BRACKET_LANE_PX * textScale)
    )
  })
  const wanted = [
    ...periods.map((period) => periodLabel(layout, period)),
    ...lines.map((note) => lineLabel(layout, note, rows)),
  ]
  const area = { x: left, y: top - 2, width: right - left, height: bottom - top + 2 }
  return [
    ...periods.flatMap((period) => periodShapes(layout, period)),
    ...lines.map((note) => disc({ x: xOf(note.tick), y: yOf(note.node) }, 4, 'paper', inkOf(note), 2)),
    ...place(wanted, fontSize(layout), area).flatMap(placedShapes),
  ]
}

const inkOf = ({ belief }: LineNote): Ink => (belief === null ? 'soft' : lookOf(belief).fill)

/** Returns the lines that get a dot, the most telling first. */
function linesInView({ shown, left, right, xOf }: DiagramLayout, lines: readonly LineNote[]): LineNote[] {
  const inView = lines.filter(({ node, tick }) => shown.has(node) && xOf(tick) >= left && xOf(tick) <= right)
  const ranked = sort(
    inView,
    ({ belief }) => belief !== DEAD,
    ({ belief }) => belief === null,
  )
  const byPlace = new Map<string, LineNote>()
  for (const note of ranked) {
    const key = `${note.node} ${Math.round(xOf(note.tick) / MIN_GAP_PX)}`
    if (!byPlace.has(key)) byPlace.set(key, note)
  }
  return [...byPlace.values()]
}

function extentOf({ left, right, xOf }: DiagramLayout, { fromTick, toTick }: Period): [number, number] {
  return [clamp(xOf(fromTick), left, right), clamp(xOf(toTick), left, right)]
}

function periodShapes(layout: DiagramLayout, period: Period): Scene {
  const [from, to] = extentOf(layout, period)
  const y = layout.yOf(period.node)
  if (period.kind === 'silence') {
    const height = 1.4 * fontSize(layout)
    const band = filledRect({ x: from, y: y - height / 2, width: to - from, height }, 'panel')
    return [{ ...band, ink: 'soft', line: 1, dash: [3, 3], radius: 4 }]
  }
  const below = y + BRACKET_DROP_PX
  return [
    line(from, below, to, below, 'staleText', 1.5),
    ...[from, to].map((x) => line(x, y, x, below, 'staleText', 1.5)),
  ]
}

function periodLabel(layout: DiagramLayout, period: Period): Wanted {
  const [from, to] = extentOf(layout, period)
  const isSilence = period.kind === 'silence'
  const size = fontSize(layout)
  const y = layout.yOf(period.node) + (isSilence ? 0.36 * size : BRACKET_DROP_PX + size + 1)
  return {
    texts: period.texts,
    ink: isSilence ? 'ink' : 'staleText',
    weight: 400,
    places: (width) => (width > to - from ? [] : [{ x: (from + to - width) / 2, y }]),
  }
}

function lineLabel(layout: DiagramLayout, note: LineNote, rows: number): Wanted {
  const { xOf, yOf } = layout
  const size = fontSize(layout)
  const offsets = rows > 1 ? [-size, size + BRACKET_DROP_PX] : [-7]
  return {
    texts: layout.right - layout.left < NARROW_PX * layout.textScale ? note.texts.slice(-1) : note.texts,
    ink: note.belief === null ? 'soft' : lookOf(note.belief).text,
    belief: note.belief !== null && isSuspectedOrFailed(note.belief) ? note.belief : undefined,
    weight: note.belief === null ? 400 : 650,
    places(width) {
      // Beside the dot, because the cursor runs through it.
      const xs = [xOf(note.tick) + 4, xOf(note.tick) - width - 4]
      return offsets.flatMap((offset) => xs.map((x) => ({ x, y: yOf(note.node) + offset })))
    },
  }
}
