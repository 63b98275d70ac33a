import { flushSync } from 'react-dom'
import type { Run } from '../../run/run.ts'
import { MAXIMUM_CHARACTERS, parseJson } from '../../run/share/link.ts'
import { openFile } from '../../run/share/saving.ts'
import { OWN, ownFragment, readOwnFragment } from '../lessons/own/own-link.ts'
import { writePlace } from '../lessons/place.ts'

/**
 * Opens what a file holds: a run that was saved, or a lesson, which is then in the address as if a link had brought it. What
 * is neither is refused, and the page says so.
 */
export async function openAnyFile(
  run: Run,
  text: string,
  learn: (lesson: string | null) => void,
): Promise<void> {
  // No lesson is as long as a run may be.
  const raw = text.length <= MAXIMUM_CHARACTERS ? parseJson(text) : null
  if (typeof raw !== 'object' || raw === null || !('questions' in raw)) {
    await openFile(run, text)
    return
  }
  const fragment = ownFragment(raw)
  if (!run.refuse(readOwnFragment(fragment, run.registry)).ok) return
  // One that is open ends first.
  flushSync(() => learn(null))
  history.replaceState(null, '', fragment)
  // From now on the address belongs to the lesson, which may still have to be fetched.
  writePlace(OWN)
  learn(OWN)
}
