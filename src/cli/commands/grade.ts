/** The `grade` command: runs the page's tests on students' scripts, and prints a row for each. */
import { availableParallelism } from 'node:os'
import { Command, Option } from 'commander'
import { Tinypool } from 'tinypool'
import { type Grade, gradeScript } from '../../experiments/grading/grade.ts'
import { BASIC_TESTS, LAB_TESTS, type LabTest } from '../../experiments/grading/test-names.ts'
import type { OnProgress } from '../../experiments/progress.ts'
import { withUnixLineEndings } from '../../formats/script-file.ts'
import { TASKS } from '../../lessons/tasks.ts'
import { enTasks } from '../../locales/en/code-tasks.ts'
import { loadMessages } from '../../locales/index.ts'
import { showControls } from '../../sim/core/input/control-characters.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { type GradedFile, gradebookCsv, marksOf, studentRows } from '../class/gradebook.ts'
import { findStudents, type Student } from '../class/students.ts'
import type { Context } from '../context.ts'
import { CliError, EXIT_FAILURE } from '../errors.ts'
import { rowOf, type StudentRow, saveFailures, tableOf, ungradedRow } from '../grade-report.ts'
import { countOption, parseDecimal, seedOption } from '../options.ts'
import { alignColumns, examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'
import { loadSubmission, type Submission } from '../submission.ts'

interface Options {
  readonly task?: string
  readonly tests?: readonly LabTest[]
  readonly seed: number
  readonly failures?: string
  readonly json?: boolean
  readonly csv?: boolean
  readonly jobs: number
  readonly timeout: number
}

const MAX_TIMEOUT_MS = 86_400_000

const OMITTED_TESTS = LAB_TESTS.slice(BASIC_TESTS.length)
const OMITTED_TESTS_NOTE = `${OMITTED_TESTS.length} of the ${LAB_TESTS.length} tests were not run: ${OMITTED_TESTS.join(', ')}. To run them too, add --tests all.\n`

export function gradeCommand(context: Context): Command {
  const tasks = alignColumns(TASKS.map(({ name }) => [`  ${name}`, enTasks[name]?.title ?? '']))
  return new Command('grade')
    .summary("run the page's tests on students' scripts")
    .description(
      'Test each script as a protocol of its own, or as the fix for a coding task. Prints a row for each, and fails if any script does.',
    )
    .argument('<file...>', 'scripts, scenarios or files with a link; or folders or zip files of them')
    .addOption(
      new Option('--task <name>', 'the coding task that they solve').choices(TASKS.map(({ name }) => name)),
    )
    .addOption(
      new Option(
        '--tests <names>',
        `all, or some of ${LAB_TESTS.join(',')} (default: the first ${BASIC_TESTS.length})`,
      )
        .argParser(parseTests)
        .conflicts('task'),
    )
    .addOption(seedOption().conflicts('task'))
    .option('--failures <folder>', 'save each failure as a run that the page opens at its moment')
    .option('--json', 'print every test and figure as JSON')
    .addOption(new Option('--csv', 'print one row for each student, for a gradebook').conflicts('json'))
    .addOption(
      countOption('jobs', 'scripts at a time', {
        default: Math.min(8, availableParallelism()),
        maximum: 1024,
      }),
    )
    .option('--timeout <time>', 'how long one script may take, in seconds or with a unit', parseTimeout, 180)
    .addHelpText('after', ['', 'Tasks:', ...tasks].join('\n'))
    .addHelpText(
      'after',
      examples(
        'grade --tests all --csv submissions.zip > marks.csv',
        'grade submissions/*.js',
        'grade --tests all --seed 2718 --failures failed submissions',
        'grade --task undead --json fixes/*.js',
      ),
    )
    .action(async (paths: readonly string[], options: Options) => {
      const students = await findStudents(paths, context, { isGradebook: options.csv })
      const files = await withProgress(context, (onProgress) =>
        gradeFiles(students, options, context, onProgress),
      )
      const marks = options.csv ? marksOf(files) : null
      const rows = marks?.map(({ row }) => row) ?? studentRows(files)
      const failed = rows.filter(({ passed }) => !passed).length
      if (marks) context.stdout(gradebookCsv(marks, testNamesOf(rows, options)))
      else if (options.json)
        printReport(context, { task: options.task ?? null, seed: options.seed, scripts: rows })
      else printTable(rows, context)
      if (options.task === undefined && options.tests === undefined) context.stderr(OMITTED_TESTS_NOTE)
      if (options.failures !== undefined) saveFailures(rows, options.failures, options.task)
      if (failed > 0) throw new CliError(`${failed} of ${rows.length} failed.`, EXIT_FAILURE)
    })
}

/** A task's tests are known only from a script that ran. */
function testNamesOf(rows: readonly StudentRow[], { task, tests = BASIC_TESTS }: Options): readonly string[] {
  if (task === undefined) return tests
  return [...new Set(rows.flatMap((row) => row.tests.map(({ name }) => name)))]
}

function printTable(rows: readonly StudentRow[], context: Context): void {
  context.stdout(`${tableOf(rows).join('\n')}\n`)
  for (const { file, warnings } of rows)
    for (const { message } of warnings) context.stderr(`${showControls(`${file}: ${message}`)}\n`)
}

async function gradeFiles(
  students: readonly Student[],
  { task, tests, seed, jobs, timeout }: Options,
  context: Context,
  onProgress?: OnProgress,
): Promise<GradedFile[]> {
  const files = students.flatMap((student) =>
    student.submissions.map((submission) => ({ student, submission })),
  )
  const t = await loadMessages('en')
  const threads = Math.min(jobs, files.length)
  const filename = context.workerFile
  // A thread that runs out of memory can end the whole process, so the scripts run in child processes.
  const pool = filename
    ? new Tinypool({
        filename,
        name: 'gradeScript',
        runtime: 'child_process',
        serialization: 'advanced',
        env: process.env as Record<string, string>,
        minThreads: threads,
        maxThreads: threads,
      })
    : null
  const runTests = async (scenario: Scenario): Promise<Grade> => {
    const request = { scenario, task, tests, seed }
    const signal = AbortSignal.timeout(Math.round(timeout * 1000))
    return pool ? pool.run(request, { signal }) : gradeScript(request)
  }
  // The tests are deterministic, so identical scripts share one run of them.
  const grades = new Map<string, Promise<Grade>>()
  const gradeFile = async (student: Student, submission: Submission): Promise<GradedFile> => {
    let text = submission.text && withUnixLineEndings(submission.text)
    try {
      const scenario = loadSubmission(submission, task !== undefined)
      text = scenario.code?.text
      const key = JSON.stringify(scenario)
      const grade = grades.get(key) ?? runTests(scenario)
      grades.set(key, grade)
      return { student, text, row: rowOf(submission.path, scenario, await grade, t) }
    } catch (error) {
      // Whatever happens to one script or its process, the others are still graded.
      return { student, text, row: ungradedRow(submission.path, describeAbort(error as Error, timeout)) }
    }
  }
  const graded: GradedFile[] = []
  const queue = files.entries()
  let done = 0
  const work = async (): Promise<void> => {
    for (const [index, { student, submission }] of queue) {
      graded[index] = await gradeFile(student, submission)
      done++
      onProgress?.(done, files.length)
    }
  }
  await Promise.all(Array.from({ length: threads }, work))
  await pool?.destroy()
  return graded
}

function describeAbort({ name, message }: Error, timeout: number): string {
  if (name === 'AbortError') return `The tests took more than ${timeout} s. To allow more, raise --timeout.`
  return message === 'Worker exited unexpectedly'
    ? 'The process that ran the tests died, probably for lack of memory.'
    : message
}

/** Returns the tests in the lab's order. A repeated option adds to the earlier ones. */
function parseTests(text: string, earlier: readonly LabTest[] = []): LabTest[] {
  const names = text.toLowerCase().match(/[^\s,]+/g) ?? ['']
  const unknown = names.find((name) => name !== 'all' && !LAB_TESTS.some((test) => test === name))
  if (unknown !== undefined)
    throw new CliError(
      `There is no test called "${unknown}". --tests takes all, or some of ${LAB_TESTS.join(',')}.`,
    )
  return LAB_TESTS.filter((test) => names.includes('all') || names.includes(test) || earlier.includes(test))
}

/** Returns seconds. */
function parseTimeout(text: string): number {
  // Without a unit it is a count of seconds, so a comma groups thousands.
  const ungrouped = text.replace(/^([1-9]\d*),(\d{3})$/, '$1$2')
  const ms = parseDecimal(ungrouped, { unit: 'ms', bareUnit: 's', minimum: 1000, maximum: MAX_TIMEOUT_MS })
  if (ms === null)
    throw new CliError(`--timeout must be a time from 1 s to 24 h, such as 30s, not "${text}".`)
  return ms / 1000
}
