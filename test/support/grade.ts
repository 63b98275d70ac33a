import { fileURLToPath } from 'node:url'
import { vi } from 'vitest'
import * as grading from '../../src/features/lab/grading/grade.ts'
import { cli } from './cli.ts'
import { gradeWithoutFigures } from './lab-tests.ts'
import { IS_FULL } from './sample.ts'
import { gradeByComment } from './scripted-grades.mjs'

const workerFile = fileURLToPath(new URL('./scripted-grades.mjs', import.meta.url))
const GRADE_ALL = ['grade', '--tests', 'all', '--jobs', '1']

/** A script that the stand-in gives an outcome: `passes 3`, or in `gradeInProcesses` also `hangs` or `dies`. */
export const scriptThat = (outcome: string): string => `let memberList = {} // ${outcome}`

/** Runs `grade --tests all`, with `scripted-grades.mjs` in place of the slow tests. */
export function gradeQuickly(args: readonly string[], overrides: Parameters<typeof cli>[1] = {}) {
  return IS_FULL ? gradeInProcesses(args, overrides) : gradeInPlace(args, overrides)
}

/** Like `gradeQuickly`, but never in child processes, for a test that grades many classes. */
export const gradeInPlace: typeof cli = (args, overrides) =>
  cliWith(gradeByComment, [...GRADE_ALL, ...args], overrides)

/** Like `gradeQuickly`, in real child processes, as it always is in the full suite. */
export const gradeInProcesses: typeof gradeQuickly = (args, overrides) =>
  cli([...GRADE_ALL, ...args], { workerFile, ...overrides })

/** Like `cli`, for a test of `grade` that needs real verdicts but no figures. The full suite computes them too. */
export const cliWithoutFigures: typeof cli = IS_FULL
  ? cli
  : (...args) => cliWith(gradeWithoutFigures, ...args)

async function cliWith(standIn: typeof grading.gradeScript, ...args: Parameters<typeof cli>) {
  const spy = vi.spyOn(grading, 'gradeScript').mockImplementation(standIn)
  try {
    return await cli(...args)
  } finally {
    spy.mockRestore()
  }
}
