/** Finds the students in the sheet that a learning platform exported. */

import { CliError } from '../../../../cli/errors.ts'
import { parseNumber } from '../../../../sim/core/input/number-text.ts'
import type { Platform } from '../class/platforms.ts'
import { labelOf } from '../grade-report.ts'
import type { Sheet } from './sheet.ts'

export interface Roster {
  readonly platform: Platform
  readonly entries: readonly Entry[]
  /** Whether a column is not for marks, as the id, the name and a computed total are not. */
  isReserved(column: number): boolean
  /** Whether a column takes the items of a scale, such as Fail and Pass, instead of points. */
  hasScale(column: number): boolean
  /** Returns the highest mark of a column as it is written, if the sheet states it. */
  maximumOf(column: number): string | null
}

/** A student's row. */
export interface Entry {
  /** Its index among the sheet's rows. */
  readonly index: number
  readonly cells: readonly string[]
  /** In the form that the platform's download has. */
  readonly id: string
  /** Empty if the sheet has no names. */
  readonly name: string
  readonly label: string
}

interface Format {
  readonly platform: Platform
  /** Returns the columns of the id and of the name's parts, or null for another platform's sheet. */
  columnsIn(sheet: Sheet): { readonly id: number; readonly name: readonly number[] } | null
  /** What the sheet has before an id. */
  readonly idPrefix?: RegExp
  maximumIn(sheet: Sheet, column: number): string | undefined
  isReadOnly?(sheet: Sheet, column: number): boolean
  hasScale?(sheet: Sheet, column: number): boolean
}

/** The word is translated, as are Moodle's headings. */
const MOODLE_IDENTIFIER = /^(\D+)\d+$/
/** The heading of a mark ends in the number of its column. */
const BLACKBOARD_HEADING = /\|\d+$/
/** Canvas translates "(read only)". */
const CANVAS_READ_ONLY = /^[(（].+[)）]$/
const DIGIT = /\p{Nd}/u

/** What the platforms export about a student, besides the id and the name that we match. */
const RESERVED_HEADINGS = [
  ...['SIS User ID', 'SIS Login ID', 'Integration ID', 'Root Account', 'Section'], // Canvas
  ...['Username', 'Email', 'End-of-Line Indicator'], // Brightspace
  ...['Student ID', 'Last Access', 'Availability'], // Blackboard
  ...['ID number', 'Email address', 'Status', 'Group', 'Maximum Grade', 'Grade can be changed'], // Moodle
  ...['Last modified (submission)', 'Last modified (grade)', 'Scale'],
]

