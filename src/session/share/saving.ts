/** Saves a session to a file and opens one. */
import type { Result } from '../../sim/core/result.ts'
import type { Run, RunHandle } from '../session.ts'
import { type FailedTest, parseRunFile, type SavedRun, serializeRunFile } from './file.ts'

/** Returns the run with all its branches as a file's text. Shows an error if it is too long to open again. */
export function saveFile(run: RunHandle, failedTest?: FailedTest): Result<string> {
  return run.reportError(serializeRunFile({ ...run.saved(), failedTest }))
}

/**
 * Validates and opens a file, or shows an error. With `instead`, it replaces a run that has no undo history.
 */
export async function openFile(run: Run, text: string, instead = false): Promise<Result<SavedRun>> {
  const read = run.reportError(parseRunFile(text, run.loadRegistry))
  return read.ok ? run.openSaved(read.value, instead) : read
}
