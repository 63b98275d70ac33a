/**
 * Adapts real logs for the space–time view. Each lane shows the others' beliefs about a member. There are no
 * arrows.
 */
import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { UNKNOWN } from '../../sim/core/belief.ts'
import type { History, Lane } from '../history.ts'
import { axisLabels, gapPlaces } from './axis.ts'
import { lanesOf } from './lanes.ts'

/** The shortest range that the user can zoom in to. Axis labels are at least a second apart. */
const MIN_SPAN_MS = 2000

export function loggedHistory(replay: Replay, t: Messages): History {
  const { length, positions } = replay.axis
  const tickOf = (event: number): number => positions[event] as number
  const lanes = lanesOf(replay.incident).map(({ changes, signals }): Lane => {
    const starts = [
      { state: UNKNOWN, fromTick: 0 },
      ...changes.map(({ belief, event }) => ({ state: belief, fromTick: tickOf(event) })),
    ]
    const spans = starts.map((start, at) => ({ ...start, toTick: starts[at + 1]?.fromTick ?? length }))
    return { spans, signals: signals.map(tickOf) }
  })
  const everything = { lanes, arrows: [], notes: [] }
  return {
    label: t.replay.lanes.label,
    key: () => t.replay.lanes.lead,
    cursor: () => replay.position,
    seek: replay.seek,
    horizon: () => null,
    msPerTick: () => 1,
    limits: () => ({ minSpan: Math.min(MIN_SPAN_MS, length), maxSpan: length, endTick: length }),
    following: () => ({ fromTick: 0, spanTicks: length }),
    window: () => everything,
    axis: ({ fromTick, spanTicks }, width, textScale) => ({
      labels: axisLabels(replay, width / textScale, fromTick, spanTicks).map(({ x, text }) => ({
        x: x * textScale,
        text,
      })),
      gaps: gapPlaces(replay, width, fromTick, spanTicks),
    }),
  }
}
