/** Picks the files to grade from a class's submissions, as Moodle or Canvas unpacks them. */
import { join, relative, sep } from 'node:path'
import type { Context } from './context.ts'
import { expandPaths, type InputPath } from './paths.ts'
import { isSubmission } from './submission.ts'

/** `Ada Lovelace_123_assignsubmission_file_` is a folder, or the start of a file's name. */
const MOODLE = /^.*_\d+_assignsubmission_/
/** `lovelaceada_123_456_gossip.js`, with `LATE` after the name if it was. */
const CANVAS = /^(.*[\\/])?[^\\/_]+_(late_)?\d+_(?=[^\\/]*$)/i

/** Skips a folder's other files with a note. But a student who handed in nothing else gets a row, and is not overlooked. */
export async function findSubmissions(args: readonly string[], context: Context): Promise<string[]> {
  const files = expandPaths(args)
  const scripts = new Set<InputPath>()
  for (const file of files)
    if (file.folder === undefined || (await isSubmission(file.path, context))) scripts.add(file)
  const studentsWithRow = new Set([...scripts].flatMap((file) => [studentOf(file), file.folder]))
  const paths: string[] = []
  for (const file of files) {
    if (scripts.has(file) || !studentsWithRow.has(studentOf(file))) paths.push(file.path)
    else context.stderr(`Skipped ${file.path}: it is not a script.\n`)
    studentsWithRow.add(studentOf(file))
  }
  return paths
}

/** Returns what the paths of one student's files begin with. */
function studentOf({ path, folder }: InputPath): string {
  const moodle = MOODLE.exec(path)?.[0]
  if (moodle || folder === undefined) return moodle ?? path
  const [first = '', ...rest] = relative(folder, path).split(sep)
  return CANVAS.exec(path)?.[0] ?? (rest.length > 0 ? join(folder, first) : folder)
}
