/** The one rule by which a number is marked: in a question, in a closing exercise and in the exported quiz. */

/**
 * Returns how far off a number may be and still be close enough. An estimate may be off by a fifth of the answer, or
 * by one step of its input. Any other number must be the answer, to the nearest step.
 */
export function toleranceOf(answer: number, step: number, isEstimate = false): number {
  return isEstimate ? Math.max(step, Math.abs(answer) / 5) : step / 2
}
