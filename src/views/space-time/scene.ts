/**
 * Builds the space–time diagram's scene in two layers. A mask in the upper one covers what has not been shown yet, so
 * the lower one need not be rebuilt as time passes.
 */

import type { Arrow, LaneEvent } from '../../model/history.ts'
import { withoutOverlaps } from '../../model/time-scale.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { textWidth } from '../../ui/draw/pen.ts'
import { filledRect, type Label, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import { type ArrowStyle, arrowShapes } from './arrows.ts'
import { type Diagram, isOtherProbe } from './diagram.ts'
import { NAME_GAP_PX, NAME_PX } from './layout.ts'
import { loggedShapes } from './logged.ts'
import { laneShapes } from './spans.ts'

/** Returns the lower layer: lanes, arrows and margins. */
export function staticLayer(diagram: Diagram): Scene {
  const { layout, window, story } = diagram
  const hasStory = story?.member() !== null
  if (diagram.silence) return axisShapes(diagram)
  return [
    ...(story ? baselines(diagram) : logBackground(diagram)),
    ...laneShapes(window.lanes, layout),
    ...loggedShapes(diagram),
    ...arrowShapes(window.arrows, layout, (arrow) => arrowStyle(diagram, arrow, hasStory)),
    ...coneShapes(diagram),
    ...laneNames(diagram),
    ...scrollbar(diagram),
    ...axisShapes(diagram),
  ]
}

/** Returns the cursor and the mask. What lies ahead is faded if it has been shown before, and hidden otherwise. */
export function cursorLayer({ layout, position, horizonTick, spotlight, cone }: Diagram): Scene {
  const { left, right, top, bottom, size, xOf } = layout
  // The rest of a step's tick has not happened yet.
  const tick = spotlight?.step ? Math.ceil(position) - 1 : position
  const x = xOf(tick)
  const cursor = x >= left && x <= right ? [line(x, top, x, bottom + 4, 'ink', spotlight ? 1 : 2)] : []
  if (horizonTick === null) return cursor
  const mask = (from: number, to: number, opacity: number): Scene =>
    to > from
      ? [filledRect({ x: from, y: top - 1, width: to - from, height: bottom - top + 2 }, 'paper', opacity)]
      : []
  const now = clamp(x, left, right)
  const horizon = horizonTick > Math.ceil(position) ? clamp(xOf(horizonTick), now, right) : now
  return [...(cone ? [] : mask(now, horizon, 0.75)), ...mask(horizon, size.width, 1), ...cursor]
}

/** These remain where a node has no process. */
function baselines({ layout: { shown, left, right, yOf } }: Diagram): Scene {
  const points = [...shown].flatMap((node) => [left, yOf(node), right, yOf(node)])
  return [{ shape: 'strokes', points, ink: 'line', width: 1, opacity: 1, dash: [2, 4] }]
}

function logBackground({
  layout: { left, right, top, bottom, laneHeight, yOf },
  axis,
  marked,
}: Diagram): Scene {
  const { labels, gaps } = axis()
  const band = (node: number): Shape =>
    filledRect({ x: left, y: yOf(node) - laneHeight / 2, width: right - left, height: laneHeight }, 'body')
  return [
    ...(marked === null ? [] : [band(marked)]),
    ...labels.map(({ x }) => line(left + x, top, left + x, bottom, 'mute', 1)),
    ...gaps.map((x) => ({ ...line(left + x, top, left + x, bottom, 'soft', 1), dash: [2, 4] })),
  ]
}

function arrowStyle(diagram: Diagram, arrow: Arrow, hasStory: boolean): ArrowStyle {
  const { window, cone } = diagram
  if (cone) return cone.sideOf(arrow) ?? 'faint'
  if (arrow.accuses) return 'accusation'
  if (window.informs?.(arrow) || (arrow.texts && arrow.role === 'news')) return 'follow'
  if (window.isUnmatched?.(arrow)) return 'lit'
  if (window.informs || (hasStory && !arrow.role) || isOtherProbe(diagram, arrow)) return 'faint'
  if (arrow.role === 'news') return 'news'
  return arrow.role === 'loss' ? 'lost' : 'plain'
}

function coneShapes({ layout: { laneHeight, shown, fromTick, xOf, yOf }, cone }: Diagram): Scene {
  if (!cone) return []
  const r = Math.min(4, laneHeight * 0.3)
  const pointsOf = (events: readonly LaneEvent[]) =>
    events
      .filter(({ node, tick }) => shown.has(node) && tick >= fromTick)
      .map(({ node, tick }) => ({ x: xOf(tick), y: yOf(node) }))
  return [
    ...pointsOf(cone.past).map((at) => disc(at, r, 'live', null)),
    ...pointsOf(cone.future).map((at) => disc(at, r, 'paper', 'ok', 2)),
  ]
}

/** Names every lane, or every few if they are thin, counted from the marked one. */
function laneNames({ layout, marked, story, spotlight }: Diagram): Scene {
  const { name, left, laneHeight, textScale, yOf } = layout
  const size = Math.min(NAME_PX * textScale, Math.max(laneHeight * 0.85, 9))
  const every = Math.ceil((size * 1.1) / laneHeight)
  const shown = [...layout.shown]
  const markedRow = Math.max(0, shown.indexOf(marked ?? -1))
  return shown
    .filter((_, row) => (row - markedRow) % every === 0)
    .map((node): Label => {
      const place = { x: left - NAME_GAP_PX, y: yOf(node) + size * 0.36, anchor: 'end' } as const
      const label = { shape: 'label', ...place, text: name(node), size } as const
      if (node === marked) return { ...label, weight: 700, ink: story ? 'follow' : 'ink' }
      return spotlight?.step?.nodes.includes(node) || node === story?.observer()
        ? { ...label, weight: 700, ink: 'ink' }
        : { ...label, weight: 400, ink: 'soft' }
    })
}

/** Shows that there are more lanes, and which of them are in view. */
function scrollbar({ layout: { left, top, bottom, scroll, maxScroll } }: Diagram): Scene {
  if (maxScroll === 0) return []
  const height = bottom - top
  const share = height / (height + maxScroll)
  const x = left - NAME_GAP_PX / 2
  return [
    line(x, top, x, bottom, 'mute', 3),
    line(x, top + scroll * share, x, top + (scroll + height) * share, 'soft', 3),
  ]
}

function axisShapes({ layout: { left, axisY, size, textScale }, axis }: Diagram): Scene {
  const fontPx = 12 * textScale
  const widthOf = (text: string): number => textWidth(text, fontPx)
  return withoutOverlaps(axis().labels, widthOf).flatMap(({ x: offset, text }): Shape[] => {
    const x = left + offset
    if (Math.min(x, size.width - x) < widthOf(text) / 2) return []
    return [
      line(x, axisY + 1, x, axisY + 5, 'soft', 1),
      { shape: 'label', x, y: axisY + 5 + fontPx, text, size: fontPx, weight: 400, ink: 'soft' },
    ]
  })
}
