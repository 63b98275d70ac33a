/** `grade --fill`: writes the marks into one column of a platform's sheet, and reports whatever it could not place. */
import { basename, dirname } from 'node:path'
import type { Context } from '../../../../cli/context.ts'
import { CliError, unwrap } from '../../../../cli/errors.ts'
import { nameOf, readBytes } from '../../../../cli/input.ts'
import { showControls } from '../../../../sim/core/input/control-characters.ts'
import { type Mark, settlesMark } from '../class/gradebook.ts'
import type { Student } from '../class/students.ts'
import { labelOf, notesOf, passedCount, type Row } from '../grade-report.ts'
import { type Match, matchStudents } from './match.ts'
import { containsName } from './names.ts'
import { type Entry, numberIn, type Roster, rosterOf } from './roster.ts'
import { readSheet, type Sheet } from './sheet.ts'

interface FillOptions {
  readonly path: string
  readonly heading: string | undefined
  readonly points: number | undefined
}

interface Result extends Match, Mark {
  /** As it is written in the sheet. */
  readonly mark: string
  /** Why the mark is not written. */
  readonly doubt?: string
}

export interface Filled {
  /** How many rows were filled. */
  readonly count: number
  readonly sentence: string
}

type PrintSheet = (marks: readonly Mark[]) => Filled

/** @throws a `CliError` if the students are not those of the sheet. */
export type MatchSheet = (students: readonly Student[]) => PrintSheet

/** What the platforms write in a cell that has no mark yet. */
const NO_MARK = /^(|-|needs grading|in progress)$/i

/** @throws a `CliError` if the sheet or the column cannot be filled. */
export async function prepareSheet(
  { path, heading, points }: FillOptions,
  context: Context,
): Promise<MatchSheet> {
  const source = nameOf(path)
  const bytes = unwrap(await readBytes(path, context, false), source)
  if (bytes.length === 0)
    throw new CliError(
      `${source} is empty. If you sent the output to the same file, the shell has emptied it: export it again, and choose another name after >.`,
    )
  const sheet = readSheet(bytes, source)
  const roster = rosterOf(sheet)
  if (!roster)
    throw new CliError(
      `${source} is not Moodle's grading worksheet, or the marks that Canvas, Blackboard or Brightspace exports. In Moodle, export from the assignment's submissions, not from the gradebook: choose "Download grading worksheet", after enabling it under the assignment's feedback types. The file's headings are:${list(sheet.headings)}`,
    )
  const column = findColumn(sheet, heading, source)
  const title = showControls(sheet.headings[column] ?? '')
  if (roster.isReserved(column))
    throw new CliError(
      `The column "${title}" is not for marks: the platform fills it in. Give --column the heading of the assignment's marks.`,
    )
  if (roster.hasScale(column))
    throw new CliError(
      `The column "${title}" takes a scale, not points. Set the assignment's grade type to Point and download the worksheet again, or use --csv and enter the marks yourself.`,
    )
  if (column === 0) throw new CliError('The first column cannot be filled. Keep the order of the export.')

  const stated = roster.maximumOf(column)
  if (stated !== null && numberIn(stated) === null && points === undefined)
    throw new CliError(
      `${source} gives "${showControls(stated)}" as the maximum of "${title}", and it is not clear which number that is. Give the full mark with --points, without a thousands separator.`,
    )
  const maximum = numberIn(stated ?? '') || undefined
  const decimalSign = decimalSignOf(sheet)
  const format = (row: Row): string => String(pointsOf(row, points ?? maximum)).replace('.', decimalSign)

  const print = (matched: readonly Result[]): Filled => {
    const results = matched.map((result) => ({
      ...result,
      doubt:
        doubtAboutZero(result, matched) ??
        doubtAboutBetterWork(result, matched) ??
        conflictIn(column, result),
    }))
    const filled = results.filter(isFilled)
    const empty = filled.filter((result) => NO_MARK.test(cellOf(result, column)))
    const cells = new Map(empty.map((result) => [entryOf(result).index, result.mark]))
    context.stdoutBytes(sheet.withCells(column, cells))
    if (points && maximum && points !== maximum)
      context.stderr(`A full mark is ${points}, as --points says. The column's maximum is ${maximum}.\n`)
    context.stderr(describeFilled(filled) + describeRest(results, roster))
    return {
      count: filled.length,
      sentence: `Filled "${title}" in ${filled.length} of ${roster.entries.length} rows.`,
    }
  }

  return (students) => {
    const matches = new Map(matchStudents(students, roster).map((match, index) => [students[index], match]))
    const ofPlatform = students.filter(({ platform }) => platform === roster.platform)
    // Brightspace's download has ids that its sheet lacks.
    if (
      roster.platform !== 'Brightspace' &&
      ofPlatform.length > 0 &&
      ofPlatform.every((student) => matches.get(student)?.by === 'name')
    )
      throw new CliError(`No id in the download is in ${source}. Download both from the same assignment.`)
    return (marks) =>
      print(
        marks.map((mark) => ({ ...mark, ...(matches.get(mark.student) as Match), mark: format(mark.row) })),
      )
  }
}

