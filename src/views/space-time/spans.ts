/** Draws the lanes themselves: a stroke for each span of time in a state, and a triangle for each signal. */

import { lookOf } from '../../model/belief-look.ts'
import type { Lane, SpanState } from '../../model/history.ts'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import type { Ink, Scene } from '../../ui/draw/shape.ts'
import type { DiagramLayout } from './layout.ts'

type Stroke = readonly [ink: Ink, width: number, dash?: readonly number[], opacity?: number]

/** From back to front, so that a short failure is not hidden by its neighbours. */
const STATES: readonly SpanState[] = [
  'running',
  'informed',
  UNKNOWN,
  LIVE,
  'focus',
  'paused',
  SUSPECT,
  STALE,
  REMOVED,
  DEAD,
]

/** A verdict is solid, with notches for dead and a slit for removed. A suspicion is dashed. */
function strokesOf(state: SpanState, isWrong: boolean): readonly Stroke[] {
  if (state === 'running') return [['line', 1.5]]
  if (state === 'informed') return [['follow', 9, [], 0.35]]
  if (state === 'focus') return [['follow', 3.5]]
  if (state === 'paused')
    return [
      ['paper', 4],
      ['soft', 8, [2, 3], 0.8],
    ]
  const { fill, text } = lookOf(state, isWrong)
  switch (state) {
    case LIVE:
      return [[fill, 2]]
    case SUSPECT:
      return [[fill, 7, [3, 2]]]
    case STALE:
      return [[fill, 7]]
    case REMOVED:
      return [
        [fill, 7],
        [text, 2.5],
      ]
    case DEAD:
      return [
        [fill, 7],
        [text, 5, [0, 7, 2, 0]],
      ]
    default:
      return [['bodyEdge', 1.5, [1.5, 3]]]
  }
}

/** Draws line segments in a state's style: x1, y1, x2, y2 for each. */
export function spanShapes(state: SpanState, points: readonly number[], scale = 1, isWrong = false): Scene {
  return strokesOf(state, isWrong).map(([ink, width, dash = [], opacity = 1]) => ({
    shape: 'strokes',
    points,
    ink,
    width: width * scale,
    opacity,
    dash,
  }))
}

/** In thinner lanes, the strokes are thinner too. */
const FULL_LANE_PX = 13
const MIN_SPAN_PX = 2

export function laneShapes(lanes: readonly Lane[], layout: DiagramLayout): Scene {
  const { shown, left, right, xOf, yOf, laneHeight } = layout
  const segments = new Map(STATES.map((state) => [state, { right: [] as number[], wrong: [] as number[] }]))
  for (const node of shown) {
    const y = yOf(node)
    for (const { state, isWrong, fromTick, toTick } of lanes[node]?.spans ?? []) {
      if (xOf(toTick) <= left || xOf(fromTick) >= right) continue
      const from = Math.max(xOf(fromTick), left)
      const to = clamp(xOf(toTick), from + MIN_SPAN_PX, right)
      const points = segments.get(state)?.[isWrong ? 'wrong' : 'right'] ?? []
      // Logs can have thousands of spans on one pixel.
      const touchesLast = points.at(-1) === y && (points.at(-2) as number) >= from
      if (touchesLast) points[points.length - 2] = to
      else points.push(from, y, to, y)
    }
  }
  const scale = clamp(laneHeight / FULL_LANE_PX, 1 / 3, 1)
  const strokes = [...segments].flatMap(([state, points]) => [
    ...(points.right.length > 0 ? spanShapes(state, points.right, scale) : []),
    ...(points.wrong.length > 0 ? spanShapes(state, points.wrong, scale, true) : []),
  ])
  return [...strokes, ...signalShapes(lanes, layout)]
}

/** Signals that fall on one pixel are drawn once. */
function signalShapes(
  lanes: readonly Lane[],
  { shown, left, right, xOf, yOf, laneHeight }: DiagramLayout,
): Scene {
  const size = Math.min(6, laneHeight / 3.5)
  const points = [...shown].flatMap((node) => {
    const places = new Set(lanes[node]?.signals.map((tick) => Math.round(xOf(tick))))
    const tip = yOf(node) - size
    return [...places]
      .filter((x) => x >= left && x <= right)
      .flatMap((x) => [x, tip, x - 0.6 * size, tip - size, x + 0.6 * size, tip - size])
  })
  return points.length > 0 ? [{ shape: 'triangles', points, ink: 'soft', opacity: 1, hollow: false }] : []
}
