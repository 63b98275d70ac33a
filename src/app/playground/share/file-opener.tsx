/** Opens a file that holds a saved run or a lesson. */
import { useEffect } from 'react'
import type { Run } from '../../../session/session.ts'
import { MAXIMUM_CHARACTERS, parseJson } from '../../../session/share/link.ts'
import { openFile } from '../../../session/share/saving.ts'
import {
  CUSTOM_LESSON,
  customLessonFragment,
  readCustomLessonFragment,
} from '../../lessons/custom/custom-lesson.ts'
import { navigate, route } from '../../route.ts'

interface Props {
  readonly run: Run
  readonly file: File
}

/** Opens a file on mount. */
export function FileOpener({ run, file }: Props) {
  useEffect(() => {
    void file.text().then((text) => openAnyFile(run, text))
  }, [run, file])
  return null
}

/**
 * Opens a saved run or a lesson. A lesson is put in the URL as if it came from a link. Anything else shows an
 * error.
 */
export async function openAnyFile(run: Run, text: string): Promise<void> {
  // Only a saved run can be this long.
  const raw = text.length <= MAXIMUM_CHARACTERS ? parseJson(text) : null
  if (typeof raw !== 'object' || raw === null || !('questions' in raw)) {
    const opened = await openFile(run, text)
    if (opened.ok && route.get().page !== 'playground') navigate({})
    return
  }
  const fragment = customLessonFragment(raw)
  if (!run.reportError(readCustomLessonFragment(fragment, run.registry)).ok) return
  navigate({ lesson: CUSTOM_LESSON, fragment })
}
