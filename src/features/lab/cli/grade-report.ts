/** What the `grade` command reports about each script: its row in the table, and its notes. */

import { alignColumns } from '../../../cli/output.ts'
import type { Messages } from '../../../locales/index.ts'
import { writeFragment } from '../../../session/share/link.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { scriptDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { unchangedTemplate } from '../../../sim/script/templates.ts'
import { findWarnings } from '../../../sim/script/warnings.ts'
import { describeFailingCase } from '../describe-grade.ts'
import { describeStory, type StoryText } from '../describe-story.ts'
import { failureViewAt } from '../failure-view.ts'
import type { FailingCase } from '../grading/failing-case.ts'
import type { Figures, Grade } from '../grading/grade.ts'
import { OBSTACLES, type Obstacle } from './submission.ts'

export interface Row {
  readonly file: string
  readonly passed: boolean
  /** Why the first test failed, or why none could run. */
  readonly reason: string | null
  readonly tests: readonly {
    readonly name: string
    readonly status: string
    readonly reason: string | null
    /** How the wrong entry came about, if the failure is about one. */
    readonly story: StoryText | null
    /** The fragment that opens the failure on the page. */
    readonly link: string | null
  }[]
  readonly figures: Figures | null
  readonly warnings: readonly { readonly line: number; readonly message: string }[]
  /** The name of the template that was handed in as it is. */
  readonly unchanged: string | null
}

export interface StudentRow extends Row {
  /** The name that the platform gave, or else that of the student's folder or file. */
  readonly student: string
  readonly studentId: string | null
  /** The other students who handed in the same script. */
  readonly identicalTo: readonly string[]
  readonly isLate: boolean
  readonly hasGenericName: boolean
  /** Whether the row leaves the exit code alone, because it may be nobody's. */
  readonly isExtra: boolean
  /** What left the script without a mark, if anything. */
  readonly limit: Limit | null
}

export type Limit = 'time limit' | 'out of memory' | 'process lost' | 'unchanged template' | Obstacle

/** The row of a file on which no test ran. */
export function untestedRow(file: string, reason: string): Row {
  return { file, passed: false, reason, tests: [], figures: null, warnings: [], unchanged: null }
}

export function rowOf(file: string, scenario: Scenario, grade: Grade, t: Messages): Row {
  const tests = grade.tests.map(({ name, status, failure }) => ({
    name,
    status,
    reason: failure ? withPlainSpaces(describeFailingCase(failure, t)) : null,
    story: failure ? storyOf(failure, t) : null,
    link: failure ? linkTo(failure) : null,
  }))
  const text = scenario.code?.text ?? ''
  const warnings = findWarnings(text, scriptDeclaration(scenario, LOCAL_REGISTRY))
  return {
    file,
    passed: grade.passed,
    reason: tests.find(({ status }) => status === 'failed')?.reason ?? null,
    tests,
    figures: grade.figures,
    warnings: warnings.map((warning) => ({ line: warning.line, message: t.codeWarning(warning) })),
    unchanged: unchangedTemplate(text),
  }
}

function storyOf({ story, scenario }: FailingCase, t: Messages): StoryText | null {
  const text = story && describeStory(story, scenario.params, t)
  return text && { ...text, summary: withPlainSpaces(text.summary) }
}

function withPlainSpaces(text: string): string {
  return text.replaceAll('\u00a0', ' ')
}

/** Returns why the first test failed, followed by its story, on one line. */
function explanationOf({ reason, tests }: Row): string {
  const story = tests.find(({ status }) => status === 'failed')?.story
  if (!story) return reason ?? ''
  const moments = story.moments.map(({ timeMs, text }) => `[${timeMs / 1000} s] ${text}`)
  return [reason, story.summary, ...moments].join(' ')
}

function linkTo(failure: FailingCase): string {
  const { scenario, position } = failure
  const viewState = failureViewAt(failure, position)
  return writeFragment({ scenario, tick: position, viewState, digest: null }, LOCAL_REGISTRY)
}

export function passedCount({ tests }: Row): number {
  return tests.filter(({ status }) => status === 'passed').length
}

/** The id tells namesakes apart. */
export function labelOf(name: string, id: string | null): string {
  return id === null || name.endsWith(`_${id}`) ? name : `${name} (${id})`
}

const MAX_LISTED_STUDENTS = 2

