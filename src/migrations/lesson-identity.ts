/**
 * Students' answers are stored under a digest of the lesson's link. A playlist's link is written anew by every release,
 * so whatever an edition adds to it must be left out of that digest, or it would orphan the answers.
 */

import { isRecord } from '../sim/core/scenario.ts'
import { withoutFormerTimeout } from './comparisons.ts'
import { FIXED_TIMEOUTS_EDITION, withoutFixedTimeouts } from './default-timeouts.ts'
import { withoutLegacyMark } from './legacy-scripts.ts'

/** The last rules edition that changes the digest. */
const LAST_EDITION_IN_NAME = 7

/** Returns the content of a lesson's link as that edition wrote it. */
export function lessonIdentity(lesson: Readonly<Record<string, unknown>>): object {
  const { rules, questions } = lesson
  if (typeof rules !== 'number' || rules <= LAST_EDITION_IN_NAME) return lesson
  const writesTimeouts = rules > FIXED_TIMEOUTS_EDITION && Array.isArray(questions)
  return {
    ...lesson,
    rules: LAST_EDITION_IN_NAME,
    ...(writesTimeouts && { questions: questions.map(stopIdentity) }),
  }
}

function stopIdentity(stop: unknown): unknown {
  if (!isRecord(stop) || !isRecord(stop.scenario)) return stop
  const { scenario, display } = stop
  return {
    ...stop,
    scenario: withoutLegacyMark(withoutFixedTimeouts(scenario)),
    ...(isRecord(display) &&
      isRecord(display.twin) && { display: { ...display, twin: withoutFormerTimeout(display.twin) } }),
  }
}
