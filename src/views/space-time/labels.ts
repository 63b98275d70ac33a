/** Places the diagram's words and numbers. The most telling go first, and one that finds no free place is left out. */
import { group, range, sort } from 'd3'
import type { Arrow, Bracket, Note } from '../../model/history.ts'
import { REMOVED } from '../../sim/core/members/belief.ts'
import { type Box, between, clamp, contains, type Point } from '../../ui/draw/geometry.ts'
import { boxOfLabel, createPen, textWidth } from '../../ui/draw/pen.ts'
import { firstClear } from '../../ui/draw/placement.ts'
import { filledRect, type Ink, type Label, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { drawBeliefLabel } from '../beliefs/label.ts'
import { endsOf } from './arrows.ts'
import type { DiagramLayout } from './layout.ts'

export interface NamedArrow extends Arrow {
  readonly name: string
}

export interface Wanted {
  /** From the longest wording to the shortest. */
  readonly texts: readonly string[]
  readonly ink: Ink
  readonly weight: number
  /** Set for a suspicion or a verdict, which is written on a label in its own colours. */
  readonly belief?: number | undefined
  /** If set, each text but the last says that the belief is wrong, and the last gets the sign. */
  readonly isWrong?: boolean | undefined
  /** The lane of the node that holds the belief. */
  readonly node?: number
  /** Where a text of this width may start, best first. */
  places(width: number, text: string): readonly Place[]
}

/** A text that has found its place. */
export interface Placed {
  readonly wanted: Wanted
  readonly label: Label
  readonly box: Box
}

interface Place extends Point {
  /** Widths are overestimated, so a text that stands before its mark is aligned at its end. */
  readonly isBefore?: boolean
}

/** Thinner lanes have no room for text. */
const TEXT_LANE_PX = 17
/** From this height on, text below a line cannot be taken for the next line's. */
const TWO_ROWS_PX = 40
const GAP_PX = 4
/** What a belief's label adds to the width of its text. */
const LABEL_PADDING_PX = 7
const PRIORITY: readonly Note['kind'][] = ['stop', 'turn', 'process', 'verdict', 'evidence', 'value']

export function fontSize({ laneHeight, textScale }: DiagramLayout): number {
  return clamp(laneHeight * 0.42, 11 * textScale, 13 * textScale)
}

/** `notes` are in time order, and those at `stepTick` come before all others. */
export function laneLabels(
  layout: DiagramLayout,
  notes: readonly Note[],
  stepTick: number | null,
  arrows: {
    readonly stepped: readonly NamedArrow[]
    readonly others: readonly NamedArrow[]
    readonly ofPair: readonly Arrow[]
  },
): Placed[] {
  const { left, top, bottom, size, laneHeight, textScale } = layout
  if (laneHeight < TEXT_LANE_PX * textScale) return []
  const latest = new Map(
    notes.filter(({ kind }) => kind === 'value' || kind === 'evidence').map((note) => [note.node, note]),
  )
  const isMinor = (note: Note): boolean => note.kind === 'value' && latest.get(note.node) !== note
  // Of words that recur on a lane, as a zombie's do, the first and the last explain the rest.
  const alike = group(
    notes,
    ({ node }) => node,
    ({ texts }) => texts[0],
  )
  const isState = ({ kind, belief }: Note): boolean => belief === REMOVED || kind === 'turn'
  const lastStates = new Map(notes.filter(isState).map((note) => [note.node, note]))
  const isRepeat = (note: Note): boolean => {
    const all = alike.get(note.node)?.get(note.texts[0])
    // A zombie's lane ends with its removal or its return, but not with both.
    const isOutdated = isState(note) && note !== lastStates.get(note.node)
    return note !== all?.[0] && (note !== all?.at(-1) || isOutdated)
  }
  const major = sort(
    notes.filter((note) => !isMinor(note) && !isRepeat(note)),
    ({ kind }) => kind !== 'stop',
    ({ tick }) => tick !== stepTick,
    ({ kind }) => PRIORITY.indexOf(kind),
    ({ isRace, tick }) => (isRace ? -tick : 0),
  )
  const isFirstOfKind = (arrow: NamedArrow): boolean =>
    arrows.others.find(({ kind }) => kind === arrow.kind) === arrow
  const dots = group(
    notes.filter(({ value, isChange, kind }) => value && isChange && kind !== 'verdict'),
    ({ node }) => node,
  )
  const labelOf = (note: Note): Wanted => noteLabel(layout, note, dots.get(note.node) ?? [], isMinor(note))
  const worded = arrows.ofPair.filter(({ texts }) => texts?.length).reverse()
  const wanted = [
    ...major.filter(({ kind }) => kind !== 'value').map(labelOf),
    ...worded.map((arrow) => raceLabel(layout, arrow, arrows.ofPair)),
    ...arrows.stepped.map((arrow) => arrowLabel(layout, arrow, 'ink', 650)),
    ...sort(arrows.others, (arrow) => !isFirstOfKind(arrow)).map((arrow) =>
      arrowLabel(layout, arrow, 'soft', 400, arrows.others),
    ),
    ...major.filter(({ kind }) => kind === 'value').map(labelOf),
    ...notes.filter(isMinor).map(labelOf),
  ]
  return place(wanted, fontSize(layout), {
    x: left,
    y: top - 2,
    width: size.width - left,
    height: bottom - top + 2,
  })
}

function noteInk({ kind }: Note): Ink {
  if (kind === 'stop') return 'alarmText'
  return kind === 'process' || kind === 'verdict' ? 'ink' : 'follow'
}

/** `dots` are the values that have a dot on the note's lane. */
function noteLabel(layout: DiagramLayout, note: Note, dots: readonly Note[], isMinor: boolean): Wanted {
  const { node, tick, kind, texts, value } = note
  const x = Math.max(layout.left, layout.xOf(tick))
  const above = layout.yOf(node) - 7
  const below = layout.yOf(node) + 5 + fontSize(layout)
  const isNumber = kind === 'value' || kind === 'evidence'
  let rows = [above]
  if (layout.laneHeight >= TWO_ROWS_PX * layout.textScale && kind !== 'value')
    rows = isNumber || kind === 'turn' ? [above, below] : [below, above]
  // The room between a pair's lanes is for its messages.
  if (layout.form === 'pair' && !isNumber && node === layout.order[0])
    rows = note.isRace ? [above] : [above, below]
  if (layout.form === 'pair' && !isNumber && node === layout.order.at(-1)) rows = [below + 2, above]
  const rivals = dots.filter((dot) => dot.value !== value).map((dot) => layout.xOf(dot.tick))
  /** Whether the number would be read as that of another dot: one under it, or just before it. */
  const isMisleading = (start: number, text: string): boolean => {
    if (!value || !text.replace('#', '').startsWith(value)) return false
    const from = start > x ? x : start - 2 * GAP_PX
    const to = Math.max(x, start + textWidth(value, fontSize(layout), !isNumber))
    return rivals.some((rival) => rival > from && rival < to)
  }
  return {
    texts,
    ink: noteInk(note),
    belief: note.belief,
    isWrong: note.isWrong,
    node,
    weight: isNumber ? 400 : 650,
    places(width, text) {
      const after = Math.min(x + GAP_PX, layout.size.width - width - 1)
      const hasShorter = note.isRace && text !== texts.at(-1)
      if (hasShorter && after < x - GAP_PX) return []
      const starts =
        isMinor || hasShorter ? [after] : [after, Math.min(after, x - width / 2), x - width - GAP_PX]
      return starts
        .filter((start) => !isMisleading(start, text))
        .flatMap((start) =>
          rows.map((y) => ({ x: start, y, isBefore: !isNumber && kind !== 'turn' && start + width < x })),
        )
    },
  }
}

/** The name lies beside the arrow, or else on it, between two lanes. */
function arrowLabel(
  layout: DiagramLayout,
  arrow: NamedArrow,
  ink: Ink,
  weight: number,
  others: readonly NamedArrow[] = [],
): Wanted {
  const { xOf, yOf, laneHeight } = layout
  const start = { x: xOf(arrow.sentTick), y: yOf(arrow.from) }
  const end = { x: xOf(arrow.endTick), y: yOf(arrow.to) }
  const gaps = Math.max(1, Math.round(Math.abs(end.y - start.y) / laneHeight))
  const shares = laneHeight < TWO_ROWS_PX * layout.textScale ? [0.5] : [0.5, 0.75, 0.25]
  const points = shares.flatMap((share) =>
    Array.from({ length: gaps }, (_, gap) => between(start, end, (gap + share) / gaps)),
  )
  const places = (width: number): Point[] =>
    [width + GAP_PX, -GAP_PX, width / 2].flatMap((shift) =>
      points.map(({ x, y }) => ({ x: x - shift, y: y + fontSize(layout) * 0.3 })),
    )
  // A name that reaches over an earlier or a later message of another kind would be read as that one's.
  const rivals = others.filter(
    ({ kind, sentTick, endTick }) =>
      kind !== arrow.kind && (endTick < arrow.sentTick || sentTick > arrow.endTick),
  )
  const isMisleading = ({ x }: Point, width: number): boolean =>
    rivals.some(({ sentTick, endTick }) => xOf(endTick) > x && xOf(sentTick) < x + width)
  return {
    texts: [arrow.name],
    ink,
    weight,
    places: (width) => sort(places(width), (at) => isMisleading(at, width)),
  }
}

/** A message's words touch its arrow with a corner, where they cover the least of any arrow or lane. */
function raceLabel(layout: DiagramLayout, arrow: Arrow, all: readonly Arrow[]): Wanted {
  const size = fontSize(layout)
  const [start, end] = endsOf(arrow, layout)
  const inked = all.flatMap((other) =>
    range(0, 1, 0.02).map((share) => between(...endsOf(other, layout), share)),
  )
  const laneYs = [...layout.shown].map(layout.yOf)
  const [above, below] = [-GAP_PX, size]
  const rises = end.y < start.y
  const newsInk = arrow.accuses ? 'staleText' : 'follow'
  return {
    texts: arrow.texts ?? [],
    ink: arrow.role === 'news' ? newsInk : 'soft',
    weight: arrow.role === 'news' ? 650 : 400,
    places(width, text) {
      // Arrows meet at their ends, where a long text could belong to any of them.
      const shares = [0.5, 0.6, 0.4, 0.7, 0.3, ...(text === arrow.texts?.[0] ? [] : [0.8, 0.2, 0.9, 0.1])]
      const places = shares.flatMap((share) => {
        const { x, y } = between(start, end, share)
        // A text is narrower than its estimate, so it may still fit if it ends at the edge.
        const excess = clamp(x + GAP_PX + width + 1 - layout.size.width, 0, 0.15 * width)
        return [
          { x: x + GAP_PX - excess, y: y + (rises ? below : above), isBefore: excess > 0 },
          { x: x - GAP_PX - width, y: y + (rises ? above : below), isBefore: true },
        ]
      })
      return sort(
        places.filter(({ y }) => laneYs.every((laneY) => laneY < y - size - 1 || laneY > y + GAP_PX)),
        ({ x, y }) =>
          inked.filter((point) => contains({ x, y: y - size, width, height: size + 2 }, point)).length,
      )
    },
  }
}

/** Labels the brackets above the lanes, in the longest wording with which all of them fit. */
export function bracketLabels(layout: DiagramLayout, brackets: readonly Bracket[]): Label[] {
  const { xOf, left, right, size, bracketY, textScale } = layout
  const inWording = (wording: number): Label[] => {
    const wanted = sort(brackets, ({ fromTick }) => fromTick).map(
      ({ fromTick, toTick, texts }, at): Wanted => {
        const [from, to] = [Math.max(left, xOf(fromTick)), Math.min(right, xOf(toTick))]
        // Words that are wider than their bracket keep clear of the next one.
        const places = (width: number): Point[] =>
          [
            Math.min((from + to - width) / 2, at < brackets.length - 1 ? to - width : Infinity),
            ...range(from, to, GAP_PX),
          ].map((x) => ({
            x: clamp(x, 0, size.width - width - 1),
            y: bracketY - 5,
          }))
        return {
          texts: texts.slice(Math.min(wording, texts.length - 1)).slice(0, wording > 0 ? 2 : 1),
          ink: 'ink',
          weight: 650,
          places,
        }
      },
    )
    return place(wanted, 12 * textScale, { x: 0, y: 0, ...size }).map(({ label }) => label)
  }
  return [0, 1, 2].map(inWording).find((labels) => labels.length === brackets.length) ?? inWording(3)
}

export function place(
  all: readonly Wanted[],
  size: number,
  area: Box,
  obstacles: readonly Box[] = [],
): Placed[] {
  const taken = [...obstacles]
  return all.flatMap((wanted) => {
    const { texts, ink, weight, places } = wanted
    for (const text of texts) {
      const padding = wanted.belief === undefined ? 0 : LABEL_PADDING_PX
      const width = textWidth(text, size, weight > 400) + padding + (hasSign(wanted, text) ? size : 0)
      const candidates = places(width, text).map(({ x, y, isBefore }) => {
        const at = isBefore ? ({ x: x + width, anchor: 'end' } as const) : ({ x, anchor: 'start' } as const)
        const label: Label = { shape: 'label', ...at, y, text, size, weight, ink }
        return { ...boxOfLabel(label), x, width, label }
      })
      const clear = firstClear(candidates, taken, area)
      if (!clear) continue
      const { label, ...box } = clear
      taken.push({ ...box, x: box.x - GAP_PX, width: box.width + 2 * GAP_PX })
      return { wanted, label, box }
    }
    return []
  })
}

export function hasSign({ isWrong, texts }: Wanted, text: string): boolean {
  return isWrong === true && text === texts.at(-1)
}

/** Draws a text as it is, or on its belief's label. */
export function placedShapes({ wanted, label, box }: Placed): Scene {
  const { belief, isWrong } = wanted
  if (belief === undefined) return [label]
  const { text, size } = label
  const own = { ...box, y: box.y - 1.5, height: box.height + 1.5 }
  // A rim of paper keeps the label apart from the strokes of the lanes.
  const rim = { x: own.x - 1, y: own.y - 1, width: own.width + 2, height: own.height + 2 }
  const shapes: Shape[] = [{ ...filledRect(rim, 'paper'), radius: 5 }]
  const wrongTexts = hasSign(wanted, text) ? [] : [text]
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  drawBeliefLabel(pen, own, { belief, texts: [text], wrongTexts: isWrong ? wrongTexts : undefined }, size)
  return shapes
}
