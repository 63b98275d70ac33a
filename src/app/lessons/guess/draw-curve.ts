/** A drawn curve, as one height per round. It never decreases, because informed nodes stay informed. */
import type { Answer } from '../../../lessons/lesson.ts'

/** Returns the initial curve: one informed node in every round. */
export function flatCurve(rounds: number): Answer {
  return Array.from({ length: rounds + 1 }, () => 1)
}

/** Returns the curve after a stroke between two points. The rest is clamped so that the curve never decreases. */
export function applyStroke(
  curve: Answer,
  from: readonly [round: number, height: number],
  to: readonly [round: number, height: number],
): Answer {
  const [start, end] = from[0] <= to[0] ? [from, to] : [to, from]
  const heightAt = (round: number): number =>
    start[0] === end[0]
      ? to[1]
      : Math.round(start[1] + ((end[1] - start[1]) * (round - start[0])) / (end[0] - start[0]))
  const [low, high] = [heightAt(start[0]), heightAt(end[0])]
  return curve.map((height, round) => {
    if (round < start[0]) return Math.min(height, low)
    if (round > end[0]) return Math.max(height, high)
    return heightAt(round)
  })
}
