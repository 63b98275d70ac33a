/** The extent and tick values of time axes. */
import { ticks } from 'd3'

const STEPS = [2, 3, 4, 5, 6, 8, 10]
const MIN_ROUNDS = 20

/** Returns the timeline's length in rounds: a round number with headroom, so that it rarely changes. */
export function timelineSpan(rounds: number): number {
  const needed = Math.max(MIN_ROUNDS, rounds * 1.04 + 1)
  for (let power = 10; ; power *= 10) {
    const step = STEPS.find((candidate) => candidate * power >= needed)
    if (step !== undefined) return step * power
  }
}

/** Returns whole-number tick values, about one per `spacing` pixels. */
export function axisTicks(spanRounds: number, width: number, spacing: number, from = 0): readonly number[] {
  return ticks(from, from + spanRounds, Math.max(2, Math.floor(width / spacing))).filter(Number.isInteger)
}
