/** Lets the page wait until a closed lesson has restored the student's run. */

import type { Session } from '../../session/session.ts'

/** The latest restore of each run, which may still be pending. */
export const pendingRestores = new WeakMap<Session, Promise<void>>()

/**
 * Resolves when the previous lesson has restored the student's run, or at once if there was none. Await it
 * before `saveStudentRun`, which would otherwise mistake that lesson's run for the student's.
 */
export async function waitForRestore(run: Session): Promise<void> {
  // A failed restore must not block the next lesson.
  await pendingRestores.get(run)?.catch(() => undefined)
}
