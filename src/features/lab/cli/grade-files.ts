/** Runs the tests on each file of a class, and tells a script's own failures from the limits of the machine. */
import { Tinypool } from 'tinypool'
import type { OnProgress } from '../../../analysis/progress.ts'
import type { Context } from '../../../cli/context.ts'
import { loadMessages } from '../../../locales/index.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { unchangedTemplate } from '../../../sim/script/templates.ts'
import { type Grade, gradeScript } from '../grading/grade.ts'
import type { LabTest } from '../grading/test-names.ts'
import { withUnixLineEndings } from '../script-file.ts'
import type { GradedFile } from './class/gradebook.ts'
import type { Student, StudentFile } from './class/students.ts'
import { type Limit, rowOf, untestedRow } from './grade-report.ts'
import { loadSubmission, UnreadWork } from './submission.ts'

export interface GradingOptions {
  readonly task?: string
  readonly tests?: readonly LabTest[]
  readonly seed: number
  readonly jobs: number
  /** In seconds. */
  readonly timeout: number
}

/** Why the tests gave no result. */
interface Interruption {
  readonly limit: Limit
  readonly reason: string
}

const OUT_OF_MEMORY: Interruption = {
  limit: 'out of memory',
  reason: 'The script stores more text than fits in the memory. Look for a variable that only grows.',
}

/** Returns the files in the order given. Whatever happens to one script or its process, the others are still graded. */
export async function gradeFiles(
  students: readonly Student[],
  { task, tests, seed, jobs, timeout }: GradingOptions,
  context: Context,
  onProgress?: OnProgress,
): Promise<GradedFile[]> {
  const files = students
    .flatMap((student) => student.submissions.map((submission) => ({ student, submission })))
    .sort((a, b) => a.submission.position - b.submission.position)
  const t = await loadMessages('en')
  const threads = Math.min(jobs, files.length)
  const pool = context.workerFile ? createPool(context.workerFile, threads) : null

  const runTests = async (scenario: Scenario): Promise<Grade | Interruption> => {
    const request = { scenario, task, tests, seed }
    const signal = AbortSignal.timeout(Math.round(timeout * 1000))
    try {
      const grade: Grade = pool ? await pool.run(request, { signal }) : gradeScript(request)
      // Unlike a storm, this finding depends on how much memory the machine has.
      return grade.tests.some(({ failure }) => failure?.finding.code === 'memory') ? OUT_OF_MEMORY : grade
    } catch (error) {
      return interruptionBy(error as Error, timeout)
    }
  }
  // The tests are deterministic, so identical scripts share one run of them.
  const results = new Map<string, Promise<Grade | Interruption>>()
  const gradeFile = async (submission: StudentFile): Promise<Pick<GradedFile, 'row' | 'limit' | 'text'>> => {
    const { path, obstacle, problem } = submission
    if (obstacle)
      return { text: undefined, limit: obstacle, row: untestedRow(path, `Not graded. ${problem}`) }
    let scenario: Scenario
    try {
      scenario = loadSubmission(submission, task !== undefined)
    } catch (error) {
      const { message } = error as Error
      if (error instanceof UnreadWork)
        return {
          text: undefined,
          limit: 'no readable script',
          row: untestedRow(path, `Not graded. ${message}`),
        }
      const text = submission.text && withUnixLineEndings(submission.text)
      return { text, limit: null, row: untestedRow(path, message) }
    }
    const key = JSON.stringify(scenario)
    const pending = results.get(key) ?? runTests(scenario)
    results.set(key, pending)
    const result = await pending
    const text = scenario.code?.text ?? ''
    if (!('limit' in result)) return { text, limit: null, row: rowOf(path, scenario, result, t) }
    const row = { ...untestedRow(path, `Not graded. ${result.reason}`), unchanged: unchangedTemplate(text) }
    return { text, limit: result.limit, row }
  }

  const graded: GradedFile[] = []
  const queue = files.entries()
  let done = 0
  const work = async (): Promise<void> => {
    for (const [index, file] of queue) {
      graded[index] = { ...file, ...(await gradeFile(file.submission)) }
      done++
      onProgress?.(done, files.length)
    }
  }
  try {
    await Promise.all(Array.from({ length: threads }, work))
  } finally {
    await pool?.destroy()
  }
  return graded
}

/** A thread that runs out of memory can end the whole process, so the scripts run in child processes. */
function createPool(filename: string, size: number): Tinypool {
  const pool = new Tinypool({
    filename,
    name: 'gradeScript',
    runtime: 'child_process',
    serialization: 'advanced',
    env: process.env as Record<string, string>,
    minThreads: size,
    maxThreads: size,
  })
  // The pool replaces a process that dies between two scripts, so that must not end the command.
  pool.on('error', () => {})
  return pool
}

/** A script's own errors are in its grade, so nothing that is thrown counts against it. */
function interruptionBy({ name, message }: Error, timeout: number): Interruption {
  if (name === 'AbortError')
    return {
      limit: 'time limit',
      reason: `The tests took more than ${timeout} s. To allow more, raise --timeout.`,
    }
  const cause = message === 'Worker exited unexpectedly' ? ', probably for lack of memory.' : `: ${message}`
  return { limit: 'process lost', reason: `The process that ran the tests died${cause}` }
}
