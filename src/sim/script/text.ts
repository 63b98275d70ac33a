/** Converts values to strings: as JavaScript does, and as a console shows them. */
import { conversionOf } from './class-members.ts'
import { MAX_VALUE_DEPTH } from './limits.ts'
import { allocateString, callDeeper, checkStringLength, type Machine, spend } from './machine.ts'
import { readEntry } from './member-access.ts'
import { fail, type SourceRange } from './script-error.ts'
import {
  Closure,
  classOf,
  ERROR,
  expectInteger,
  failWrongType,
  hasHiddenKeys,
  isList,
  isPrimitive,
  isRecordValue,
  type List,
  MEMBERS,
  publicFieldsOf,
  type Value,
} from './value.ts'

/** Like `String(value)`. */
export function toText(value: Value, machine: Machine, at: SourceRange, depth = 0): string {
  if (isPrimitive(value)) return String(value)
  if (value instanceof Closure) return failWrongType(value, 'text', at)
  if (isList(value)) return joinList(value, ',', machine, at, depth)
  const method = conversionOf(value, 'toString')
  if (method) {
    const text = callDeeper(machine, 1 + depth, at, () => method.call([], at, value))
    return isPrimitive(text) ? String(text) : failWrongType(text, 'text', at)
  }
  return defaultText(value, machine, at, depth)
}

/** Like the `toString` that an object inherits from JavaScript. */
export function defaultText(value: Value, machine: Machine, at: SourceRange, depth = 0): string {
  if (!errorClassOf(value)) return Object.prototype.toString.call(value)
  const textOf = (key: string, fallback: string): string => {
    const part = readEntry(value, key, machine, at)
    if (part === undefined) return fallback
    // As a list's entry, an object counts towards the limits on steps and nesting.
    return isPrimitive(part) ? String(part) : joinList([part], '', machine, at, depth)
  }
  const name = textOf('name', 'Error')
  const message = textOf('message', '')
  return allocateString(machine, name && message ? `${name}: ${message}` : name + message, at)
}

/** Returns the built-in class of an error. One that has come in a message is known only by its fields. */
export function errorClassOf(value: Value): string | undefined {
  if (!isRecordValue(value)) return undefined
  const { name, message, [ERROR]: className } = value
  if (typeof className === 'string') return className
  const isError = typeof name === 'string' && name.endsWith('Error') && typeof message === 'string'
  return isError && !classOf(value) ? name : undefined
}

export function joinList(
  list: List,
  separator: string,
  machine: Machine,
  at: SourceRange,
  depth = 0,
): string {
  if (depth > MAX_VALUE_DEPTH) fail(at, 'too-large', { what: 'list' })
  spend(machine, list.length, at)
  let text = ''
  for (let i = 0; i < list.length; i++) {
    if (i > 0) text += separator
    text += toText(list[i] ?? '', machine, at, depth + 1)
    checkStringLength(text.length, at)
  }
  return allocateString(machine, text, at)
}

/** Like `value.toString(radix)`. Engines agree only on safe integers, so the fraction is written here. */
export function toRadix(value: number, radix: number, at: SourceRange): string {
  if (radix === 10 || !Number.isFinite(value)) return String(value)
  if (value < 0) return `-${toRadix(-value, radix, at)}`
  const whole = expectInteger(Math.floor(value), 0, Number.MAX_SAFE_INTEGER, at)
  let digits = ''
  let rest = value - whole
  for (let precision = (value * Number.EPSILON) / 2; rest > precision; precision *= radix) {
    rest *= radix
    digits += Math.floor(rest).toString(radix)
    checkStringLength(digits.length, at)
    rest %= 1
  }
  return whole.toString(radix) + (digits && `.${digits}`)
}

const MAX_LOG_LENGTH = 500

/** Formats the arguments of `console.log`. It stops at a fixed length, even if a value contains itself. */
export function formatLogLine(values: readonly Value[], charge?: (steps: number) => void): string {
  let text = ''
  const writeAll = <T>(
    open: string,
    items: Iterable<T>,
    close: string,
    writeItem: (item: T) => void,
  ): void => {
    text += open
    let separator = ''
    for (const item of items) {
      if (text.length > MAX_LOG_LENGTH) return
      text += separator
      separator = ', '
      writeItem(item)
    }
    text += close
  }
  const writeMapEntry = ([key, value]: [Value, Value]): void => {
    write(key)
    text += ' => '
    write(value)
  }
  const writeField = ([name, value]: [string, Value]): void => {
    text += `${name}: `
    write(value)
  }
  const write = (value: Value): void => {
    charge?.(1)
    if (isPrimitive(value)) text += typeof value === 'string' ? `'${value}'` : String(value)
    else if (value instanceof Closure) text += value[MEMBERS] ? `class ${value.code.name}` : 'function'
    else if (isList(value)) writeAll<Value>('[', value, ']', write)
    else if (value instanceof Set) writeAll('Set {', value, '}', write)
    else if (value instanceof Map) writeAll('Map {', value, '}', writeMapEntry)
    else {
      const type = classOf(value)
      const fields = Object.entries(hasHiddenKeys(value) ? publicFieldsOf(value) : value)
      charge?.(fields.length)
      writeAll(type?.code.name ? `${type.code.name} {` : '{', fields, '}', writeField)
    }
  }
  for (const [i, value] of values.entries()) {
    if (i > 0) text += ' '
    if (typeof value === 'string') text += value
    else write(value)
    if (text.length > MAX_LOG_LENGTH) return `${text.slice(0, MAX_LOG_LENGTH)}…`
  }
  return text
}
