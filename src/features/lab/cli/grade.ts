/** The `grade` command: runs the page's tests on students' scripts, and prints a row for each. */
import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { Command, Option } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError, EXIT_FAILURE, ReportedFailure } from '../../../cli/errors.ts'
import { countOption, parseDecimal, seedOption } from '../../../cli/options.ts'
import { alignColumns, examples, printReport } from '../../../cli/output.ts'
import { expandPatterns } from '../../../cli/paths.ts'
import { withProgress } from '../../../cli/progress-bar.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import { TASKS } from '../../course/tasks.ts'
import { BASIC_TESTS, LAB_TESTS, type LabTest } from '../grading/test-names.ts'
import { enTasks } from '../messages/en/code-tasks.ts'
import { fileRows, gradebookCsv, marksOf, unusedSpares } from './class/gradebook.ts'
import { checkFailureFolder, prepareFailureFolder, saveFailures } from './failure-files.ts'
import { type GradingOptions, gradeFiles } from './grade-files.ts'
import { GENERIC_NAME_NOTE, type StudentRow, summaryOf, tableOf } from './grade-report.ts'
import type { Filled, MatchSheet } from './sheet/fill.ts'

interface Options extends GradingOptions {
  readonly failures?: string
  readonly json?: boolean
  readonly csv?: boolean
  readonly fill?: string
  readonly column?: string
  readonly points?: number
}

const MAX_TIMEOUT_MS = 86_400_000
const MAX_POINTS = 100_000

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
      new Option(
        '--fill <sheet>',
        "print a learning platform's exported sheet, with the marks filled in",
      ).conflicts(['json', 'csv']),
    )
    .option('--column <heading>', 'the column whose empty cells to fill: its heading, or the start of it')
    .option('--points <n>', "the mark for passing every test (default: the column's maximum)", parsePoints)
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
        'grade --tests all --fill export.csv --column "Gossip lab" --points 10 submissions.zip > import.csv',
        'grade submissions/*.js',
        'grade --tests all --seed 2718 --failures failed submissions',
        'grade --task undead --json fixes/*.js',
      ),
    )
    .action((paths: readonly string[], options: Options) => grade(paths, options, context))
}

async function grade(paths: readonly string[], options: Options, context: Context): Promise<void> {
  if (options.failures !== undefined) checkFailureFolder(options.failures, paths)
  const matchSheet = await openSheet(paths, options, context)
  const isGradebook = options.csv === true || matchSheet !== null
  const { findStudents } = await import('./class/students.ts')
  const students = await findStudents(paths, context)
  const printSheet = matchSheet?.(students)
  if (options.failures !== undefined) prepareFailureFolder(options.failures)
  const graded = await withProgress(context, (onProgress) =>
    gradeFiles(students, options, context, onProgress),
  )
  const marks = marksOf(graded)
  const rows = isGradebook ? marks.map(({ row }) => row) : fileRows(graded)
  if (!isGradebook)
    for (const { row } of unusedSpares(graded))
      context.stderr(`Skipped ${showControls(row.file)}: another of the student's files counts.\n`)

  let filled: Filled | undefined
  if (printSheet) filled = printSheet(marks)
  else if (options.csv) context.stdout(gradebookCsv(marks, testNamesOf(rows, options)))
  else if (options.json) printJson(rows, options, context)
  else printTable(rows, context)
  if (options.task === undefined && options.tests === undefined) context.stderr(OMITTED_TESTS_NOTE)
  if (options.failures !== undefined) saveFailures(rows, options.failures, options.task)
  finish(rows, filled, options, context)
}

/** Prints the last lines, and throws if the exit code is not 0. */
function finish(
  rows: readonly StudentRow[],
  filled: Filled | undefined,
  { timeout }: Options,
  context: Context,
): void {
  const summary = summaryOf(rows, timeout)
  const hasFailed = rows.some(({ passed, isExtra }) => !passed && !isExtra)
  if (filled?.count === 0) throw new CliError(`No row was filled. ${summary}`.trim(), EXIT_FAILURE)
  if (hasFailed && !filled) throw new CliError(summary, EXIT_FAILURE)
  if (summary) context.stderr(`${summary}\n`)
  if (summary && !hasFailed) context.stderr(`Those rows are ${GENERIC_NAME_NOTE}, so the exit code is 0.\n`)
  // A student's failure is no error in the sheet.
  if (filled) context.stderr(`${filled.sentence}\n`)
  if (hasFailed) throw new ReportedFailure()
}

/** Checks the sheet and the paths before any grading starts. Returns null without `--fill`. */
async function openSheet(
  paths: readonly string[],
  { fill, column, points }: Options,
  context: Context,
): Promise<MatchSheet | null> {
  if (fill === undefined) {
    if (column === undefined && points === undefined) return null
    throw new CliError('--column and --points need --fill, with the sheet that your platform exported.')
  }
  const { prepareSheet } = await import('./sheet/fill.ts')
  const matchSheet = await prepareSheet({ path: fill, heading: column, points }, context)
  const missing = expandPatterns(paths).find((path) => path !== '-' && !existsSync(path))
  if (missing !== undefined) throw new CliError(`Cannot find ${missing}.`)
  return matchSheet
}

/** A task's tests are known only from a script that ran. */
function testNamesOf(rows: readonly StudentRow[], { task, tests = BASIC_TESTS }: Options): readonly string[] {
  if (task === undefined) return tests
  return [...new Set(rows.flatMap((row) => row.tests.map(({ name }) => name)))]
}

function printJson(rows: readonly StudentRow[], { task, seed }: Options, context: Context): void {
  const scripts = rows.map(({ limit, isLate, hasGenericName, isExtra, ...script }) =>
    hasGenericName ? { ...script, note: GENERIC_NAME_NOTE } : script,
  )
  printReport(context, { task: task ?? null, seed, scripts })
}

function printTable(rows: readonly StudentRow[], context: Context): void {
  context.stdout(`${tableOf(rows).join('\n')}\n`)
  for (const { file, warnings } of rows)
    for (const { message } of warnings) context.stderr(`${showControls(`${file}: ${message}`)}\n`)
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

function parsePoints(text: string): number {
  const points = parseDecimal(text, { minimum: 0.01, maximum: MAX_POINTS })
  if (points === null)
    throw new CliError(
      `--points must be a number from 0.01 to ${MAX_POINTS}, such as 10 or 2.5, not "${text}".`,
    )
  return points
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
