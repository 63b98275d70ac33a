/** Finds the scripts among the files that one student handed in, including those in the student's own zip files. */

import { CliError } from '../../../../cli/errors.ts'
import { MAX_FILE_BYTES, TOO_LONG } from '../../../../formats/reader.ts'
import { ok } from '../../../../sim/core/result.ts'
import { hasScriptName } from '../../script-file.ts'
import { holdsScript, type Submission, submissionOf } from '../submission.ts'
import {
  describeSize,
  type FileNode,
  filesIn,
  isZip,
  MEGABYTE,
  openZip,
  ReadError,
  type TreeNode,
} from './file-tree.ts'
import { someInTurn } from './in-turn.ts'
import { QUOTED_CODE, withPastedScript } from './online-text.ts'
import { BLACKBOARD_RECEIPT } from './platforms.ts'

export const MAX_STUDENT_ZIP_BYTES = 100 * MEGABYTE
/** These three hold for all of a student's zip files together, so that nobody can hold up the class. */
const MAX_UNPACKED_BYTES = 200 * MEGABYTE
const MAX_UNPACKED_FILES = 10_000
const MAX_UNPACKED_SCRIPTS = 50

/** A project's own tooling, such as `eslint.config.js`. */
const CONFIG_SCRIPT = /\.config\.[cm]?js$/i
/** Usually a test of the script, but some students give the script itself such a name. */
const TEST_SCRIPT = /\.(test|spec)\.[cm]?js$/i
/** What a repository has before the student begins. */
const PROJECT_FILE = /^((readme|licen[cs]e)(\.(md|txt))?|package\.json)$/i
const MAX_LISTED_NAMES = 3

/** Is told about each file that gets no row. */
export type OnSkip = (path: string, reason: string) => void

export const NOT_A_SCRIPT = 'it is not a script.'

export type FoundSubmission = Submission & {
  /** Whether it is in a zip file or in online text, beside a script that is not. It may well be a backup. */
  readonly isSpare?: boolean
  /** Whether the row stands for a missing script. */
  readonly isMissing?: boolean
}

interface Findings {
  readonly scripts: Submission[]
  /** The archives and other files that could not be read. */
  readonly problems: Submission[]
  readonly others: FileNode[]
  /** The paths of those others that may hold the student's work. */
  readonly documents: string[]
  /** Whatever has an obstacle, whether or not it gets a row. */
  readonly unread: Submission[]
}

/** How much has been taken from the student's zip files. */
interface Usage {
  bytes: number
  files: number
  scripts: number
}

/** Returns a student's scripts. If there is none, returns one submission with the cause, so that nobody is overlooked. */
export async function submissionsIn(
  nodes: readonly TreeNode[],
  onSkip: OnSkip = () => {},
): Promise<{ readonly rows: FoundSubmission[]; readonly unread: Submission[]; readonly otherWork?: string }> {
  const found = noFindings()
  const files = nodes.flatMap(filesIn)
  for (const file of files) if (!isZip(file)) await addFile(file, found)
  const unzipped = found.scripts.filter((script) => isNotTest(script) && !script.isPasted)
  const usage = { bytes: 0, files: 0, scripts: 0 }
  for (const zip of files.filter(isZip)) await addZip(zip, found, usage)

  const { problems, others, unread } = found
  const scripts = found.scripts.some(isNotTest) ? found.scripts.filter(isNotTest) : found.scripts
  const tests = found.scripts.filter((script) => !scripts.includes(script))
  const rows = scripts.length > 0 ? scripts : [problems.shift() ?? noScript(nodes, others.splice(0))]
  for (const { path, problem = '' } of problems) onSkip(path, problem)
  for (const { path } of others) if (!BLACKBOARD_RECEIPT.test(path)) onSkip(path, NOT_A_SCRIPT)
  for (const test of tests) onSkip(test.path, 'it is named like a test.')
  const isSpare = (row: Submission): boolean =>
    row.isPasted ? rows.length > 1 : unzipped.length > 0 && !unzipped.includes(row)
  return {
    rows: rows.map((row) => ({ ...row, isSpare: isSpare(row) })),
    unread,
    otherWork: scripts.length > 0 ? (tests[0]?.path ?? found.documents[0]) : undefined,
  }
}

export async function cannotBeOpened(node: TreeNode): Promise<boolean> {
  return (await submissionsIn([node])).unread.length > 0
}

/** Whether a file is meant as a script, unlike a report that was handed in with it. */
export async function isScript(file: FileNode): Promise<boolean> {
  return isScriptByName(file) ?? holdsScript(await readSubmission(file))
}

/** Returns null if only the contents can tell. */
function isScriptByName(file: FileNode): boolean | null {
  if (CONFIG_SCRIPT.test(file.name)) return false
  return hasScriptName(file.name) && isNotTest(file) ? true : null
}

