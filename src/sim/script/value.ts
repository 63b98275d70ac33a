/**
 * The teaching language's values. All are data that structured clone and checkpoints can copy, and none gives access
 * to JavaScript's own objects.
 */

import { MAX_STRING_LENGTH, MAX_VALUE_DEPTH } from './limits.ts'
import { fail, type SourceRange } from './script-error.ts'

type Primitive = undefined | null | boolean | number | string

export type Value = Primitive | Value[] | Table | Fields | Map<Value, Value> | Set<Value> | Closure

/** A list with one number per member. */
export type Table = Float64Array

export type List = Value[] | Table

export interface Fields {
  [name: string]: Value
}

/** Starts the keys under which the interpreter keeps its own data in a value. A script can neither use nor list them. */
export const HIDDEN = '\0#'
/** The key of an instance's class. */
export const CLASS = '\0#class'
/** The key of an error's built-in class, such as 'TypeError'. */
export const ERROR = '\0#error'
export const CODE_ID = '\0#code'
export const FRAME = '\0#frame'
export const MEMBERS = '\0#members'

/** A frame of local variables, by slot. Slot 0 holds the enclosing frame. */
export type Locals = Value[]

/** A compiled function or class. It belongs to the program, so a node's state refers to it by id. */
export interface Code {
  readonly id: number
  readonly name: string
  /** The number of frames around the one that its closures hold. */
  readonly depth: number
  /** The variables that it uses of that frame, and of those around it. */
  readonly captures: Iterable<{ readonly depth: number; readonly slot: number }>
  readonly call: (closure: Closure, args: readonly Value[], at: SourceRange, receiver: Value) => Value
  /** Creates an instance of `target`, which is this class or a subclass. Absent if `new` cannot be used. */
  readonly construct?:
    | ((closure: Closure, args: readonly Value[], at: SourceRange, target: Closure) => Value)
    | undefined
  /** The methods that a class gives its instances. */
  readonly methodNames?: readonly string[]
  /** The only closure of a top-level or built-in function, which all nodes share. */
  shared?: Closure
}

/** A method, an inherited static field, or a getter and a setter. */
export interface Member {
  value?: Value
  get?: Closure
  set?: Closure
}

export interface ClassMembers {
  readonly ofInstance: Map<string, Member>
  readonly ofClass: Map<string, Member>
  readonly staticFields: Fields
  readonly parent: Closure | undefined
}

/**
 * A function or class as a value. It is no function of the host, so the host never calls it as `toJSON` or `valueOf`.
 * A structured clone keeps all but its code, which `reviveFunctions` finds again.
 */
export class Closure {
  readonly #code: Code
  readonly [CODE_ID]: number
  readonly [FRAME]: Locals
  /** Only a class has members. */
  readonly [MEMBERS]: ClassMembers | undefined

  constructor(code: Code, frame: Locals, members?: ClassMembers) {
    this.#code = code
    this[CODE_ID] = code.id
    this[FRAME] = frame
    this[MEMBERS] = members
  }

  get code(): Code {
    return this.#code
  }

  call(args: readonly Value[], at: SourceRange, receiver?: Value): Value {
    return this.#code.call(this, args, at, receiver)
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

/** Returns the class that an object was created with, if any. */
export function classOf(fields: Fields): Closure | undefined {
  const tag = fields[CLASS]
  return tag instanceof Closure ? tag : undefined
}

/** Whether a value is or contains a function, a class or an instance, which refers to its class. */
export function holdsClosure(value: Value): boolean {
  // Iterating a Set also visits what is added to it meanwhile.
  const parts = new Set([value])
  for (const part of parts) {
    if (part instanceof Closure) return true
    if (isPrimitive(part) || isTable(part)) continue
    for (const entry of isCollection(part) ? part : Object.values(part))
      if (!isPrimitive(entry)) parts.add(entry)
  }
  return false
}

export function isHidden(key: string): boolean {
  return key.startsWith(HIDDEN)
}

/** Whether an object is an instance or an error. No other has hidden keys. */
export function hasHiddenKeys(fields: Fields): boolean {
  return classOf(fields) !== undefined || fields[ERROR] !== undefined
}

/** Returns an instance as a plain object, without its class and its private fields. */
export function publicFieldsOf(instance: Fields): Fields {
  return Object.fromEntries(Object.entries(instance).filter(([key]) => !isHidden(key)))
}

const MAX_INDEX_LENGTH = '-2147483648'.length

/** Converts a key such as '3', as `Object.keys` returns it, to its number. Leaves any other value as it is. */
export function toIndex(key: Value): Value {
  if (typeof key !== 'string' || key.length > MAX_INDEX_LENGTH) return key
  return String(Number(key) | 0) === key ? Number(key) : key
}

interface CopyRules {
  /** What becomes of `undefined`. */
  readonly noValue?: null | undefined
  /** Whether an error stays one, whatever its name. */
  readonly keepsErrors?: boolean
  /** Returns what stands for a function or an instance in the copy. */
  readonly replace?: (value: Closure | Fields) => Value
}

/**
 * Deep-copies a value. `spend` is called before each container is copied, and may end the program. By default, as
 * with `structuredClone`, an instance becomes a plain object, and a function is an error.
 */
export function copyValue(
  value: unknown,
  at: SourceRange,
  spend: (entries: number) => void,
  { noValue, keepsErrors, replace }: CopyRules = {},
): Value {
  const copy = (one: unknown, depth: number): Value => {
    if (typeof one === 'number' || typeof one === 'string' || typeof one === 'boolean' || one === null)
      return one
    if (typeof one !== 'object') return noValue
    if (depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'value' })
    if (one instanceof Float64Array) {
      spend(one.length)
      return one.slice()
    }
    if (Array.isArray(one)) {
      spend(one.length)
      return one.map((item) => copy(item, depth + 1))
    }
    if (one instanceof Closure) return replace ? replace(one) : fail(at, 'stored-function')
    if (one instanceof Set) return new Set(copy([...one], depth) as Value[])
    if (one instanceof Map) {
      spend(one.size)
      return new Map(Array.from(one, ([key, item]) => [copy(key, depth + 1), copy(item, depth + 1)]))
    }
    const original = one as Fields
    const isPlain = !hasHiddenKeys(original)
    if (!isPlain && replace && classOf(original)) return replace(original)
    const fields = isPlain ? { ...original } : publicFieldsOf(original)
    const values = Object.values(fields)
    spend(values.length)
    // A member list has only numbers, and turning its keys into strings is slow.
    if (values.some((item) => typeof item !== 'number'))
      for (const name of Object.keys(fields)) fields[name] = copy(fields[name], depth + 1)
    if (!isPlain && keepsErrors && original[ERROR]) fields[ERROR] = original[ERROR]
    return fields
  }
  return copy(value, 0)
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
  if (typeof value === 'string') return expectString(value, at)
  return isPrimitive(value) ? value : failWrongType(value, wanted, at)
}

export function expectFunction(value: Value, at: SourceRange): Closure {
  return value instanceof Closure ? value : failWrongType(value, 'function', at)
}

/** Checks for a string that is short enough to search for, convert or hash in one step. */
export function expectString(value: Value, at: SourceRange): string {
  if (typeof value !== 'string') return failWrongType(value, 'text', at)
  return value.length > MAX_STRING_LENGTH
    ? fail(at, 'too-large', { what: 'text', maximum: MAX_STRING_LENGTH })
    : value
}

/** Checks a key of a Map, or an entry of a Set. */
export function expectKey(value: Value, at: SourceRange): Value {
  return typeof value === 'string' ? expectString(value, at) : value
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