/** A whole heading wins over the start of a longer one, as Moodle's "Grade" does over "Grade can be changed". */
function findColumn({ headings }: Sheet, heading: string | undefined, source: string): number {
  const wanted = heading?.trim().normalize().toLowerCase()
  if (!wanted)
    throw new CliError(`--fill needs --column, with one of the headings of ${source}:${list(headings)}`)
  // "Lab 1" is not the start of "Lab 10" or "Lab 1.5".
  const endsInNumber = (one: string): boolean => /^\d[.,]?\d/.test(one.slice(wanted.length - 1))
  const starting = headings.filter((one) => one.toLowerCase().startsWith(wanted) && !endsInNumber(one))
  const whole = starting.filter((one) => one.toLowerCase() === wanted)
  const found = whole.length > 0 ? whole : starting
  const [first] = found
  if (first === undefined)
    throw new CliError(`${source} has no column "${heading}". Its headings are:${list(headings)}`)
  if (found.length > 1)
    throw new CliError(`--column "${heading}" fits several headings of ${source}:${list(found)}`)
  return headings.indexOf(first)
}

/** A 0 needs evidence that the student handed in nothing better. */
function doubtAboutZero(result: Result, all: readonly Result[]): string | undefined {
  const { problem, row, student, by } = result
  if (problem || row.limit || passedCount(row) > 0) return undefined
  const entry = entryOf(result)
  const other = all.find((other) => other.problem && !hasNoScript(other) && mayBelongTo(other, entry))
  if (other) return `${row.file} would get 0, but ${workOf(other)} may be theirs too`
  if (!hasNoScript(result)) return undefined
  // Anyone may name a file as Canvas does, but not with an id from the sheet.
  if (student.isFromDownload && (student.isCertain || by === 'id')) return undefined
  return `${row.file} has no script, but only a platform's whole download shows that they handed in nothing else`
}

/** Whether work that came in another way counts, such as a late script, is for the teacher to decide. */
function doubtAboutBetterWork(result: Result, all: readonly Result[]): string | undefined {
  if (!isFilled(result)) return undefined
  const unmatched = all.filter(({ problem, student }) => problem && !student.platform && !student.isExtra)
  const mayBeBetter = ({ student, row }: Result): boolean => {
    // A template was read and tested, so it hides nothing better.
    const limits = [row.unchanged ? null : row.limit, ...student.unread.map(({ obstacle }) => obstacle)]
    return (
      passedCount(row) > passedCount(result.row) ||
      limits.some((limit) => limit && !settlesMark(result.row, limit))
    )
  }
  const better = unmatched.find((other) => mayBeBetter(other) && mayBelongTo(other, entryOf(result)))
  return better && `${result.row.file} would get ${result.mark}, but ${workOf(better)} may be theirs too`
}

/** A sheet does not say who entered a mark, so any may be the teacher's own. */
function conflictIn(column: number, result: Result): string | undefined {
  if (!isFilled(result)) return undefined
  const cell = cellOf(result, column)
  if (NO_MARK.test(cell) || numberIn(cell) === numberIn(result.mark)) return undefined
  return `already has ${cell}, where the tests give ${result.mark}. To replace it, clear that cell first.`
}

function workOf({ student, row }: Result): string {
  return student.unclearPaths ? `a script in ${student.name}` : row.file
}

