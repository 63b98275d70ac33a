/** The `grade` command: runs the page's tests on students' scripts, and prints a row for each. */
import { availableParallelism } from 'node:os'
import { Command, Option } from 'commander'
import { Tinypool } from 'tinypool'
import { type Figures, type Grade, gradeScript } from '../../experiments/grading/grade.ts'
import type { OnProgress } from '../../experiments/progress.ts'
import { describeFailingCase } from '../../formats/describe-grade.ts'
import { TASKS } from '../../lessons/tasks.ts'
import { enTasks } from '../../locales/en/code-tasks.ts'
import { loadAllMessages, type Messages } from '../../locales/index.ts'
import { showControls } from '../../sim/core/control-characters.ts'
import type { Context } from '../context.ts'
import { CliError, EXIT_FAILURE } from '../errors.ts'
import { countOption } from '../options.ts'
import { alignColumns, examples, printReport } from '../output.ts'
import { withProgress } from '../progress-bar.ts'
import { loadSubmission } from '../submission.ts'

interface Options {
  readonly task?: string
  readonly json?: boolean
  readonly jobs: number
  readonly timeout: number
}

interface Row {
  readonly file: string
  readonly passed: boolean
  /** Why the first test failed, or why none could run. */
  readonly reason: string | null
  readonly tests: readonly {
    readonly name: string
    readonly status: string
    readonly reason: string | null
  }[]
  readonly figures: Figures | null
}

export function gradeCommand(context: Context): Command {
  const tasks = alignColumns(TASKS.map(({ name }) => [`  ${name}`, enTasks[name]?.title ?? '']))
  return new Command('grade')
    .summary("run the page's tests on students' scripts")
    .description(
      'Test each script as a protocol of its own, or as the fix for a coding task. Prints a row for each, and fails if any script does.',
    )
    .argument('<file...>', 'scripts, or scenarios that hold one')
    .addOption(
      new Option('--task <name>', 'the coding task that they solve').choices(TASKS.map(({ name }) => name)),
    )
    .option('--json', 'print every test and figure as JSON')
    .addOption(
      countOption('jobs', 'threads', { default: Math.min(8, availableParallelism()), maximum: 1024 }),
    )
    .addOption(countOption('timeout', 'seconds that one script may take', { default: 60, maximum: 86_400 }))
    .addHelpText('after', ['', 'Tasks:', ...tasks].join('\n'))
    .addHelpText('after', examples('grade submissions/*.js', 'grade --task undead --json fixes/*.js'))
    .action(async (files: readonly string[], options: Options) => {
      const rows = await withProgress(context, (onProgress) =>
        gradeFiles(files, options, context, onProgress),
      )
      const failed = rows.filter(({ passed }) => !passed).length
      if (options.json) printReport(context, { task: options.task ?? null, scripts: rows })
      else context.stdout(`${tableOf(rows).join('\n')}\n`)
      if (failed > 0) throw new CliError(`${failed} of ${rows.length} failed.`, EXIT_FAILURE)
    })
}

async function gradeFiles(
  files: readonly string[],
  { task, jobs, timeout }: Options,
  context: Context,
  onProgress?: OnProgress,
): Promise<Row[]> {
  const t = await loadAllMessages('en')
  const threads = Math.min(jobs, files.length)
  const filename = context.workerFile
  const pool = filename
    ? new Tinypool({ filename, name: 'gradeScript', minThreads: threads, maxThreads: threads })
    : null
  const gradeFile = async (file: string): Promise<Row> => {
    try {
      const request = { scenario: await loadSubmission(file, task !== undefined, context), task }
      const signal = AbortSignal.timeout(timeout * 1000)
      return rowOf(file, pool ? await pool.run(request, { signal }) : gradeScript(request), t)
    } catch (error) {
      // Whatever happens to one script or its thread, the others are still graded.
      const { name, message } = error as Error
      const reason =
        name === 'AbortError'
          ? `The tests took more than ${timeout} s. To allow more, raise --timeout.`
          : message
      return { file, passed: false, reason, tests: [], figures: null }
    }
  }
  const rows: Row[] = []
  const queue = files.entries()
  let done = 0
  const work = async (): Promise<void> => {
    for (const [index, file] of queue) {
      rows[index] = await gradeFile(file)
      done++
      onProgress?.(done, files.length)
    }
  }
  await Promise.all(Array.from({ length: threads }, work))
  await pool?.destroy()
  return rows
}

function rowOf(file: string, grade: Grade, t: Messages): Row {
  const tests = grade.tests.map(({ name, status, failure }) => ({
    name,
    status,
    reason: failure ? describeFailingCase(failure, t).replaceAll('\u00a0', ' ') : null,
  }))
  const reason = tests.find(({ status }) => status === 'failed')?.reason ?? null
  return { file, passed: grade.passed, reason, tests, figures: grade.figures }
}

const HEADINGS = [
  'File',
  'Result',
  'Tests',
  'Detection',
  'Messages/node/s',
  'False positives (10% loss)',
  'Reason',
]

/** Leaves out the empty columns: a task has no figures. */
function tableOf(rows: readonly Row[]): string[] {
  const cells = rows.map(({ file, passed, reason, tests, figures }) => [
    showControls(file),
    passed ? 'pass' : 'FAIL',
    tests.length > 0 ? `${tests.filter(({ status }) => status === 'passed').length}/${tests.length}` : '',
    typeof figures?.detectionMs === 'number' ? `${(figures.detectionMs / 1000).toFixed(2)} s` : '',
    figures?.messagesPerNodePerSecond.toFixed(1) ?? '',
    String(figures?.falsePositivesWithLoss ?? ''),
    showControls(reason ?? ''),
  ])
  const isUsed = HEADINGS.map((_, column) => cells.some((row) => row[column] !== ''))
  return alignColumns([HEADINGS, ...cells].map((row) => row.filter((_, column) => isUsed[column])))
}
