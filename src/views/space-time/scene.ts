/**
 * Builds the space-time diagram's scene as a pure function of the content, viewport and selection. A mask
 * covers what has not been shown yet, so the static layer need not be rebuilt as time passes.
 */

import { type CausalCone, stepKey } from '../../sim/trace/queries/causality.ts'
import type { InfectionInterval } from '../../sim/trace/queries/infection.ts'
import type { StepId } from '../../sim/trace/queries/lanes.ts'
import { messageKey, originalSeq } from '../../sim/trace/reader.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { filledRect, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { axisTicks } from '../timeline/time-scale.ts'
import { type ArrowStyle, addArrows } from './arrows.ts'
import type { Arrow, DiagramContent } from './content.ts'
import type { DiagramLayout } from './layout.ts'
import { addMarks, type EventMark } from './marks.ts'

export interface StaticLayerInput {
  readonly plane: DiagramLayout
  readonly content: DiagramContent
  readonly names: readonly string[]
  readonly textScale: number
  readonly selected: number | null
  /** The intervals during which each node had the followed stamp, or null. */
  readonly infectionIntervals: readonly InfectionInterval[] | null
  readonly selectedStep: StepId | null
  readonly cone: CausalCone | null
  /** Whether to highlight a message. Defaults to none. */
  readonly isHighlighted?: (arrow: Arrow) => boolean
}

/** Returns the static layer: lanes and arrows. */
export function staticLayerScene(input: StaticLayerInput): Scene {
  const shapes: Shape[] = []
  addSelectedLane(shapes, input)
  addLives(shapes, input)
  addPauses(shapes, input)
  if (input.infectionIntervals) addHolders(shapes, input.plane, input.infectionIntervals)
  addArrows(shapes, input.content.arrows, input.plane, arrowStyler(input))
  addCone(shapes, input)
  return shapes
}

export interface DynamicLayerInput {
  readonly plane: DiagramLayout
  readonly marks: readonly EventMark[]
  readonly names: readonly string[]
  readonly textScale: number
  readonly ticksPerRound: number
  readonly cursorTick: number
  /** The furthest tick shown so far. */
  readonly horizonTick: number
  readonly selected: number | null
  readonly selectedStep: StepId | null
  /** Formats a round's axis label. */
  roundName(round: number): string
}

/** Returns the dynamic layer: marks, mask and cursor, with the margins on top. */
export function dynamicLayerScene(input: DynamicLayerInput): Scene {
  const { plane: layout, cursorTick, horizonTick, marks, textScale } = input
  const shapes: Shape[] = []
  addMarks(shapes, marks, layout, horizonTick, textScale, input.selectedStep === null ? 1 : 0.4)
  const cursor = clamp(layout.xOf(cursorTick), layout.left, layout.right)
  const horizon = clamp(layout.xOf(Math.max(horizonTick, cursorTick)), layout.left, layout.right)
  // What lies ahead of the cursor is faded if it has been shown before, and hidden otherwise.
  addMask(shapes, layout, cursor, horizon, 0.6)
  addMask(shapes, layout, horizon, layout.size.width, 1)
  if (layout.xOf(cursorTick) >= layout.left && layout.xOf(cursorTick) <= layout.right)
    shapes.push(line(cursor, layout.top, cursor, layout.bottom + 4, 'ink', 2, 1))
  addMargins(shapes, input)
  return shapes
}

function addSelectedLane(shapes: Shape[], { plane: layout, selected }: StaticLayerInput): void {
  if (selected === null) return
  const y = layout.yOf(selected) - layout.laneHeight / 2
  const width = layout.right - layout.left
  shapes.push(filledRect({ x: layout.left, y, width, height: layout.laneHeight }, 'body'))
}

/** Adds a line along each lane while its process exists. */
function addLives(shapes: Shape[], { plane: layout, content }: StaticLayerInput): void {
  const points: number[] = []
  for (let node = layout.firstLane; node <= layout.lastLane; node++)
    for (const { fromTick, toTick } of content.lives[node] ?? [])
      addSpan(points, layout, node, fromTick, toTick)
  shapes.push({
    shape: 'strokes',
    points,
    ink: 'line',
    width: layout.laneHeight < 8 ? 0.5 : 1.5,
    opacity: 1,
    dash: [],
  })
}

/** Draws the lane as a row of bars while its process is frozen. */
function addPauses(shapes: Shape[], { plane: layout, content }: StaticLayerInput): void {
  const points: number[] = []
  for (const { node, fromTick, toTick } of content.pauses)
    if (node >= layout.firstLane && node <= layout.lastLane) addSpan(points, layout, node, fromTick, toTick)
  const width = Math.min(8, layout.laneHeight * 0.6)
  shapes.push({ shape: 'strokes', points, ink: 'soft', width, opacity: 0.8, dash: [2, 3] })
}

/** Highlights each lane while its node has the followed stamp. */
function addHolders(shapes: Shape[], layout: DiagramLayout, spells: readonly InfectionInterval[]): void {
  const points: number[] = []
  for (const { infection, untilTick } of spells) {
    const { node, tick } = infection
    if (node >= layout.firstLane && node <= layout.lastLane)
      addSpan(points, layout, node, Math.max(0, tick), untilTick)
  }
  shapes.push({
    shape: 'strokes',
    points,
    ink: 'follow',
    width: Math.min(4, layout.laneHeight * 0.6),
    opacity: 0.45,
    dash: [],
  })
}

