import type { Run } from '../../src/session/session.ts'
import { type SavedRun, serializeRunFile } from '../../src/session/share/file.ts'

/** Returns the text of a saved file, which must be within the size limit. */
export function savedText(saved: Run | SavedRun): string {
  const text = 'store' in saved ? saved.fileText() : serializeRunFile(saved)
  if (!text.ok) throw new Error(text.error.code)
  return text.value
}
