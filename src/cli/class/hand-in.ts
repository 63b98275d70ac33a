/** Finds the scripts among the files that one student handed in, including those in the student's own zip files. */
import { MAX_FILE_BYTES, TOO_LONG } from '../../formats/reader.ts'
import { hasScriptName } from '../../formats/script-file.ts'
import { ok } from '../../sim/core/result.ts'
import { CliError } from '../errors.ts'
import { holdsScript, isOtherArchive, OTHER_ARCHIVE, type Submission, submissionOf } from '../submission.ts'
import {
  describeSize,
  type FileNode,
  isFolderNode,
  isZip,
  MEGABYTE,
  openZip,
  type TreeNode,
  visibleChildren,
} from './file-tree.ts'

export const MAX_STUDENT_ZIP_BYTES = 100 * MEGABYTE
/** These three hold for all of a student's zip files together, so that nobody can hold up the class. */
const MAX_UNPACKED_BYTES = 200 * MEGABYTE
const MAX_UNPACKED_FILES = 10_000
const MAX_UNPACKED_SCRIPTS = 50

/** A project's own tooling, such as `eslint.config.js` or `gossip.test.js`. */
const TOOL_SCRIPT = /\.(config|test|spec)\.[cm]?js$/i
const MAX_LISTED_NAMES = 3

/** Is told about each file that gets no row. */
export type OnSkip = (path: string, reason: string) => void

export const NOT_A_SCRIPT = 'it is not a script.'

interface Findings {
  readonly scripts: Submission[]
  /** The archives that could not be read. */
  readonly problems: { readonly path: string; readonly problem: string }[]
  readonly others: FileNode[]
}

/** How much has been taken from the student's zip files. */
interface Usage {
  bytes: number
  files: number
  scripts: number
}

/** Returns a student's scripts. If there is none, returns one submission with the cause, so that nobody is overlooked. */
export function submissionsIn(nodes: readonly TreeNode[], onSkip: OnSkip): Submission[] {
  const found = noFindings()
  const zips: FileNode[] = []
  for (const file of nodes.flatMap(filesIn)) {
    if (isZip(file)) zips.push(file)
    else addFile(file, found)
  }
  const usage = { bytes: 0, files: 0, scripts: 0 }
  for (const zip of zips) addZip(zip, found, usage)

  const { scripts, problems, others } = found
  const rows = scripts.length > 0 ? scripts : [problems.shift() ?? noScript(nodes, others.splice(0))]
  for (const { path, problem } of problems) onSkip(path, problem)
  for (const { path } of others) onSkip(path, NOT_A_SCRIPT)
  return rows
}

/** Whether a file is meant as a script, unlike a report that was handed in with it. */
export function isScript(file: FileNode): boolean {
  return hasScriptName(file.name) ? !TOOL_SCRIPT.test(file.name) : holdsScript(readSubmission(file))
}

export function filesIn(node: TreeNode): FileNode[] {
  return isFolderNode(node) ? visibleChildren(node).flatMap(filesIn) : [node]
}

function noFindings(): Findings {
  return { scripts: [], problems: [], others: [] }
}

function readSubmission({ path, size, read }: FileNode): Submission {
  try {
    return submissionOf(path, size > MAX_FILE_BYTES ? TOO_LONG : ok(read()))
  } catch (error) {
    return { path, problem: (error as Error).message }
  }
}

/** Returns whether the file is a script. */
function addFile(file: FileNode, found: Findings): boolean {
  const isFound = isScript(file)
  if (isFound) found.scripts.push(readSubmission(file))
  else if (isOtherArchive(file.name)) found.problems.push({ path: file.path, problem: OTHER_ARCHIVE })
  else found.others.push(file)
  return isFound
}

/** A zip file that is past a limit counts for nothing, so that the result does not depend on the order of its files. */
function addZip(zip: FileNode, found: Findings, usage: Usage): void {
  const inside = noFindings()
  try {
    unpack(zip, inside, usage)
  } catch (error) {
    found.problems.push({ path: zip.path, problem: (error as Error).message })
    return
  }
  // The zip file may have been unpacked beside itself.
  const isNew = ({ text }: Submission): boolean =>
    text === undefined || found.scripts.every((script) => script.text !== text)
  found.scripts.push(...inside.scripts.filter(isNew))
  found.problems.push(...inside.problems)
  found.others.push(...inside.others)
}

function unpack(zip: FileNode, found: Findings, usage: Usage): void {
  checkUsage(usage)
  const files = filesIn(openZip(zip, MAX_STUDENT_ZIP_BYTES))
  usage.files += files.length
  usage.bytes += files.reduce((sum, { size }) => sum + size, 0)
  checkUsage(usage)
  for (const file of files) {
    if (isZip(file)) addZip(file, found, usage)
    else if (addFile(file, found)) usage.scripts++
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

function noScript(nodes: readonly TreeNode[], files: readonly FileNode[]): Submission {
  const [first] = files
  if (!first) return { path: nodes[0]?.path ?? '', problem: 'No script was handed in: there are no files.' }
  const names = files.slice(0, MAX_LISTED_NAMES).map(({ name }) => name)
  const more = files.length > names.length ? ` and ${files.length - names.length} more` : ''
  return { path: first.path, problem: `No script was handed in, only ${names.join(', ')}${more}.` }
}
