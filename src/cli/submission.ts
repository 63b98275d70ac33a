/** Reads a student's file for the `grade` command: a script, or a scenario that holds one. */
import { decodeText } from '../formats/encoding.ts'
import { readScenarioFile } from '../formats/reader.ts'
import { TASK_PROTOCOL } from '../lessons/tasks.ts'
import { CUSTOM_PROTOCOL, MAX_KINDS, MAX_SCRIPT_LENGTH } from '../sim/core/custom-protocol.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { sentKinds } from '../sim/script/sent-kinds.ts'
import { compileErrorOf } from './compile-script.ts'
import type { Context } from './context.ts'
import { CliError, unwrap } from './errors.ts'
import { readBytes } from './input.ts'

/** @throws a `CliError` if the file cannot be tested. */
export async function loadSubmission(path: string, isTask: boolean, context: Context): Promise<Scenario> {
  const decoded = decodeText(unwrap(await readBytes(path, context, false)))
  if (!decoded.ok) throw new CliError('The file is not readable text. Save it as plain text in UTF-8.')
  const text = decoded.value
  if (text.trim() === '') throw new CliError('The file is empty.')
  const protocol = isTask ? TASK_PROTOCOL : CUSTOM_PROTOCOL
  const isScenario = /\.jsonc?$/i.test(path) || /^\s*\{\s*"/.test(text)
  const scenario = isScenario
    ? unwrap(readScenarioFile(text, LOCAL_REGISTRY)).scenario
    : scenarioWith(text.replace(/\r\n?/g, '\n'), protocol)
  if (!scenario.code) throw new CliError('The scenario has no script.')
  const compileError = compileErrorOf(scenario)
  if (compileError) throw new CliError(compileError)
  if (scenario.protocol !== protocol) {
    const hint = scenario.protocol === TASK_PROTOCOL ? ' If it solves a task, name that with --task.' : ''
    throw new CliError(`The scenario's protocol must be "${protocol}", not "${scenario.protocol}".${hint}`)
  }
  return scenario
}

function scenarioWith(text: string, protocol: string): Scenario {
  if (text.length > MAX_SCRIPT_LENGTH)
    throw new CliError(`The script is longer than the limit of ${MAX_SCRIPT_LENGTH} characters.`)
  const declares = protocol === CUSTOM_PROTOCOL ? { messages: sentKinds(text) } : undefined
  if (declares && declares.messages.length > MAX_KINDS)
    throw new CliError(`The script sends more than ${MAX_KINDS} kinds of message.`)
  return unwrap(readScenario({ protocol, code: { text, declares } }, LOCAL_REGISTRY))
}
