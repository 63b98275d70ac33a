/** Tells which version of a closing exercise a stored answer belongs to. */
import type { Practice } from '../../../lessons/lesson.ts'
import { isYesOrNo } from '../../../lessons/practice.ts'

/** By lesson. Raise a version when the exercise asks something else, but not when it is only reworded. */
const VERSIONS: Readonly<Record<string, number>> = { asking: 2, averaging: 2, cost: 2, growing: 2, pause: 2 }

/** Undefined if the exercise has never changed. */
export const practiceVersionOf = (lesson: string): number | undefined => VERSIONS[lesson]

export type AnsweredVersion = 'current' | 'earlier' | 'unknown'

export function answeredVersion(
  lesson: string,
  { check }: Practice,
  answer: string,
  stored: number | undefined,
): AnsweredVersion {
  const current = practiceVersionOf(lesson)
  if (current === undefined || (stored ?? 1) >= current) return 'current'
  if (stored !== undefined || current > 2) return 'earlier'
  // Release 1.2.0 asked the second versions without storing that. It was the first to offer a choice of yes or no.
  if (check?.kind === 'yes-no') return isYesOrNo(answer) ? 'current' : 'earlier'
  return 'unknown'
}
