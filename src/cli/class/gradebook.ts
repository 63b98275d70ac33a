/** Sums up a class by student: whose scripts are identical, which file counts, and the CSV for a gradebook. */
import { type CsvValue, spreadsheetLines } from '../../experiments/csv.ts'
import { labelOf, notesOf, passedCount, type Row, type StudentRow } from '../grade-report.ts'
import type { Student } from './students.ts'

export interface GradedFile {
  readonly student: Student
  readonly row: Row
  /** The script, or the file's text if it holds none. Absent if the file is unreadable. */
  readonly text: string | undefined
}

export interface Mark {
  readonly row: StudentRow
  /** How many of the student's files were graded. */
  readonly fileCount: number
}

/** An id that a spreadsheet shows as it is, and that a gradebook can therefore match. */
const PLAIN_NUMBER = /^[1-9]\d{0,10}$/

/** Adds the student to each row, and the other students who handed in the same script. */
export function studentRows(files: readonly GradedFile[]): StudentRow[] {
  const authors = new Map<string | undefined, Set<Student>>()
  for (const { student, text } of files)
    if (text !== undefined) authors.set(text, (authors.get(text) ?? new Set<Student>()).add(student))
  return files.map(({ student, row, text }) => ({
    ...row,
    student: student.name,
    studentId: student.id,
    identicalTo: [...(authors.get(text) ?? [])]
      .filter((other) => other !== student)
      .map(({ name, id }) => labelOf(name, id)),
  }))
}

/** Returns one mark for each student: that of the file that passes the most tests. */
export function marksOf(files: readonly GradedFile[]): Mark[] {
  const byStudent = new Map<Student, { readonly best: number; readonly fileCount: number }>()
  for (const [index, file] of files.entries()) {
    const { best, fileCount } = byStudent.get(file.student) ?? { best: index, fileCount: 0 }
    const isBest = isBetter(file, files[best] as GradedFile)
    byStudent.set(file.student, { best: isBest ? index : best, fileCount: fileCount + 1 })
  }
  const rows = studentRows(files)
  return [...byStudent.values()].map(({ best, fileCount }) => ({ row: rows[best] as StudentRow, fileCount }))
}

/** A template or a helper file beside the student's own protocol must not take its place. */
function isBetter(a: GradedFile, b: GradedFile): boolean {
  const isOwnWork = ({ row, text = '' }: GradedFile): boolean =>
    row.unchanged === null && /memberList|onRound|onMessage/.test(text)
  if (isOwnWork(a) !== isOwnWork(b)) return isOwnWork(a)
  return passedCount(a.row) > passedCount(b.row)
}

/** A test's column has 1 if it passed, and otherwise 0. */
export function gradebookCsv(marks: readonly Mark[], testNames: readonly string[]): string {
  const lines = marks.map(({ row, fileCount }): CsvValue[] => [
    asCell(row.student),
    asCell(row.studentId ?? ''),
    row.file,
    passedCount(row),
    ...testNames.map((test) =>
      Number(row.tests.some(({ name, status }) => name === test && status === 'passed')),
    ),
    [...notesOf(row), ...(fileCount > 1 ? [`best of ${fileCount} files`] : [])].join('; '),
    row.reason,
  ])
  const headings = ['Student', 'ID', 'File', 'Passed', ...testNames, 'Note', 'Reason']
  return `\ufeff${spreadsheetLines([headings, ...lines]).join('\n')}\n`
}

function asCell(text: string): CsvValue {
  return PLAIN_NUMBER.test(text) ? Number(text) : text
}
