/** Tells which version of a closing exercise a stored answer belongs to. */
import { isYesOrNo } from '../../practice.ts'

/** By lesson. Raise a version when the exercise asks something else, but not when it is only reworded. */
const VERSIONS: Readonly<Record<string, number>> = { asking: 2, averaging: 2, cost: 2, growing: 2 }

/** Undefined if the exercise has never changed. */
export const practiceVersionOf = (lesson: string): number | undefined => VERSIONS[lesson]

export type AnsweredVersion = 'current' | 'earlier' | 'unknown'

export function answeredVersion(lesson: string, stored: number | undefined): AnsweredVersion {
  const current = practiceVersionOf(lesson)
  if (current === undefined || (stored ?? 1) >= current) return 'current'
  // Release 1.2.0 asked the second versions without storing that.
  return stored !== undefined || current > 2 ? 'earlier' : 'unknown'
}

/** Whether a task with a slider has replaced the lesson's released closing exercise. */
export const isReplaced = (lesson: string): boolean => ['pause', 'learning', 'replicas'].includes(lesson)

/** Returns the version of a replaced exercise that an answer was given to. */
export function replacedVersion(
  lesson: string,
  answer: boolean | string,
  stored: number | undefined,
): number {
  // Release 1.2.0 stored no version, but was the first to offer a choice of yes or no.
  return stored ?? (lesson === 'pause' && isYesOrNo(String(answer)) ? 2 : 1)
}
