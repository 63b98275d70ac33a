/** The extent and tick values of time axes. */
import { ticks } from 'd3'

const STEPS = [2, 3, 4, 5, 6, 8, 10]
const MIN_ROUNDS = 20

/**
 * Returns the timeline's length in rounds. It is rounded up generously, so that the axis is seldom rescaled.
 */
export function timelineSpan(rounds: number): number {
  const needed = Math.max(MIN_ROUNDS, rounds * 1.04 + 1)
  for (let power = 10; ; power *= 10) {
    const step = STEPS.find((candidate) => candidate * power >= needed)
    if (step !== undefined) return step * power
  }
}

/** Returns whole-number tick values, about one per `spacing` pixels. */
function axisTicks(spanRounds: number, width: number, spacing: number): readonly number[] {
  return ticks(0, spanRounds, Math.max(2, Math.floor(width / spacing))).filter(Number.isInteger)
}

export interface AxisLabel {
  readonly x: number
  readonly text: string
  /** Set if the label is aligned to an end of the axis, so that it stays inside. */
  readonly edge?: 'start' | 'end'
}

const SPACING_PX = 150
const HALF_LABEL_PX = 40

/** Returns the labels of an axis in rounds. */
export function roundLabels(
  spanRounds: number,
  width: number,
  label: (round: number) => string,
): AxisLabel[] {
  return axisTicks(spanRounds, width, SPACING_PX).map((round) => {
    const x = (round / spanRounds) * width
    const text = label(round)
    if (round === 0) return { x, text, edge: 'start' }
    return width - x >= HALF_LABEL_PX ? { x, text } : { x, text, edge: 'end' }
  })
}

const LABEL_GAP_PX = 6
const SHARE_LEFT_OF_TICK = { start: 0, middle: 0.5, end: 1 }

/** Omits each label that would run into the one before it, as happens with a large font on a narrow axis. */
export function withoutOverlaps(
  labels: readonly AxisLabel[],
  widthOf: (text: string) => number,
): AxisLabel[] {
  let free = Number.NEGATIVE_INFINITY
  return labels.filter(({ x, text, edge }) => {
    const width = widthOf(text)
    const left = x - width * SHARE_LEFT_OF_TICK[edge ?? 'middle']
    if (left < free) return false
    free = left + width + LABEL_GAP_PX
    return true
  })
}
