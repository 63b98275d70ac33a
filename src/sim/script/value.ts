/**
 * The teaching language's values. All but functions are plain data that structured clone and checkpoints can
 * copy, and none gives access to JavaScript's own objects.
 */

import { MAX_STATE_ENTRIES, MAX_VALUE_DEPTH } from './limits.ts'
import { fail, type SourceRange } from './script-error.ts'

type Primitive = undefined | null | boolean | number | string

export type Value = Primitive | Value[] | Table | Fields | Map<Value, Value> | Set<Value> | Closure

/** A list with one number per member. */
export type Table = Float64Array

export type List = Value[] | Table

export interface Fields {
  [name: string]: Value
}

type Call = (args: readonly Value[], at: SourceRange) => Value

/**
 * A function as a value. It is no function of the host, so the host never calls it as `toJSON` or `valueOf`. Its
 * fields are private, so that the state of a node that crashed while holding one can still be cloned.
 */
export class Closure {
  readonly #source: SourceRange
  readonly #call: Call

  constructor(source: SourceRange, call: Call) {
    this.#source = source
    this.#call = call
  }

  get source(): SourceRange {
    return this.#source
  }

  call(args: readonly Value[], at: SourceRange): Value {
    return this.#call(args, at)
  }
}

export type ValueKind =
  | 'undefined'
  | 'nothing'
  | 'truth'
  | 'number'
  | 'text'
  | 'list'
  | 'table'
  | 'record'
  | 'map'
  | 'set'
  | 'function'

export function valueKind(value: Value): ValueKind {
  if (value === undefined) return 'undefined'
  if (value === null) return 'nothing'
  if (typeof value === 'boolean') return 'truth'
  if (typeof value === 'number') return 'number'
  if (typeof value === 'string') return 'text'
  if (Array.isArray(value)) return 'list'
  if (isTable(value)) return 'table'
  if (value instanceof Map) return 'map'
  if (value instanceof Set) return 'set'
  return value instanceof Closure ? 'function' : 'record'
}

export function isNullish(value: Value): value is null | undefined {
  return value === null || value === undefined
}

export function isPrimitive(value: Value): value is Primitive {
  return typeof value !== 'object' || value === null
}

export function isTable(value: Value): value is Table {
  return value instanceof Float64Array
}

export function isList(value: Value): value is List {
  return Array.isArray(value) || isTable(value)
}

export function isCollection(value: Value): value is Map<Value, Value> | Set<Value> {
  return value instanceof Map || value instanceof Set
}

export function isRecordValue(value: Value): value is Fields {
  if (typeof value !== 'object' || value === null) return false
  // The first test is only a shortcut: a script's object may have a field of that name.
  return value.constructor === Object || valueKind(value) === 'record'
}

/** Converts a key such as '3', as `Object.keys` returns it, to its number. Leaves any other value as it is. */
export function toIndex(key: Value): Value {
  return typeof key === 'string' && String(Number(key) | 0) === key ? Number(key) : key
}

/**
 * Deep-copies a value. `spend` is called before each container is copied, and may end the program. `replace`
 * decides what becomes of `undefined` and of functions; by default, a function is an error.
 */
export function copyValue(
  value: unknown,
  at: SourceRange,
  spend: (entries: number) => void,
  replace = (closure?: Closure): Value => closure && fail(at, 'stored-function'),
): Value {
  const copy = (one: unknown, depth: number): Value => {
    if (typeof one === 'number' || typeof one === 'string' || typeof one === 'boolean' || one === null)
      return one
    if (typeof one !== 'object') return replace()
    if (depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'value' })
    if (one instanceof Float64Array) {
      spend(one.length)
      return one.slice()
    }
    if (Array.isArray(one)) {
      spend(one.length)
      return one.map((item) => copy(item, depth + 1))
    }
    if (one instanceof Closure) return replace(one)
    if (one instanceof Set) return new Set(copy([...one], depth) as Value[])
    if (one instanceof Map) {
      spend(one.size)
      return new Map(Array.from(one, ([key, item]) => [copy(key, depth + 1), copy(item, depth + 1)]))
    }
    const fields: Record<string, unknown> = { ...one }
    const values = Object.values(fields)
    spend(values.length)
    // A member list has only numbers, and turning its keys into strings is slow.
    if (values.some((item) => typeof item !== 'number'))
      for (const name of Object.keys(fields)) fields[name] = copy(fields[name], depth + 1)
    return fields as Fields
  }
  return copy(value, 0)
}

/**
 * Ends a program whose state holds a function, or is too large or too deeply nested. Shared values count each
 * time they occur, which bounds any later traversal.
 */
export function checkState(values: readonly Value[], at: SourceRange): void {
  let size = 0
  const add = (value: Value, depth: number): void => {
    if (isPrimitive(value)) return
    if (value instanceof Closure) fail(value.source, 'stored-function')
    const entries = isTable(value) ? [] : partsOf(value)
    size += isTable(value) ? value.length : entries.length + 1
    if (size > MAX_STATE_ENTRIES || depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'state' })
    for (const entry of entries) if (typeof entry === 'object') add(entry, depth + 1)
  }
  for (const value of values) add(value, 0)
}

function partsOf(value: Exclude<Value, Primitive>): readonly Value[] {
  if (Array.isArray(value)) return value
  if (value instanceof Map) return [...value.keys(), ...value.values()]
  return value instanceof Set ? [...value] : Object.values(value)
}

// Run-time type checks. A value of the wrong type ends the program.

export function expectNumber(value: Value, at: SourceRange): number {
  return typeof value === 'number' ? value : failWrongType(value, 'number', at)
}

/** Converts a primitive as JavaScript does. One that would become NaN is an error. */
export function toNumber(value: Value, at: SourceRange): number {
  if (typeof value === 'number') return value
  const number = Number(expectPrimitive(value, 'number', at))
  return Number.isNaN(number) ? failWrongType(value, 'number', at) : number
}

export function expectPrimitive(value: Value, wanted: ValueKind, at: SourceRange): Primitive {
  return isPrimitive(value) ? value : failWrongType(value, wanted, at)
}

export function expectFunction(value: Value, at: SourceRange): Closure {
  return value instanceof Closure ? value : failWrongType(value, 'function', at)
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
