import type { Problem, Result } from '../core/problem.ts'

/** What a program leaves behind. */
export interface ProgramOutput {
  readonly output: string
  readonly complaint: string
  readonly code: number
}

/** The exit code of a command that was given something wrong. */
const WRONG = 2

/** What was found, as JSON, or what is wrong. */
export function answerOf(result: Result<object>): ProgramOutput {
  if (!result.ok) return complain(inWords(result.problem))
  return { output: JSON.stringify(result.value), complaint: '', code: 0 }
}

/** The answer to a command that cannot be obeyed. */
export function complain(sentence: string): ProgramOutput {
  return { output: '', complaint: `lab: ${sentence}`, code: WRONG }
}

/** What is wrong, in one line: the code, and the values that belong to it. */
export function inWords({ code, values }: Problem): string {
  const details = Object.entries(values).map(([name, value]) => `${name} ${value}`)
  return [code.replaceAll('-', ' '), ...details].join(', ').replaceAll(/\s+/g, ' ')
}
