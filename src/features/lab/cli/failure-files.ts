/** `grade --failures`: saves each failed test as a run that the page opens. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CliError, reasonOf, unwrap } from '../../../cli/errors.ts'
import { checkOwnFile } from '../../../cli/own-file.ts'
import { expandPatterns, isFolder, isWithin } from '../../../cli/paths.ts'
import { rootBranch } from '../../../session/branches.ts'
import { type FailedTest, parseRunFile, serializeRunFile } from '../../../session/share/file.ts'
import { readFragment, type SharedRun } from '../../../session/share/link.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { LAB_TESTS } from '../grading/test-names.ts'
import type { Row } from './grade-report.ts'

/** Even with four bytes a character, a name stays within the 255 bytes that file systems allow. */
const MAX_NAME_LENGTH = 55

/** Every name that `saveFailures` may choose. Some file systems ignore case. */
const FAILURE_NAME = new RegExp(
  String.raw`^\d+-[\p{L}\p{M}\p{N}-]*\.(${['symptom', ...LAB_TESTS].join('|')})\.json$`,
  'iu',
)

/** The saved runs hold the students' scripts, so a later run would take them for a hand-in. */
export function checkFailureFolder(folder: string, args: readonly string[]): void {
  const graded = expandPatterns(args).find((path) => isFolder(path) && isWithin(folder, path))
  if (graded !== undefined)
    throw new CliError(
      `The runs saved in ${folder} would be graded as a student's work. Give --failures a folder outside ${graded}.`,
    )
}

/** Which names are needed is known only after grading, so this refuses any other file with such a name. */
export function prepareFailureFolder(folder: string): void {
  const names = writingTo(folder, () => {
    mkdirSync(folder, { recursive: true })
    return readdirSync(folder)
  })
  for (const name of names)
    if (FAILURE_NAME.test(name)) checkOwnFile(join(folder, name), '--failures', isSavedFailure)
}

/** A file's name begins with the number of its row, which makes it unique. */
export function saveFailures(rows: readonly Row[], folder: string, task?: string): void {
  for (const [index, { file, tests }] of rows.entries()) {
    const words = file.replace(/assignsubmission_[a-z]+|\.\w+$/g, '').match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
    const stem = [...words.join('-')].slice(-MAX_NAME_LENGTH).join('')
    for (const { name, link } of tests) {
      if (!link) continue
      const text = runFileOf(unwrap(readFragment(link, LOCAL_REGISTRY)), { name, task })
      writingTo(folder, () => writeFileSync(join(folder, `${index + 1}-${stem}.${name}.json`), text))
    }
  }
}

function runFileOf(shared: SharedRun, failedTest: FailedTest): string {
  return unwrap(
    serializeRunFile({ ...shared, branches: [rootBranch(0, shared.scenario)], branch: 0, failedTest }),
  )
}

/** A run that was edited, or saved from the page, differs from the file that its failure would give. */
function isSavedFailure(bytes: Buffer): boolean {
  const text = bytes.toString()
  const run = parseRunFile(text, LOCAL_REGISTRY)
  if (!run.ok) return false
  const { branches, branch, failedTest, ...shared } = run.value
  return failedTest !== undefined && runFileOf(shared, failedTest) === text
}

function writingTo<T>(folder: string, write: () => T): T {
  try {
    return write()
  } catch (error) {
    throw new CliError(`Cannot write to ${folder}: ${reasonOf(error)}.`)
  }
}
