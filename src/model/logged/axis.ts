/** The labels of an incident's time axis, which is not linear where quiet gaps are shortened. */
import type { Replay } from '../../session/incident/replay.ts'
import { spansDays, wallClock } from './text.ts'

interface AxisLabel {
  readonly x: number
  readonly text: string
}

const STEPS_MS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600].map((seconds) => seconds * 1000)

/**
 * Returns labels at round-numbered times, spaced so that they do not overlap. `width` is in pixels, and
 * covers the part of the axis from `start` for `length` ms (by default, all of it).
 */
export function axisLabels(
  replay: Replay,
  width: number,
  start = 0,
  length = replay.axis.length,
): readonly AxisLabel[] {
  const { axis } = replay
  const hasDate = spansDays(replay)
  const spacing = hasDate ? 150 : 90
  const perPixel = length / width
  const stepMs = STEPS_MS.find((step) => step >= spacing * perPixel) ?? (STEPS_MS.at(-1) as number)
  const afterGaps = new Set(axis.afterGaps)
  const labels: AxisLabel[] = []
  for (let from = spacing / 3; from < width;) {
    const timeMs = Math.ceil(axis.timeAt(start + from * perPixel) / stepMs) * stepMs
    const next = axis.countAt(axis.positionAt(timeMs))
    // If the rounded time falls in a shortened gap, use the time of the next event, which is what is drawn
    // there.
    const shownMs = afterGaps.has(next) ? (replay.incident.events[next]?.timeMs ?? timeMs) : timeMs
    const x = Math.max(from, (axis.positionAt(shownMs) - start) / perPixel)
    const { date, time } = wallClock(shownMs)
    if (x < width - spacing / 3) labels.push({ x, text: hasDate ? `${date.slice(-5)} ${time}` : time })
    from = x + spacing * 0.95
  }
  return labels
}

/**
 * Returns the x positions of the middles of the shortened gaps, rounded to 4 pixels and without duplicates.
 */
export function gapPlaces(
  { axis }: Replay,
  width: number,
  start = 0,
  length = axis.length,
): readonly number[] {
  const middles = axis.afterGaps.map(
    (event) => ((axis.positions[event - 1] as number) + (axis.positions[event] as number)) / 2,
  )
  const inView = middles.filter((middle) => middle >= start && middle <= start + length)
  return [...new Set(inView.map((middle) => 4 * Math.round((((middle - start) / length) * width) / 4)))]
}
