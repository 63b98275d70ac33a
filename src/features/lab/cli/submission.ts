/** Reads a student's file for the `grade` command: a script, or a scenario or link that holds one. */

import { compileErrorOf } from '../../../cli/compile-script.ts'
import { CliError, unwrap } from '../../../cli/errors.ts'
import { describeError } from '../../../formats/describe-error.ts'
import { decodeLossily } from '../../../formats/encoding.ts'
import { readScenarioFile } from '../../../formats/reader.ts'
import { readFragment } from '../../../session/share/link.ts'
import type { InputError, Result } from '../../../sim/core/result.ts'
import { readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import {
  CUSTOM_PROTOCOL,
  EMPTY_DECLARATION,
  MAX_SCRIPT_LENGTH,
} from '../../../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { parses } from '../../../sim/script/parse.ts'
import { TASK_PROTOCOL } from '../../course/tasks.ts'
import { decodeScript } from '../script-encoding.ts'
import { hasScriptName, looksLikeScript, withUnixLineEndings } from '../script-file.ts'
import { BLACKBOARD_RECEIPT } from './class/platforms.ts'

/** A report may quote the code. */
const REPORT_NAME = /\.(md|tex|rtf|html?)$/i
/** The start of a web page, a PDF file, rich text or an address, whatever the file is called. */
const OTHER_FORMAT = /^\s*(<|%PDF|\{\\rtf|https?:|git@)/

/** What kept us from seeing whether a file has a script, or whose it is. */
export const OBSTACLES = [
  'unreadable file',
  'placeholder',
  'hidden file',
  'unopened archive',
  'unclear online text',
  'no readable script',
  'unclear author',
] as const
export type Obstacle = (typeof OBSTACLES)[number]

/** The file may hold work in a form that the tests cannot read, so it is no evidence for a 0. */
export class UnreadWork extends CliError {}

/** Any attempt at a protocol has one of these names, unlike a helper file. */
export const PROTOCOL_NAMES = /memberList|onRound|onMessage/

/** A file's text, or why it has none. */
export type Submission = {
  readonly path: string
  readonly obstacle?: Obstacle
  /** Whether the text is a script that was taken from a platform's online text. */
  readonly isPasted?: boolean
  /** Whether it is known to hold nothing: a blank script, or a folder without files. */
  readonly isEmpty?: boolean
} & (
  | { readonly text: string; readonly problem?: undefined }
  | { readonly text?: undefined; readonly problem: string }
)

const ZIP_SIGNATURE = Buffer.from('PK\x03\x04', 'latin1')
/** Many formats, such as `.docx` and `.jar`, are zip files inside. An extension has at least two letters, unlike `.1` or `.v2`. */
const FORMAT_EXTENSION = /\.\d*[a-z]\d*[a-z][a-z\d]*$/i
const OTHER_ARCHIVE = 'This kind of archive cannot be read. Unpack it first.'
const LFS_POINTER = 'version https://git-lfs.github.com/spec/'

export function submissionOf(path: string, bytes: Result<Uint8Array>): Submission {
  if (isOtherArchive(path)) return { path, problem: OTHER_ARCHIVE, obstacle: 'unopened archive' }
  if (!bytes.ok) return { path, problem: describeError(bytes.error) }
  const mayBeArchive = path !== '-' && !FORMAT_EXTENSION.test(path)
  if (mayBeArchive && ZIP_SIGNATURE.equals(bytes.value.subarray(0, ZIP_SIGNATURE.length)))
    return {
      path,
      problem: 'This is a zip file. Add .zip to its name.',
      obstacle: 'unopened archive',
    }
  const text = decodeLossily(bytes.value)
  if (isGivenAsScript(path) && text.startsWith(LFS_POINTER))
    return {
      path,
      problem: "This is only Git LFS's placeholder for the script. Run git lfs pull in the clone.",
      obstacle: 'placeholder',
    }
  if (text.includes('\0')) {
    const problem = 'The file is not readable text. Save it as plain text in UTF-8.'
    // A picture or a PDF is not meant to be text.
    return { path, problem, obstacle: hasScriptName(path) ? 'unreadable file' : undefined }
  }
  // Invalid bytes matter only in code: a link is ASCII, and a report is not graded.
  if ((isGivenAsScript(path) || holdsScript({ path, text })) && !holdsLink(text, path)) {
    const script = decodeScript(bytes.value)
    if (!script.ok)
      return {
        path,
        problem: `The script cannot be read at ${describeError(script.error)}`,
        obstacle: 'unreadable file',
      }
  }
  if (text.trim() !== '') return { path, text }
  return { path, problem: 'The file is empty.', isEmpty: isGivenAsScript(path) }
}

function isGivenAsScript(path: string): boolean {
  return path === '-' || hasScriptName(path)
}

/** Whether it is an archive, but not a zip file. */
export function isOtherArchive(name: string): boolean {
  return /\.(rar|7z|tar|t?gz|t?bz2|t?xz|zst|zipx)$/i.test(name)
}

/** @throws a `CliError` if the file cannot be tested, which is an `UnreadWork` unless the script is at fault. */
export function loadSubmission({ path, text, problem, isEmpty }: Submission, isTask: boolean): Scenario {
  if (text === undefined) throw isEmpty ? new CliError(problem) : new UnreadWork(problem)
  const protocol = isTask ? TASK_PROTOCOL : CUSTOM_PROTOCOL
  const scenario = scenarioIn(text, path, protocol)
  if (!scenario.code) throw new CliError('The scenario has no script.')
  if (scenario.protocol !== protocol) {
    const hint = scenario.protocol === TASK_PROTOCOL ? ' If it solves a task, name that with --task.' : ''
    throw new UnreadWork(`The scenario's protocol must be "${protocol}", not "${scenario.protocol}".${hint}`)
  }
  return scenario
}

/** Whether a file has a script, a scenario with one, or a link to one, whatever its name says. */
export function holdsScript({ path, text = '', isPasted }: Submission): boolean {
  if (isPasted || holdsLink(text, path)) return true
  if (REPORT_NAME.test(path) || BLACKBOARD_RECEIPT.test(path)) return false
  return looksLikeScript(text) || /"code"\s*:\s*\{/.test(text)
}

/** A script may have a link in a comment. */
function holdsLink(text: string, path: string): boolean {
  if (!/(#|%(25)*23)runz?(=|%|&#)/i.test(text)) return false
  if (text.includes('memberList') && parses(text)) return false
  return REPORT_NAME.test(path) || !looksLikeScript(text)
}

function scenarioIn(text: string, path: string, protocol: string): Scenario {
  if (/\.jsonc?$/i.test(path) || /^\s*\{\s*"/.test(text))
    return scenarioOf(readScenarioFile(text, LOCAL_REGISTRY))
  if (holdsLink(text, path)) return scenarioOf(readFragment(text, LOCAL_REGISTRY))
  const isScript = isGivenAsScript(path)
  if (OTHER_FORMAT.test(text) || !(isScript || PROTOCOL_NAMES.test(text)))
    throw new UnreadWork('The file is not a script, and has no link to a run.')
  try {
    return compiled(scenarioWith(withUnixLineEndings(text), protocol))
  } catch (error) {
    // Under another name, a faulty script cannot be told from a letter, or from another language.
    throw isScript ? error : new UnreadWork((error as Error).message)
  }
}

function compiled(scenario: Scenario): Scenario {
  const compileError = compileErrorOf(scenario)
  if (compileError) throw new CliError(compileError)
  return scenario
}

function scenarioOf(read: Result<{ scenario: Scenario; warnings?: readonly InputError[] }>): Scenario {
  if (!read.ok) throw new UnreadWork(describeError(read.error))
  const { scenario, warnings = [] } = read.value
  // An edited run may hold two scripts, and nothing says which one the student meant.
  const twoScripts = warnings.find(({ code }) => code === 'other-branch')
  if (twoScripts) throw new UnreadWork(describeError(twoScripts))
  return compiled(scenario)
}

function scenarioWith(text: string, protocol: string): Scenario {
  if (text.length > MAX_SCRIPT_LENGTH)
    throw new CliError(`The script is longer than the limit of ${MAX_SCRIPT_LENGTH} characters.`)
  const declares = protocol === CUSTOM_PROTOCOL ? EMPTY_DECLARATION : undefined
  return unwrap(readScenario({ protocol, code: { text, declares } }, LOCAL_REGISTRY))
}