/** The first that fits counts. */
const FORMATS: readonly Format[] = [
  {
    platform: 'Canvas',
    columnsIn(sheet) {
      const [id] = columnsCalled(sheet, 'ID')
      const name = columnsCalled(sheet, 'Student', 'FirstName', 'LastName')
      return id !== undefined && name.length > 0 ? { id, name } : null
    },
    maximumIn: (sheet, column) => canvasCellAbove(sheet, column, DIGIT),
    isReadOnly: (sheet, column) => canvasCellAbove(sheet, column, CANVAS_READ_ONLY) !== undefined,
  },
  {
    platform: 'Brightspace',
    columnsIn(sheet) {
      const [id] = columnsCalled(sheet, 'OrgDefinedId', 'Username')
      const isBrightspace = columnsCalled(sheet, 'OrgDefinedId', 'End-of-Line Indicator').length > 0
      if (!isBrightspace || id === undefined) return null
      const name = columnsCalled(sheet, 'First Name', 'Last Name')
      if (name.length < 2)
        throw new CliError(
          "Brightspace's students are matched by name. Export the grades again, with First Name and Last Name.",
        )
      return { id, name }
    },
    idPrefix: /^#/,
    maximumIn: ({ headings }, column) => /MaxPoints:([^\p{L}>]+)/u.exec(headings[column] ?? '')?.[1],
  },
  {
    platform: 'Blackboard',
    columnsIn(sheet) {
      const [id] = columnsCalled(sheet, 'Username')
      // In another language, the columns keep their order.
      if (id === undefined)
        return sheet.headings.some((heading) => BLACKBOARD_HEADING.test(heading))
          ? { id: 2, name: [1, 0] }
          : null
      const isMoodle = columnsCalled(sheet, 'Identifier', 'ID number').length > 0
      return isMoodle ? null : { id, name: columnsCalled(sheet, 'First Name', 'Last Name') }
    },
    maximumIn: ({ headings }, column) =>
      /\[[^\]:]+: ([^[\]\p{Nd}]*\p{Nd}[^\p{L}[\]]*)[^[]*$/u.exec(headings[column] ?? '')?.[1],
  },
  {
    platform: 'Moodle',
    columnsIn({ headings, rows }) {
      const words = new Set(rows.flatMap(([first]) => (first ? [MOODLE_IDENTIFIER.exec(first)?.[1]] : [])))
      if (words.size !== 1 || words.has(undefined)) return null
      // With anonymous marking, there are no names.
      return { id: 0, name: headings[1] === 'Status' ? [] : [1] }
    },
    idPrefix: /^\D+/,
    maximumIn: ({ rows }, column) => rows[0]?.[column + 1],
    // A scale takes the place of the maximum. In any language, each of its items has a line.
    hasScale: ({ headings, rows }, column) =>
      headings[column + 1] === 'Scale' || /[\r\n]/.test(rows[0]?.[column + 1] ?? ''),
  },
]

/**
 * Returns null if no platform exports such a sheet.
 * @throws a `CliError` if the export lacks what is needed to find the students.
 */
export function rosterOf(sheet: Sheet): Roster | null {
  for (const { platform, columnsIn, idPrefix = '', maximumIn, isReadOnly, hasScale } of FORMATS) {
    const columns = columnsIn(sheet)
    if (!columns) continue
    const entries = sheet.rows.flatMap((cells, index) => {
      const id = cells[columns.id] ?? ''
      const name = columns.name
        .map((column) => cells[column])
        .join(' ')
        .trim()
      // Canvas's rows for the points possible and for posting have no id. In Brightspace, a student need not have one.
      const isStudent = id !== '' || (platform === 'Brightspace' && name !== '')
      if (!isStudent) return []
      const label = name ? labelOf(name, id || null) : id
      return { index, cells, id: id.replace(idPrefix, ''), name, label }
    })
    const reserved = [columns.id, ...columns.name, ...columnsCalled(sheet, ...RESERVED_HEADINGS)]
    return {
      platform,
      entries,
      isReserved: (column) => reserved.includes(column) || (isReadOnly?.(sheet, column) ?? false),
      hasScale: (column) => hasScale?.(sheet, column) ?? false,
      maximumOf(column) {
        const text = maximumIn(sheet, column) ?? ''
        return DIGIT.test(text) ? text.trim() : null
      },
    }
  }
  return null
}

/** Reads a number of points. `1,000` gives null, because it is 1 in some languages and 1000 in others. */
export function numberIn(cell: string): number | null {
  const reading = parseNumber(cell, { fractional: true })
  return reading.kind === 'value' && reading.value >= 0 ? reading.value : null
}

/** Canvas describes a column in the rows without an id, such as that of the points possible. */
function canvasCellAbove(sheet: Sheet, column: number, pattern: RegExp): string | undefined {
  const [id = 0] = columnsCalled(sheet, 'ID')
  return sheet.rows.find((cells) => !cells[id] && pattern.test(cells[column] ?? ''))?.[column]
}

/** Returns the columns that exist, in the order of the `names`. */
function columnsCalled({ headings }: Sheet, ...names: readonly string[]): number[] {
  return names
    .map((name) => headings.findIndex((heading) => heading.toLowerCase() === name.toLowerCase()))
    .filter((column) => column >= 0)
}