export const GENERIC_NAME_NOTE = 'named like a backup or a handout'

export function notesOf({ limit, hasGenericName, isLate, unchanged, identicalTo }: StudentRow): string[] {
  const notes: string[] = []
  if (limit) notes.push(`not graded: ${limit}`)
  if (hasGenericName) notes.push(GENERIC_NAME_NOTE)
  if (isLate) notes.push('late')
  if (unchanged) notes.push(`unchanged ${unchanged}`)
  const listed = identicalTo.slice(0, MAX_LISTED_STUDENTS)
  const more = identicalTo.length > listed.length ? ` and ${identicalTo.length - listed.length} more` : ''
  if (listed.length > 0) notes.push(`identical to ${listed.join(', ')}${more}`)
  return notes
}

/** Counts the rows that failed, and names those without a mark. Returns nothing if every row passed. */
export function summaryOf(rows: readonly StudentRow[], timeout: number): string {
  const failed = rows.filter(({ passed, limit }) => !passed && !limit)
  const ungraded = rows.filter(({ limit }) => limit)
  const lines = failed.length > 0 ? [`${failed.length} of ${rows.length} failed.`] : []
  if (ungraded.length === 0) return lines.join('')
  lines.push(`${ungraded.length} of ${rows.length} could not be graded:`)
  for (const { student, studentId, limit, file } of ungraded) {
    const place = OBSTACLES.some((obstacle) => obstacle === limit) ? ` ${file}` : ''
    lines.push(showControls(`  ${labelOf(student, studentId)}: ${limit}${place}`))
  }
  const remedies = new Set(ungraded.flatMap(({ limit }) => (limit ? remedyFor(limit, timeout) : [])))
  return [...lines, ...remedies].join('\n')
}

function remedyFor(limit: Limit, timeout: number): string {
  if (limit === 'time limit') return `To give them more than ${timeout} s, raise --timeout.`
  if (limit === 'unreadable file')
    return 'Check that the files exist, that you may read them, and that scripts are text in UTF-8.'
  if (limit === 'placeholder')
    return 'Download the real files from iCloud or with git lfs pull, or ask the students for them, and grade again.'
  if (limit === 'hidden file')
    return "Remove the dot that begins each hidden file's name, or move the file away if it is not work, and grade again."
  if (limit === 'unclear online text') return 'Save the code as a .js file of the same name, and grade again.'
  if (limit === 'no readable script')
    return "Mark that work yourself, or save the script in it as a .js file beside it, and grade again. If it is no student's work, move it out of the folder."
  if (limit === 'unchanged template')
    return "A template is not the student's work, and may be the wrong file. Ask for their script, or enter 0 yourself."
  if (limit === 'unclear author')
    return 'Where the author is unclear, the reason names the scripts and says what to do.'
  if (limit === 'unopened archive') return 'Replace each archive with the files in it, and grade again.'
  return 'To give each script more memory, lower --jobs.'
}

const HEADINGS = [
  'File',
  'Student',
  'Result',
  'Tests',
  'Detection',
  'Messages/node/s',
  'False positives (10% loss)',
  'Failed',
  'Note',
  'Reason',
]

/** Leaves out the empty columns: a task has no figures. */
export function tableOf(rows: readonly StudentRow[]): string[] {
  const cells = rows.map(cellsOf)
  const isUsed = HEADINGS.map((_, column) => cells.some((row) => row[column] !== ''))
  return alignColumns([HEADINGS, ...cells].map((row) => row.filter((_, column) => isUsed[column])))
}

function cellsOf(row: StudentRow): string[] {
  const { file, student, studentId, passed, limit, tests, figures } = row
  const result = passed ? 'pass' : 'FAIL'
  return [
    showControls(file),
    student === file ? '' : showControls(labelOf(student, studentId)),
    limit ? '-' : result,
    tests.length > 0 ? `${passedCount(row)}/${tests.length}` : '',
    typeof figures?.detectionMs === 'number' ? `${(figures.detectionMs / 1000).toFixed(2)} s` : '',
    figures?.messagesPerNodePerSecond.toFixed(1) ?? '',
    String(figures?.falsePositivesWithLoss ?? ''),
    tests.flatMap(({ name, status }) => (status === 'failed' ? name : [])).join(','),
    showControls(notesOf(row).join('; ')),
    showControls(explanationOf(row)),
  ]
}
