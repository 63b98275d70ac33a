import type { Run } from '../../src/session/session.ts'
import { type SavedRun, serializeRunFile } from '../../src/session/share/file.ts'
import { saveFile } from '../../src/session/share/saving.ts'

/** The text of a file that is not too long to be written. */
export function savedText(saved: Run | SavedRun): string {
  const text = 'store' in saved ? saveFile(saved) : serializeRunFile(saved)
  if (!text.ok) throw new Error(text.problem.code)
  return text.value
}