function addSpan(
  points: number[],
  layout: DiagramLayout,
  node: number,
  fromTick: number,
  toTick: number,
): void {
  const from = Math.max(layout.xOf(fromTick), layout.left)
  const to = Math.min(layout.xOf(toTick), layout.right)
  const y = layout.yOf(node)
  if (to > from) points.push(from, y, to, y)
}

/**
 * Picks each arrow's style. Followed messages and those in the causal cone are emphasised, and the rest then
 * fade.
 */
function arrowStyler({
  infectionIntervals,
  cone,
  names,
  isHighlighted,
}: StaticLayerInput): (arrow: Arrow) => ArrowStyle {
  const infecting = new Set<number>()
  for (const { infection } of infectionIntervals ?? [])
    if (infection.from >= 0) infecting.add(messageKey(names.length, infection.from, infection.seq))
  return (arrow) => {
    const { from, seq, end } = arrow
    const key = messageKey(names.length, from, originalSeq(seq))
    if (cone) {
      if (cone.pastMessages.has(key)) return 'past'
      if (cone.futureMessages.has(key)) return 'future'
      return 'faint'
    }
    if (infecting.has(messageKey(names.length, from, seq))) return 'follow'
    if (isHighlighted?.(arrow)) return 'lit'
    return infectionIntervals || end === 'old' ? 'faint' : 'plain'
  }
}

/** Adds the selected step and the steps in its causal past and future. */
function addCone(shapes: Shape[], { plane: layout, content, selectedStep, cone }: StaticLayerInput): void {
  if (!selectedStep || !cone) return
  const r = Math.min(4, layout.laneHeight * 0.3)
  for (const { round, order, step } of content.steps) {
    if (step.node < layout.firstLane || step.node > layout.lastLane) continue
    const [x, y] = [layout.xOf(step.tick), layout.yOf(step.node)]
    const key = stepKey({ round, order })
    if (round === selectedStep.round && order === selectedStep.order) {
      shapes.push({ shape: 'circle', x, y, r: r + 1, fill: 'ink', ink: null, width: 0, dash: [] })
      shapes.push({ shape: 'circle', x, y, r: r + 6, fill: null, ink: 'ink', width: 2.5, dash: [] })
    } else if (cone.past.has(key))
      shapes.push({ shape: 'circle', x, y, r, fill: 'live', ink: null, width: 0, dash: [] })
    else if (cone.future.has(key))
      shapes.push({ shape: 'circle', x, y, r, fill: 'paper', ink: 'ok', width: 2, dash: [] })
  }
}

/** An axis label holds a round and its seconds. One that would be clipped at the right edge is left out. */
const AXIS_SPACING_PX = 140
const HALF_LABEL_PX = 36

/** Adds the lane labels and the time axis, on opaque margins that hide any overflow. */
function addMargins(shapes: Shape[], input: DynamicLayerInput): void {
  const { plane: layout, names, selected, ticksPerRound, textScale, roundName } = input
  const { left, top, bottom, size } = layout
  shapes.push(paper(0, 0, left, size.height), paper(0, 0, size.width, top))
  shapes.push(paper(0, bottom, size.width, size.height - bottom))
  shapes.push(line(left, bottom, layout.right, bottom, 'line', 1, 1))
  const height = Math.min(13 * textScale, Math.max(layout.laneHeight * 0.85, 9))
  const every = Math.max(1, Math.ceil((height * 1.1) / layout.laneHeight))
  names.forEach((text, node) => {
    const y = layout.yOf(node)
    if (y < top || y > bottom || (node % every !== 0 && node !== selected)) return
    const weight = node === selected ? 700 : 400
    const ink = node === selected ? 'ink' : 'soft'
    shapes.push({
      shape: 'label',
      x: left - 8,
      y: y + height * 0.36,
      text,
      size: height,
      weight,
      ink,
      anchor: 'end',
    })
  })
  const from = layout.tickAt(left) / ticksPerRound
  const to = layout.tickAt(layout.right) / ticksPerRound
  const fontPx = 12 * textScale
  for (const round of axisTicks(to - from, layout.right - left, AXIS_SPACING_PX * textScale, from)) {
    const x = layout.xOf(round * ticksPerRound)
    if (size.width - x < HALF_LABEL_PX * textScale) continue
    shapes.push(line(x, bottom, x, bottom + 5, 'soft', 1, 1))
    shapes.push({
      shape: 'label',
      x,
      y: bottom + 8 + fontPx,
      text: roundName(round),
      size: fontPx,
      weight: 400,
      ink: 'soft',
    })
  }
}

function addMask(shapes: Shape[], layout: DiagramLayout, from: number, to: number, opacity: number): void {
  if (to <= from) return
  shapes.push(
    filledRect(
      { x: from, y: layout.top, width: to - from, height: layout.bottom - layout.top },
      'paper',
      opacity,
    ),
  )
}

function paper(x: number, y: number, width: number, height: number): Shape {
  return filledRect({ x, y, width, height }, 'paper')
}
