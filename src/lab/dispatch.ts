/** From the words of a command line to what is to be printed. */
import { bad, good, type Result } from '../core/problem.ts'
import { answerOf, complain, inWords, type ProgramOutput } from './answer.ts'
import { explain, readArgs } from './args.ts'
import { type Command, LostNodes, type OpenThreads } from './command.ts'
import { detect } from './detect.ts'
import { follow } from './follow.ts'
import { mistake } from './mistake.ts'
import { rumour } from './rumour.ts'
import { run } from './run.ts'
import { spread } from './spread.ts'
import { stale } from './stale.ts'
import { storm } from './storm/storm.ts'
import { SWEEP_USAGE } from './sweep/usage.ts'
import { theory } from './theory.ts'

/** Every experiment there is; one line adds one. */
const COMMANDS: readonly Command[] = [run, follow, spread, stale, theory, mistake, detect, rumour, storm]

/** The exit code of a command that found what should not be. */
const FAILED = 1
/** Obeys a command line; `readText` fetches what an operand names, and may throw. Left out, there are no threads. */
export async function dispatch(
  words: readonly string[],
  readText: (path: string) => string,
  openThreads?: OpenThreads,
): Promise<ProgramOutput> {
  const [name, ...rest] = words
  if (words.includes('--help') || name === 'help') return { output: usage(), complaint: '', code: 0 }
  const command = COMMANDS.find((candidate) => candidate.name === name)
  if (command === undefined) return complain(`no experiment is called "${name ?? ''}"; see --help`)
  const args = readArgs(rest, command.options, command.params !== undefined)
  if (!args.ok) return complain(inWords(args.problem))
  const { operands, options, params } = args.value
  const wanted = command.operand === null ? 0 : 1
  if (operands.length > wanted) return complain(`${operands[wanted]} is one word too many; see --help`)
  if (operands.length < wanted) return complain(`${command.operand} is missing; see --help`)
  const text = fetchText(operands[0], readText)
  if (!text.ok) return complain(inWords(text.problem))
  try {
    const result = await command.run(options, text.value, params, openThreads)
    const failed = result.ok && command.fails?.(result.value) === true
    return failed ? { ...answerOf(result), code: FAILED } : answerOf(result)
  } catch (error) {
    if (error instanceof LostNodes) return { ...complain(error.message), code: FAILED }
    throw error
  }
}

function fetchText(path: string | undefined, readText: (path: string) => string): Result<string> {
  if (path === undefined) return good('')
  try {
    return good(readText(path))
  } catch (error) {
    return bad('missing', { name: error instanceof Error ? error.message : String(error) })
  }
}

function usage(): string {
  const lines = COMMANDS.map(({ name, operand, summary, options, params = [] }) => [
    `  ${[name, operand, '[options]'].filter(Boolean).join(' ')}`,
    `      ${summary}`,
    ...options.map((option) => `      ${explain(option)}`),
    ...params.map((line) => `      ${line}`),
  ])
  return [
    'Experiments over many runs. Each prints one JSON object on standard output.',
    '',
    ...lines.flat(),
    ...SWEEP_USAGE,
  ].join('\n')
}
