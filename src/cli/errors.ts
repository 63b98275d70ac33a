/** The command's exit codes and expected errors. */
import { getSystemErrorMap } from 'node:util'
import { describeError } from '../formats/describe-error.ts'
import type { Result } from '../sim/core/result.ts'

/** The command was valid, but it failed or found a violation. */
export const EXIT_FAILURE = 1
/** The command line or an input file is wrong. */
export const EXIT_USAGE = 2
export const EXIT_INTERRUPTED = 130

/** An expected error, printed as one sentence without a stack trace. */
export class CliError extends Error {
  readonly exitCode: number

  constructor(message: string, exitCode = EXIT_USAGE) {
    super(message)
    this.exitCode = exitCode
  }
}

/** Ends a command that has already said what failed, with `EXIT_FAILURE` and no further message. */
export class ReportedFailure extends Error {}

/** Returns the value, or throws the problem as a sentence. `source` names the file that it came from. */
export function unwrap<T>(result: Result<T>, source?: string): T {
  if (result.ok) return result.value
  const sentence = describeError(result.error)
  throw new CliError(source === undefined ? sentence : `${source}: ${sentence}`)
}

/** The operating system's description of an error, such as "permission denied". */
export function reasonOf(error: unknown): string {
  const { errno, message } = error as NodeJS.ErrnoException
  return getSystemErrorMap().get(errno ?? 0)?.[1] ?? message
}
