/** Converts values to strings: as JavaScript does, and as a console shows them. */
import { MAX_VALUE_DEPTH } from './limits.ts'
import { checkStringLength, type Machine, spend } from './machine.ts'
import { fail, type SourceRange } from './script-error.ts'
import { Closure, failWrongType, isList, isPrimitive, type List, type Value } from './value.ts'

/** Like `String(value)`. */
export function toText(value: Value, machine: Machine, at: SourceRange, depth = 0): string {
  if (isPrimitive(value)) return String(value)
  if (value instanceof Closure) return failWrongType(value, 'text', at)
  return isList(value) ? joinList(value, ',', machine, at, depth) : Object.prototype.toString.call(value)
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
    text = checkStringLength(text + toText(list[i] ?? '', machine, at, depth + 1), at)
  }
  return text
}

const MAX_LOG_LENGTH = 500

/** Formats the arguments of `console.log`. It stops at a fixed length, even if a value contains itself. */
export function formatLogLine(values: readonly Value[]): string {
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
    if (isPrimitive(value)) text += typeof value === 'string' ? `'${value}'` : String(value)
    else if (value instanceof Closure) text += 'function'
    else if (isList(value)) writeAll<Value>('[', value, ']', write)
    else if (value instanceof Set) writeAll('Set {', value, '}', write)
    else if (value instanceof Map) writeAll('Map {', value, '}', writeMapEntry)
    else writeAll('{', Object.entries(value), '}', writeField)
  }
  for (const [i, value] of values.entries()) {
    if (i > 0) text += ' '
    if (typeof value === 'string') text += value
    else write(value)
    if (text.length > MAX_LOG_LENGTH) return `${text.slice(0, MAX_LOG_LENGTH)}…`
  }
  return text
}
