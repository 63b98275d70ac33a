/** Draws what has happened up to the cursor on top of the lanes: marks, brackets, the step, their labels and the key. */
import type { Arrow, Bracket, KeyMark, LaneEvent, Note } from '../../model/history.ts'
import { createPen, wrapText } from '../../ui/draw/pen.ts'
import { filledRect, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { drawWrongSign } from '../beliefs/label.ts'
import { disc } from '../graph/layers/body.ts'
import { arrowShapes } from './arrows.ts'
import { type Diagram, isOtherProbe } from './diagram.ts'
import { faultShapes } from './faults.ts'
import { bracketLabels, hasSign, laneLabels, type NamedArrow, type Placed, placedShapes } from './labels.ts'
import { type DiagramLayout, KEY_LINE_PX, KEY_PX } from './layout.ts'
import { silenceShapes } from './silence.ts'
import { spanShapes } from './spans.ts'

export function annotations(diagram: Diagram): Scene {
  const { layout, window, story, spotlight, cone, position } = diagram
  if (!story || !spotlight) return keyLabels(diagram)
  if (diagram.silence)
    return [...keyLabels(diagram), ...faultShapes(diagram), ...silenceShapes(diagram, diagram.silence)]
  const { step } = spotlight
  const { fromTick, spanTicks, shown, xOf, yOf } = layout
  const isInView = ({ node, tick }: LaneEvent): boolean =>
    shown.has(node) && tick >= fromTick && tick <= fromTick + spanTicks
  const past = notesUpTo(window.notes, position)
  const notes = [
    ...(position > fromTick ? heldAt(past, fromTick) : []),
    ...past,
    ...(step?.notes ?? []),
  ].filter(isInView)
  const brackets = spotlight.brackets.filter(
    (one) => one.toTick > fromTick && one.fromTick < fromTick + spanTicks,
  )
  const isPair = layout.form === 'pair'
  const arrived = window.arrows.filter(
    ({ to, endTick }) => isPair && endTick < position && isInView({ node: to, tick: endTick }),
  )
  const stepped = step?.arrows.filter(({ from, to }) => !isPair || (shown.has(from) && shown.has(to))) ?? []
  const probes = window.arrows.filter(
    ({ probe, from, to, seq, endTick, texts }) =>
      probe &&
      !texts &&
      endTick < position &&
      shown.has(from) &&
      shown.has(to) &&
      !stepped.some((one) => one.from === from && one.seq === seq),
  )
  // Messages of one kind that leave together share a name.
  const named = (arrows: readonly Arrow[]): NamedArrow[] =>
    [...new Map(arrows.map((arrow) => [`${arrow.kind} ${arrow.sentTick}`, arrow])).values()].map((arrow) => ({
      ...arrow,
      name: story.kindName(arrow),
    }))
  const labels = laneLabels(layout, notes, step?.events.at(-1)?.tick ?? null, {
    ofPair: arrived,
    stepped: named(stepped),
    others: cone ? [] : named(probes.filter((arrow) => !isOtherProbe(diagram, arrow))),
  })
  const ringRadius = Math.min(7, layout.laneHeight / 3)
  const signs = wrongSigns(diagram, labels)
  return [
    ...keyLabels(
      diagram,
      signs.length > 0 || labels.some(({ wanted, label }) => hasSign(wanted, label.text)),
    ),
    ...brackets.flatMap((bracket) => bracketShapes(layout, bracket)),
    ...(cone ? [] : markShapes(layout, notes)),
    ...arrowShapes(stepped, layout, () => 'step'),
    ...labels.map(({ box }) => filledRect(box, 'paper', 0.8)),
    ...faultShapes(diagram),
    ...(step?.events ?? [])
      .filter(isInView)
      .map(({ node, tick }) => disc({ x: xOf(tick), y: yOf(node) }, ringRadius, null, 'ink', 2)),
    ...signs,
    ...labels.flatMap(placedShapes),
    ...bracketLabels(layout, brackets),
  ]
}

/** Moves the notes that still hold at the start of the range there, so that no lane begins unexplained. */
function heldAt(notes: readonly Note[], fromTick: number): Note[] {
  const latest = new Map(notes.filter(({ tick }) => tick <= fromTick).map((note) => [note.node, note]))
  return [...latest.values()]
    .filter(({ kind, tick }) => tick < fromTick && (kind === 'verdict' || kind === 'value'))
    .map((note) => ({ ...note, tick: fromTick, isChange: false }))
}

/** Of several values that a node takes in one tick, only the last is kept. */
export function notesUpTo(notes: readonly Note[], position: number): Note[] {
  const slotOf = ({ kind }: Note): string => (kind === 'evidence' || kind === 'turn' ? 'value' : kind)
  const past = notes.filter((note) => note.position <= position)
  return [...new Map(past.map((note) => [`${note.node} ${note.tick} ${slotOf(note)}`, note])).values()]
}

function markShapes({ xOf, yOf, laneHeight }: DiagramLayout, notes: readonly Note[]): Scene {
  const r = Math.min(3.5, laneHeight / 6)
  const points: number[] = []
  const shapes: Shape[] = [{ shape: 'dots', points, r, fill: 'follow', tint: 1 }]
  for (const { node, tick, kind, belief, isWrong } of notes.filter(({ isChange }) => isChange)) {
    const [x, y] = [xOf(tick), yOf(node)]
    // A verdict that has just been reached has no length yet.
    if (belief !== undefined) shapes.push(...spanShapes(belief, [x - r, y, x + r, y], r / 3.5, isWrong))
    else if (kind === 'stop')
      shapes.push({ shape: 'cross', x, y, size: r + 2, ink: 'alarm', width: 3, opacity: 1 })
    else if (kind !== 'process') points.push(x, y)
  }
  return shapes
}

/** In thinner lanes, a sign could not be read. */
const MIN_SIGN_PX = 3.5

/** Puts the sign at the start of each wrong belief that no label calls wrong. */
function wrongSigns({ layout, window, position }: Diagram, labels: readonly Placed[]): Scene {
  const { shown, left, right, laneHeight, textScale, xOf, yOf } = layout
  const r = Math.min(5.5 * textScale, laneHeight / 2)
  if (r < MIN_SIGN_PX) return []
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  for (const node of shown) {
    const worded = labels.filter(({ wanted }) => wanted.isWrong && wanted.node === node)
    let lastX = -Infinity
    for (const { isWrong, fromTick, toTick } of window.lanes[node]?.spans ?? []) {
      const x = Math.max(left, xOf(fromTick))
      if (!isWrong || fromTick >= position || xOf(toTick) <= left || x >= right || x < lastX + 2 * r) continue
      if (worded.some(({ box }) => x >= box.x - r && x <= box.x + box.width + r)) continue
      drawWrongSign(pen, { x, y: yOf(node) }, r)
      lastX = x
    }
  }
  return shapes
}

/** A dotted line leads from each end down to the lane of the node that counted. */
function bracketShapes(
  { xOf, yOf, left, right, top, bottom, bracketY: y }: DiagramLayout,
  bracket: Bracket,
): Scene {
  const { node, fromTick, toTick, lateTick, isPending } = bracket
  const [from, to, verdict] = [xOf(fromTick), xOf(toTick), xOf(lateTick ?? toTick)]
  const laneY = Math.max(top, Math.min(bottom, yOf(node)))
  const isInView = (x: number): boolean => x >= left && x <= right
  const shapes: Shape[] = [line(Math.max(left, from), y, Math.min(right, to), y, 'ink', 2)]
  for (const x of [from, to].filter(isInView)) shapes.push(line(x, y - 1, x, y + 6, 'ink', 2))
  for (const x of (isPending ? [from] : [from, verdict]).filter(isInView))
    shapes.push({ ...line(x, y, x, laneY, 'ink', 1), dash: [2, 3] })
  if (to > right) createPen(shapes, { x: right, y }, 1).triangle({ x: 0, y: 0 }, { x: 1, y: 0 }, 8, 'ink')
  else if (verdict > to) shapes.push({ ...line(to, y, Math.min(right, verdict), y, 'ink', 2), dash: [2, 3] })
  return shapes
}

/**
 * Draws the key above the lanes. It leaves out the marks that are not in the picture, but the layout keeps their room.
 * `hasSign` tells whether the picture has the sign of a wrong belief.
 */
function keyLabels(diagram: Diagram, hasSign = false): Scene {
  const { key, keyWithout, size, textScale } = diagram.layout
  const style = {
    size: KEY_PX * textScale,
    weight: 400,
    ink: diagram.silence ? 'live' : 'soft',
    anchor: 'start',
  } as const
  const shown = keyWithout?.(absentMarks(diagram, hasSign)) ?? key
  return wrapText(shown, style.size, size.width).map((text, row) => ({
    shape: 'label',
    x: 0,
    y: (KEY_PX + row * KEY_LINE_PX) * textScale,
    text,
    ...style,
  }))
}

function absentMarks({ layout, story, window, position, horizonTick }: Diagram, hasSign: boolean): KeyMark[] {
  if (!story) return []
  const { shown, fromTick, spanTicks } = layout
  const untilTick = Math.min(fromTick + spanTicks, Math.max(position, horizonTick ?? Infinity))
  const isInView = ({ to, sentTick, endTick }: Arrow): boolean =>
    shown.has(to) && endTick >= fromTick && sentTick < untilTick
  const arrows = window.arrows.filter(isInView)
  const isDrawn = {
    news: arrows.some(({ role, accuses }) => role === 'news' && !accuses),
    lost: arrows.some(({ end }) => end === 'lost'),
    wrong: hasSign,
  }
  return (['news', 'lost', 'wrong'] as const).filter((mark) => !isDrawn[mark])
}
