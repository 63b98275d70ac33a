/** Reads a student's file for the `grade` command: a script, or a scenario or link that holds one. */
import { decodeText } from '../formats/encoding.ts'
import { readScenarioFile } from '../formats/reader.ts'
import { hasScriptName, looksLikeScript, withUnixLineEndings } from '../formats/script-file.ts'
import { TASK_PROTOCOL } from '../lessons/tasks.ts'
import { readFragment } from '../session/share/link.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import {
  CUSTOM_PROTOCOL,
  EMPTY_DECLARATION,
  MAX_SCRIPT_LENGTH,
} from '../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { parses } from '../sim/script/parse.ts'
import { compileErrorOf } from './compile-script.ts'
import type { Context } from './context.ts'
import { CliError, unwrap } from './errors.ts'
import { readBytes } from './input.ts'
import { isFolder } from './paths.ts'

/** A report may quote the code. */
const REPORT_NAME = /\.(md|tex|rtf|html?)$/i

/** @throws a `CliError` if the file cannot be tested. */
export async function loadSubmission(path: string, isTask: boolean, context: Context): Promise<Scenario> {
  const protocol = isTask ? TASK_PROTOCOL : CUSTOM_PROTOCOL
  const scenario = scenarioIn(await readText(path, context), path, protocol)
  if (!scenario.code) throw new CliError('The scenario has no script.')
  const compileError = compileErrorOf(scenario)
  if (compileError) throw new CliError(compileError)
  if (scenario.protocol !== protocol) {
    const hint = scenario.protocol === TASK_PROTOCOL ? ' If it solves a task, name that with --task.' : ''
    throw new CliError(`The scenario's protocol must be "${protocol}", not "${scenario.protocol}".${hint}`)
  }
  return scenario
}

/** Whether a file is meant as a script, unlike a report that was handed in with it. */
export async function isSubmission(path: string, context: Context): Promise<boolean> {
  if (hasScriptName(path)) return true
  const text = await readText(path, context).catch(() => '')
  if (holdsLink(text, path)) return true
  if (REPORT_NAME.test(path)) return false
  return looksLikeScript(text) || /"code"\s*:\s*\{/.test(text)
}

async function readText(path: string, context: Context): Promise<string> {
  if (isFolder(path)) throw new CliError('The folder has no files.')
  if (/\.(zip|rar|7z|tar|t?gz)$/i.test(path)) throw new CliError('This is an archive. Unpack it first.')
  const decoded = decodeText(unwrap(await readBytes(path, context, false)))
  if (!decoded.ok) throw new CliError('The file is not readable text. Save it as plain text in UTF-8.')
  if (decoded.value.trim() === '') throw new CliError('The file is empty.')
  return decoded.value
}

/** A script may have a link in a comment. */
function holdsLink(text: string, path: string): boolean {
  if (!/(#|%(25)*23)run(=|%|&#)/i.test(text)) return false
  if (text.includes('memberList') && parses(text)) return false
  return REPORT_NAME.test(path) || !looksLikeScript(text)
}

function scenarioIn(text: string, path: string, protocol: string): Scenario {
  if (/\.jsonc?$/i.test(path) || /^\s*\{\s*"/.test(text))
    return unwrap(readScenarioFile(text, LOCAL_REGISTRY)).scenario
  if (holdsLink(text, path)) return unwrap(readFragment(text, LOCAL_REGISTRY)).scenario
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
