/** Run-time type checks. A value of the wrong type ends the program. */
import { fail, type SourceRange } from './failure.ts'
import { isTable, type Table, type Value, type ValueKind, valueKind } from './value.ts'

export function expectNumber(value: Value, at: SourceRange): number {
  return typeof value === 'number' ? value : failWrongType(value, 'number', at)
}

export function expectString(value: Value, at: SourceRange): string {
  return typeof value === 'string' ? value : failWrongType(value, 'text', at)
}

export function expectList(value: Value, at: SourceRange): Value[] {
  return Array.isArray(value) ? value : failWrongType(value, 'list', at)
}

export function expectTable(value: Value, at: SourceRange): Table {
  return isTable(value) ? value : failWrongType(value, 'table', at)
}

/** Checks for an integer within inclusive bounds. */
export function expectInteger(value: Value, minimum: number, maximum: number, at: SourceRange): number {
  const number = expectNumber(value, at)
  if (!Number.isInteger(number) || number < minimum || number > maximum)
    fail(at, 'not-whole', { value: number, minimum, maximum })
  return number
}

/** Rejects NaN, which the teaching language does not have. */
export function rejectNaN(result: number, at: SourceRange): number {
  return Number.isNaN(result) ? fail(at, 'no-number') : result
}

/** Throws a type error. */
export function failWrongType(value: Value, wanted: ValueKind, at: SourceRange): never {
  return fail(at, 'wrong-kind', { found: valueKind(value), wanted })
}
