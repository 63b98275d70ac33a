/** A run as the text of a file, and back. Only those who save or open one fetch this. */
import type { Result } from '../../core/problem.ts'
import type { Run } from '../run.ts'
import { readFile, type Saved, writeFile } from './file.ts'

/** The run as a file's text, with all its branches; refused when it could not be opened again, and the page says so. */
export function saveFile(run: Run): Result<string> {
  return run.refuse(writeFile(run.saved()))
}

/**
 * Opens a file's text, which is a stranger's data until it was read; one that is none is refused, and the page says so.
 * With `instead` it takes the place of a run to which nothing was done.
 */
export async function openFile(run: Run, text: string, instead = false): Promise<Result<Saved>> {
  const read = run.refuse(readFile(text, run.registry))
  return read.ok ? run.openSaved(read.value, instead) : read
}
