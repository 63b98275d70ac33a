/**
 * Builds the space–time diagram's scene in two layers. A mask in the upper one covers what has not been shown yet, so
 * the lower one need not be rebuilt as time passes.
 */

import type { Arrow, HistoryWindow, TimeAxis } from '../../model/history.ts'
import { type CausalCone, stepKey } from '../../sim/trace/queries/causality.ts'
import type { StepId } from '../../sim/trace/queries/lanes.ts'
import { messageKey, originalSeq } from '../../sim/trace/reader.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { filledRect, type Label, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import { type ArrowStyle, arrowShapes } from './arrows.ts'
import { type DiagramLayout, NAME_GAP_PX, NAME_PX } from './layout.ts'
import { markShapes } from './marks.ts'
import { laneShapes } from './spans.ts'

/** All that a picture depends on. */
export interface Diagram {
  readonly layout: DiagramLayout
  readonly window: HistoryWindow
  readonly axis: TimeAxis
  /** Whether a line rises from each label of the axis. Among arrows it would be clutter. */
  readonly hasGrid: boolean
  readonly cursorTick: number
  readonly horizonTick: number | null
  /** The node whose lane stands out. */
  readonly marked: number | null
  readonly selectedStep: StepId | null
  /** The selected step's causal past and future. */
  readonly cone: CausalCone | null
}

/** Returns the lower layer: lanes and arrows. */
export function staticLayer(diagram: Diagram): Scene {
  const { layout, window } = diagram
  return [
    ...markedLane(diagram),
    ...gridLines(diagram),
    ...laneShapes(window.lanes, layout),
    ...arrowShapes(window.arrows, layout, (arrow) => arrowStyle(diagram, arrow)),
    ...coneShapes(diagram),
  ]
}

/** Returns the upper layer: marks, mask and cursor, with the margins on top. */
export function dynamicLayer(diagram: Diagram): Scene {
  const { layout, window, cursorTick, horizonTick, selectedStep } = diagram
  const { left, right, top, bottom, size } = layout
  const x = layout.xOf(cursorTick)
  return [
    ...markShapes(window.marks, layout, horizonTick ?? Infinity, selectedStep ? 0.4 : 1),
    ...futureMask(diagram),
    ...(x >= left && x <= right ? [line(x, top, x, bottom + 4, 'ink', 2)] : []),
    // The margins are opaque, to hide what overflows.
    filledRect({ x: 0, y: 0, width: left, height: size.height }, 'paper'),
    filledRect({ x: 0, y: 0, width: size.width, height: top }, 'paper'),
    filledRect({ x: 0, y: bottom, width: size.width, height: size.height - bottom }, 'paper'),
    line(left, bottom, right, bottom, 'line', 1),
    ...laneNames(diagram),
    ...axisShapes(diagram),
  ]
}

function markedLane({ layout: { left, right, laneHeight, yOf }, marked }: Diagram): Scene {
  if (marked === null) return []
  return [
    filledRect({ x: left, y: yOf(marked) - laneHeight / 2, width: right - left, height: laneHeight }, 'body'),
  ]
}

function gridLines({ layout: { left, top, bottom }, axis, hasGrid }: Diagram): Scene {
  if (!hasGrid) return []
  return [
    ...axis.labels.map(({ x }) => line(left + x, top, left + x, bottom, 'mute', 1)),
    ...axis.gaps.map((x) => ({ ...line(left + x, top, left + x, bottom, 'soft', 1), dash: [2, 4] })),
  ]
}

/** Followed messages and those in the causal cone are emphasised, and the rest then fade. */
function arrowStyle({ window, cone }: Diagram, arrow: Arrow): ArrowStyle {
  if (cone) {
    const key = messageKey(window.lanes.length, arrow.from, originalSeq(arrow.seq))
    if (cone.pastMessages.has(key)) return 'past'
    return cone.futureMessages.has(key) ? 'future' : 'faint'
  }
  if (window.informs?.(arrow)) return 'follow'
  if (window.isUnmatched?.(arrow)) return 'lit'
  return window.informs || arrow.end === 'old' ? 'faint' : 'plain'
}

/** Marks the selected step and the steps in its causal past and future. */
function coneShapes({ layout, window, selectedStep, cone }: Diagram): Scene {
  if (!selectedStep || !cone) return []
  const r = Math.min(4, layout.laneHeight * 0.3)
  return window.steps.flatMap((located) => {
    const { node, tick } = located.step
    if (!layout.shown.has(node)) return []
    const at = { x: layout.xOf(tick), y: layout.yOf(node) }
    const key = stepKey(located)
    if (key === stepKey(selectedStep))
      return [disc(at, r + 1, 'ink', null), disc(at, r + 6, null, 'ink', 2.5)]
    if (cone.past.has(key)) return [disc(at, r, 'live', null)]
    return cone.future.has(key) ? [disc(at, r, 'paper', 'ok', 2)] : []
  })
}

/** What lies ahead of the cursor is faded if it has been shown before, and hidden otherwise. */
function futureMask({ layout, cursorTick, horizonTick }: Diagram): Scene {
  if (horizonTick === null) return []
  const { left, right, top, bottom, size, xOf } = layout
  const mask = (from: number, to: number, opacity: number): Scene =>
    to > from
      ? [filledRect({ x: from, y: top, width: to - from, height: bottom - top }, 'paper', opacity)]
      : []
  const cursor = clamp(xOf(cursorTick), left, right)
  const horizon = clamp(xOf(horizonTick), cursor, right)
  return [...mask(cursor, horizon, 0.6), ...mask(horizon, size.width, 1)]
}

/** Names every lane, or every few if they are thin. */
function laneNames({ layout, marked }: Diagram): Scene {
  const { order, name, left, top, bottom, laneHeight, textScale, yOf } = layout
  const size = Math.min(NAME_PX * textScale, Math.max(laneHeight * 0.85, 9))
  const every = Math.ceil((size * 1.1) / laneHeight)
  return order
    .filter((node, row) => (row % every === 0 || node === marked) && yOf(node) >= top && yOf(node) <= bottom)
    .map((node): Label => {
      const place = { x: left - NAME_GAP_PX, y: yOf(node) + size * 0.36, anchor: 'end' } as const
      const label = { shape: 'label', ...place, text: name(node), size } as const
      return node === marked ? { ...label, weight: 700, ink: 'ink' } : { ...label, weight: 400, ink: 'soft' }
    })
}

/** A label that would be clipped at the right edge is left out. */
const HALF_LABEL_PX = 36

function axisShapes({ layout: { left, bottom, size, textScale }, axis }: Diagram): Scene {
  const fontPx = 12 * textScale
  return axis.labels.flatMap(({ x: offset, text }): Shape[] => {
    const x = left + offset
    if (size.width - x < HALF_LABEL_PX * textScale) return []
    return [
      line(x, bottom, x, bottom + 5, 'soft', 1),
      { shape: 'label', x, y: bottom + 8 + fontPx, text, size: fontPx, weight: 400, ink: 'soft' },
    ]
  })
}
