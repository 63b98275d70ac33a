/**
 * The teaching language's values: plain data that structured clone and checkpoints can copy. Functions are
 * not values, and no value gives access to JavaScript's own objects.
 */

import { MAX_STATE_ENTRIES, MAX_VALUE_DEPTH } from './limits.ts'
import { fail, type SourceRange } from './script-error.ts'

export type Value = null | boolean | number | string | Value[] | Table | Fields

/** A list with one number per member. */
export type Table = Float64Array

export interface Fields {
  [name: string]: Value
}

type ValueKind = 'nothing' | 'truth' | 'number' | 'text' | 'list' | 'table' | 'record'

export function valueKind(value: Value): ValueKind {
  if (value === null) return 'nothing'
  if (typeof value === 'boolean') return 'truth'
  if (typeof value === 'number') return 'number'
  if (typeof value === 'string') return 'text'
  if (Array.isArray(value)) return 'list'
  return value instanceof Float64Array ? 'table' : 'record'
}

export function isTable(value: Value): value is Table {
  return value instanceof Float64Array
}

export function isRecordValue(value: Value): value is Fields {
  return valueKind(value) === 'record'
}

/**
 * Deep-copies a value; anything that is not a value of the language becomes null. `spend` is called before
 * each container is copied, and may end the program.
 */
export function copyValue(value: unknown, at: SourceRange, spend: (entries: number) => void): Value {
  const copy = (one: unknown, depth: number): Value => {
    if (typeof one === 'number' || typeof one === 'string' || typeof one === 'boolean') return one
    if (typeof one !== 'object' || one === null) return null
    if (depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'value' })
    if (one instanceof Float64Array) {
      spend(one.length)
      return one.slice()
    }
    if (Array.isArray(one)) {
      spend(one.length)
      return one.map((item) => copy(item, depth + 1))
    }
    const fields = Object.entries(one)
    spend(fields.length)
    return Object.fromEntries(fields.map(([name, field]) => [name, copy(field, depth + 1)]))
  }
  return copy(value, 0)
}

/**
 * Ends a program whose state is too large or too deeply nested. Shared values count each time they occur,
 * which bounds any later traversal.
 */
export function checkStateSize(values: readonly Value[], at: SourceRange): void {
  let size = 0
  const add = (value: Value, depth: number): void => {
    if (typeof value !== 'object' || value === null) return
    const entries = isTable(value) ? [] : Object.values(value)
    size += isTable(value) ? value.length : entries.length + 1
    if (size > MAX_STATE_ENTRIES || depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'state' })
    for (const entry of entries) add(entry, depth + 1)
  }
  for (const value of values) add(value, 0)
}

// Run-time type checks. A value of the wrong type ends the program.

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
export function failWrongType(value: Value, expected: ValueKind, at: SourceRange): never {
  return fail(at, 'wrong-kind', { found: valueKind(value), wanted: expected })
}