function cellOf(result: Result, column: number): string {
  return entryOf(result).cells[column]?.trim() ?? ''
}

function hasNoScript({ student, row }: Result): boolean {
  return !row.limit && row.tests.length === 0 && student.submissions.every(({ isMissing }) => isMissing)
}

/** Outside a platform's download, a file or its folder may be named after the student, their user name or their id. */
function mayBelongTo({ student, row, entries }: Result, entry: Entry): boolean {
  if (entries.includes(entry)) return true
  if (student.platform) return false
  const userName = entry.cells.find((cell) => cell.includes('@'))?.split('@')[0] ?? ''
  return (student.unclearPaths ?? [row.file]).some((path) => {
    const text = `${basename(student.name)} ${basename(dirname(path))} ${basename(path)}`
    return [entry.name, entry.id, userName].some((name) => containsName(text, name))
  })
}

function isFilled({ problem, doubt, row }: Result): boolean {
  return !problem && !doubt && !row.limit
}

function entryOf({ entries }: Result): Entry {
  return entries[0] as Entry
}

function describeFilled(filled: readonly Result[]): string {
  const byName: string[] = []
  const untested: string[] = []
  const noted: string[] = []
  for (const result of filled) {
    const { by, row } = result
    const { label } = entryOf(result)
    if (by === 'name') byName.push(`${label}: ${row.file}`)
    if (row.tests.length === 0) untested.push(`${label}: ${row.reason}`)
    if (notesOf(row).length > 0) noted.push(`${label}: ${notesOf(row).join('; ')}`)
  }
  return [
    byName.length > 1 && byName.length === filled.length
      ? `All ${byName.length} were matched by name, not by id.\n`
      : section('These were matched by name, not by id:', byName),
    section('These get 0, because no test could run:', untested),
    section('These have a note, which costs no points:', noted),
  ].join('')
}

function describeRest(results: readonly Result[], roster: Roster): string {
  const unfilled = roster.entries.flatMap((entry) => {
    const claims = results.filter(({ entries }) => entries.includes(entry))
    if (claims.some(isFilled)) return []
    const own = claims.find(({ problem }) => !problem)
    if (own) return `${entry.label}: ${own.doubt ?? 'not graded'}`
    const mayHaveOne = results.some((result) => result.problem && mayBelongTo(result, entry))
    return `${entry.label}: ${mayHaveOne ? 'a submission below may be theirs' : 'no submission found'}`
  })
  const unmatched = results.flatMap((result) => {
    const { student, row, mark, problem } = result
    const facts = [
      labelOf(row.student, row.studentId),
      // Without a platform's id, only the path tells two submissions of one name apart.
      ...(student.platform || row.file === row.student ? [] : [row.file]),
      ...(row.limit ? [] : [hasNoScript(result) ? 'no script' : `mark ${mark}`]),
      ...notesOf(row),
    ]
    // The sheet has no column for the reason, which says how to tell the authors apart.
    if (student.unclearPaths) return `${row.student}: ${row.reason}`
    return problem ? `${facts.join(', ')}: ${problem}` : []
  })
  return (
    section('These rows were left as they were:', unfilled) +
    section('These submissions were not matched to a row. Enter their marks yourself:', unmatched)
  )
}

/** Rounds to two decimals, as the platforms' own sheets do. */
function pointsOf(row: Row, points: number | undefined): number {
  const passed = passedCount(row)
  if (points === undefined || passed === 0) return passed
  return Math.round((100 * points * passed) / row.tests.length) / 100
}

/** Follows the numbers that the sheet already has. */
function decimalSignOf({ rows }: Sheet): string {
  const numbers = rows.flat().filter((cell) => numberIn(cell) !== null)
  const count = (pattern: RegExp): number => numbers.filter((cell) => pattern.test(cell)).length
  // Three digits after a mark may be thousands.
  return count(/,(?!\d{3}$)\d+$/) > count(/\.(?!\d{3}$)\d+$/) ? ',' : '.'
}

function section(title: string, lines: readonly string[]): string {
  return lines.length > 0 ? `${title}${list(lines)}\n` : ''
}

function list(lines: readonly string[]): string {
  return lines.map((line) => `\n  ${showControls(line)}`).join('')
}
