/** Sums up a class by student: whose scripts are identical, which file counts, and the CSV for a gradebook. */

import { type CsvValue, spreadsheetLines } from '../../../../analysis/csv.ts'
import { pathKey } from '../../../../cli/paths.ts'
import {
  type Limit,
  labelOf,
  notesOf,
  passedCount,
  type Row,
  type StudentRow,
  untestedRow,
} from '../grade-report.ts'
import { PROTOCOL_NAMES, type Submission } from '../submission.ts'
import type { Student, StudentFile } from './students.ts'

export interface GradedFile {
  readonly student: Student
  readonly submission: StudentFile
  readonly row: Row
  readonly limit: Limit | null
  /** The script, or the file's text if it holds none. Absent if the file is unreadable. */
  readonly text: string | undefined
}

export interface Mark {
  readonly student: Student
  readonly row: StudentRow
  /** How many of the student's files were graded. */
  readonly fileCount: number
}

/** An id that a spreadsheet shows as it is, and that a gradebook can therefore match. */
const PLAIN_NUMBER = /^[1-9]\d{0,10}$/

/** Adds the student to each row, and the other students who handed in the same script. */
function studentRows(files: readonly GradedFile[]): StudentRow[] {
  // A file that is named beside its folder may have two rows, but is no copy of itself.
  const paths = new Map(files.map((file) => [file, pathKey(file.submission.path)]))
  const otherAuthorsOf = (file: GradedFile): Student[] => {
    if (file.text === undefined) return []
    const copies = files.filter((other) => other.text === file.text && paths.get(other) !== paths.get(file))
    return [...new Set(copies.map(({ student }) => student))].filter((other) => other !== file.student)
  }
  return files.map((file) => ({
    ...file.row,
    limit: file.limit,
    isLate: file.submission.isLate,
    hasGenericName: file.student.hasGenericName ?? false,
    isExtra: file.student.isExtra,
    student: file.student.name,
    studentId: file.student.id,
    identicalTo: otherAuthorsOf(file).map(({ name, id }) => labelOf(name, id)),
  }))
}

/** Returns one mark for each student. A file that could not be opened might have been better than the rest. */
export function marksOf(files: readonly GradedFile[]): Mark[] {
  const rows = studentRows(files)
  return [...filesByStudent(files)].map(([student, own]) => {
    const row = rows[files.indexOf(fileThatCounts(own))] as StudentRow
    const mark = { student, row, fileCount: own.length }
    const unread = unreadFilesOf(student).find(({ obstacle }) => obstacle && !settlesMark(row, obstacle))
    if (row.limit) return mark
    if (!unread?.obstacle) return { ...mark, row: withoutUnearnedMark(row) }
    const ungraded = untestedRow(unread.path, `Not graded. ${unread.problem}`)
    return { ...mark, row: { ...row, ...ungraded, identicalTo: [], limit: unread.obstacle } }
  })
}

/** The student did not write a template, so it earns neither its tests nor a 0. It may be the wrong file. */
function withoutUnearnedMark(row: StudentRow): StudentRow {
  if (row.unchanged === null) return row
  const reason = "Not graded. The script is one of the lab's templates, and has none of the student's work."
  return { ...row, passed: false, reason, limit: 'unchanged template' }
}

function unreadFilesOf({ unread, otherWork }: Student): readonly Submission[] {
  if (otherWork === undefined) return unread
  const problem = 'No script of their own passes a test, and their work may be in this file.'
  return [...unread, { path: otherWork, problem, obstacle: 'no readable script' }]
}

/** Whether a row gives its student's mark, although `limit` kept another of their files from being graded. */
export function settlesMark(row: Row, limit: Limit): boolean {
  if (row.unchanged) return false
  // Beside a script that earns a mark, a document or a text is a report about it.
  const mayBeReport = limit === 'no readable script' || limit === 'unclear online text'
  return mayBeReport ? passedCount(row) > 0 : row.passed
}

/** Returns a row for each script, and for each unopened file that leaves its student without a mark. */
export function fileRows(files: readonly GradedFile[]): StudentRow[] {
  const spares = unusedSpares(files)
  const unlisted = marksOf(files).filter(({ row }) => files.every((file) => file.row.file !== row.file))
  return studentRows(files).flatMap((row, index) => {
    const file = files[index] as GradedFile
    const isLast = file.submission === file.student.submissions.at(-1)
    const unopened = unlisted.flatMap((mark) => (isLast && mark.student === file.student ? mark.row : []))
    return spares.includes(file) ? unopened : [row, ...unopened]
  })
}

/** Returns the scripts from zip files and online text that do no better than the student's other files, and so get no row. */
export function unusedSpares(files: readonly GradedFile[]): GradedFile[] {
  return [...filesByStudent(files).values()].flatMap((own) => {
    const counted = fileThatCounts(own)
    return own.filter((file) => file.submission.isSpare && file !== counted)
  })
}

function filesByStudent(files: readonly GradedFile[]): Map<Student, GradedFile[]> {
  const groups = new Map<Student, GradedFile[]>()
  for (const file of files) groups.set(file.student, [...(groups.get(file.student) ?? []), file])
  return groups
}

/** The best file counts. But a file that was not graded might have been better. */
function fileThatCounts(files: readonly GradedFile[]): GradedFile {
  const best = files.reduce((best, file) => (isBetter(file, best) ? file : best))
  return files.find(({ limit }) => limit && !settlesMark(best.row, limit)) ?? best
}

/** A template or a helper file beside the student's own protocol must not take its place. */
function isBetter(a: GradedFile, b: GradedFile): boolean {
  const isOwnWork = ({ row, text = '' }: GradedFile): boolean =>
    row.unchanged === null && PROTOCOL_NAMES.test(text)
  if (isOwnWork(a) !== isOwnWork(b)) return isOwnWork(a)
  if (passedCount(a.row) !== passedCount(b.row)) return passedCount(a.row) > passedCount(b.row)
  if (a.submission.isLate !== b.submission.isLate) return b.submission.isLate
  return !a.submission.isSpare && Boolean(b.submission.isSpare)
}

/** A test's column has 1 if it passed, and otherwise 0. The marks of a script that was not graded are empty. */
export function gradebookCsv(marks: readonly Mark[], testNames: readonly string[]): string {
  const lines = marks.map(({ row, fileCount }): CsvValue[] => {
    const passes = testNames.map((test) =>
      Number(row.tests.some(({ name, status }) => name === test && status === 'passed')),
    )
    const notes = notesOf(row)
    if (fileCount > 1 && !row.limit) notes.push(`best of ${fileCount} files`)
    return [
      asCell(row.student),
      asCell(row.studentId ?? ''),
      row.file,
      ...[passedCount(row), ...passes].map((mark) => (row.limit ? null : mark)),
      notes.join('; '),
      row.reason,
    ]
  })
  const headings = ['Student', 'ID', 'File', 'Passed', ...testNames, 'Note', 'Reason']
  return `\ufeff${spreadsheetLines([headings, ...lines]).join('\n')}\n`
}

function asCell(text: string): CsvValue {
  return PLAIN_NUMBER.test(text) ? Number(text) : text
}
