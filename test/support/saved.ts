import type { Run } from '../../src/run/run.ts'
import { type Saved, writeFile } from '../../src/run/share/file.ts'
import { saveFile } from '../../src/run/share/saving.ts'

/** The text of a file that is not too long to be written. */
export function savedText(saved: Run | Saved): string {
  const text = 'store' in saved ? saveFile(saved) : writeFile(saved)
  if (!text.ok) throw new Error(text.problem.code)
  return text.value
}