/** Gives the benefit of the doubt to zip files inside it, and to more data than a student's zip files may hold. */
export async function mayHoldScript(node: TreeNode): Promise<boolean> {
  const files = filesIn(node)
  return (
    (files.length > 1 && totalSize(files) > MAX_UNPACKED_BYTES) ||
    files.some(isZip) ||
    someInTurn(files, isScript)
  )
}

function isNotTest({ path }: { readonly path: string }): boolean {
  return !TEST_SCRIPT.test(path)
}

function totalSize(files: readonly FileNode[]): number {
  return files.reduce((sum, { size }) => sum + size, 0)
}

function noFindings(): Findings {
  return { scripts: [], problems: [], others: [], documents: [], unread: [] }
}

async function readSubmission({ path, size, read }: FileNode): Promise<Submission> {
  try {
    return withPastedScript(submissionOf(path, size > MAX_FILE_BYTES ? TOO_LONG : ok(await read())))
  } catch (error) {
    return unreadFile(path, error)
  }
}

export function unreadFile(path: string, error: unknown): Submission {
  const obstacle = error instanceof ReadError ? error.obstacle : 'unopened archive'
  return { path, problem: (error as Error).message, obstacle }
}

/** Returns whether the file is a script. */
async function addFile(file: FileNode, found: Findings): Promise<boolean> {
  const submission = await readSubmission(file)
  const isFound = isScriptByName(file) ?? holdsScript(submission)
  if (submission.obstacle) found.unread.push(submission)
  if (isFound) found.scripts.push(submission)
  else if (submission.obstacle) found.problems.push(submission)
  else found.others.push(file)
  if (!isFound && mayHoldWork(file, submission)) found.documents.push(file.path)
  return isFound
}

/** Any file may, unless a tool or a platform wrote it, and the student added neither code nor a link. */
function mayHoldWork({ name }: FileNode, { text = '' }: Submission): boolean {
  const isGiven = [PROJECT_FILE, CONFIG_SCRIPT, BLACKBOARD_RECEIPT].some((pattern) => pattern.test(name))
  return !isGiven || QUOTED_CODE.test(text) || /https?:\/\//.test(text)
}

/** A zip file that is past a limit counts for nothing, so that the result does not depend on the order of its files. */
async function addZip(zip: FileNode, found: Findings, usage: Usage): Promise<void> {
  const inside = noFindings()
  try {
    await unpack(zip, inside, usage)
  } catch (error) {
    const submission = unreadFile(zip.path, error)
    found.problems.push(submission)
    found.unread.push(submission)
    return
  }
  // The zip file may have been unpacked beside itself.
  const isNew = ({ text }: Submission): boolean =>
    text === undefined || found.scripts.every((script) => script.text !== text)
  found.scripts.push(...inside.scripts.filter(isNew))
  found.problems.push(...inside.problems)
  found.others.push(...inside.others)
  found.documents.push(...inside.documents)
  found.unread.push(...inside.unread)
}

async function unpack(zip: FileNode, found: Findings, usage: Usage): Promise<void> {
  checkUsage(usage)
  const files = filesIn(await openZip(zip, MAX_STUDENT_ZIP_BYTES))
  usage.files += files.length
  usage.bytes += totalSize(files)
  checkUsage(usage)
  for (const file of files) {
    if (isZip(file)) await addZip(file, found, usage)
    else if (await addFile(file, found)) usage.scripts++
    checkUsage(usage)
  }
}

function checkUsage({ bytes, files, scripts }: Usage): void {
  if (bytes > MAX_UNPACKED_BYTES)
    throw new CliError(`The zip file unpacks to more than the limit of ${describeSize(MAX_UNPACKED_BYTES)}.`)
  if (files > MAX_UNPACKED_FILES)
    throw new CliError(
      `The zip file has more than the limit of ${MAX_UNPACKED_FILES.toLocaleString('en')} files.`,
    )
  if (scripts > MAX_UNPACKED_SCRIPTS)
    throw new CliError(`The zip file has more than the limit of ${MAX_UNPACKED_SCRIPTS} scripts.`)
}

function noScript(nodes: readonly TreeNode[], files: readonly FileNode[]): FoundSubmission {
  const [first] = files
  if (!first)
    return {
      path: nodes[0]?.path ?? '',
      problem: 'No script was handed in: there are no files.',
      isEmpty: true,
      isMissing: true,
    }
  const names = files.slice(0, MAX_LISTED_NAMES).map(({ name }) => name)
  const more = files.length > names.length ? ` and ${files.length - names.length} more` : ''
  return {
    path: first.path,
    problem: `No script was handed in, only ${names.join(', ')}${more}.`,
    isMissing: true,
  }
}
