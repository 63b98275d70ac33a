/** Opens a file that holds a saved run or a lesson. */
import { useEffect } from 'react'
import { flushSync } from 'react-dom'
import type { Run } from '../../../session/session.ts'
import { MAXIMUM_CHARACTERS, parseJson } from '../../../session/share/link.ts'
import { openFile } from '../../../session/share/saving.ts'
import {
  CUSTOM_LESSON,
  customLessonFragment,
  readCustomLessonFragment,
} from '../../lessons/custom/custom-lesson.ts'
import { writeLessonPosition } from '../../lessons/lesson-url.ts'

interface Props {
  readonly run: Run
  readonly file: File
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
}

/** Opens a file on mount. */
export function FileOpener({ run, file, learn }: Props) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a file is opened once.
  useEffect(() => {
    void file.text().then((text) => openAnyFile(run, text, learn))
  }, [run, file])
  return null
}

/**
 * Opens a saved run or a lesson. A lesson is put in the URL as if it came from a link. Anything else shows an
 * error.
 */
export async function openAnyFile(
  run: Run,
  text: string,
  learn: (lesson: string | null) => void,
): Promise<void> {
  // Only a saved run can be this long.
  const raw = text.length <= MAXIMUM_CHARACTERS ? parseJson(text) : null
  if (typeof raw !== 'object' || raw === null || !('questions' in raw)) {
    await openFile(run, text)
    return
  }
  const fragment = customLessonFragment(raw)
  if (!run.reportError(readCustomLessonFragment(fragment, run.registry)).ok) return
  // Close any open lesson first.
  flushSync(() => learn(null))
  history.replaceState(null, '', fragment)
  // The URL now belongs to the lesson, which may still be loading.
  writeLessonPosition(CUSTOM_LESSON)
  learn(CUSTOM_LESSON)
}
