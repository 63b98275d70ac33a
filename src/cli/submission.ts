/** Reads a student's file for the `grade` command: a script, or a scenario or link that holds one. */
import { describeError } from '../formats/describe-error.ts'
import { decodeText } from '../formats/encoding.ts'
import { readScenarioFile } from '../formats/reader.ts'
import { hasScriptName, looksLikeScript, withUnixLineEndings } from '../formats/script-file.ts'
import { TASK_PROTOCOL } from '../lessons/tasks.ts'
import { inflate } from '../session/share/deflate.ts'
import { readFragment } from '../session/share/link.ts'
import type { Result } from '../sim/core/result.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import {
  CUSTOM_PROTOCOL,
  EMPTY_DECLARATION,
  MAX_SCRIPT_LENGTH,
} from '../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { parses } from '../sim/script/parse.ts'
import { BLACKBOARD_RECEIPT } from './class/platforms.ts'
import { compileErrorOf } from './compile-script.ts'
import { CliError, unwrap } from './errors.ts'

/** A report may quote the code. */
const REPORT_NAME = /\.(md|tex|rtf|html?)$/i

/** What kept us from seeing whether a file has a script. */
export const OBSTACLES = ['unreadable file', 'unopened archive', 'unclear online text'] as const
export type Obstacle = (typeof OBSTACLES)[number]

/** A file's text, or why it has none. */
export type Submission = {
  readonly path: string
  readonly obstacle?: Obstacle
  /** Whether the text is a script that was taken from a platform's online text. */
  readonly isPasted?: boolean
} & (
  | { readonly text: string; readonly problem?: undefined }
  | { readonly text?: undefined; readonly problem: string }
)

const ZIP_SIGNATURE = Buffer.from('PK\x03\x04', 'latin1')
/** Many formats, such as `.docx` and `.jar`, are zip files inside. An extension has at least two letters, unlike `.1` or `.v2`. */
const FORMAT_EXTENSION = /\.\d*[a-z]\d*[a-z][a-z\d]*$/i
const OTHER_ARCHIVE = 'This kind of archive cannot be read. Unpack it first.'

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
  const decoded = decodeText(bytes.value)
  if (!decoded.ok) {
    const problem = 'The file is not readable text. Save it as plain text in UTF-8.'
    // A picture or a PDF is not meant to be text.
    return { path, problem, obstacle: hasScriptName(path) ? 'unreadable file' : undefined }
  }
  return decoded.value.trim() === '' ? { path, problem: 'The file is empty.' } : { path, text: decoded.value }
}

/** Whether it is an archive, but not a zip file. */
export function isOtherArchive(name: string): boolean {
  return /\.(rar|7z|tar|t?gz|t?bz2|t?xz|zst|zipx)$/i.test(name)
}

/** @throws a `CliError` if the file cannot be tested. */
export function loadSubmission({ path, text, problem }: Submission, isTask: boolean): Scenario {
  if (text === undefined) throw new CliError(problem)
  const protocol = isTask ? TASK_PROTOCOL : CUSTOM_PROTOCOL
  const scenario = scenarioIn(text, path, protocol)
  if (!scenario.code) throw new CliError('The scenario has no script.')
  const compileError = compileErrorOf(scenario)
  if (compileError) throw new CliError(compileError)
  if (scenario.protocol !== protocol) {
    const hint = scenario.protocol === TASK_PROTOCOL ? ' If it solves a task, name that with --task.' : ''
    throw new CliError(`The scenario's protocol must be "${protocol}", not "${scenario.protocol}".${hint}`)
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
    return unwrap(readScenarioFile(text, LOCAL_REGISTRY)).scenario
  if (holdsLink(text, path)) return unwrap(readFragment(text, LOCAL_REGISTRY, inflate)).scenario
  if (/^\s*(<|%PDF|https?:)/.test(text))
    throw new CliError('The file is not a script, and has no link to a run.')
  return scenarioWith(withUnixLineEndings(text), protocol)
}

function scenarioWith(text: string, protocol: string): Scenario {
  if (text.length > MAX_SCRIPT_LENGTH)
    throw new CliError(`The script is longer than the limit of ${MAX_SCRIPT_LENGTH} characters.`)
  const declares = protocol === CUSTOM_PROTOCOL ? EMPTY_DECLARATION : undefined
  return unwrap(readScenario({ protocol, code: { text, declares } }, LOCAL_REGISTRY))
}
