/** Reads and writes the entries of lists and objects. Only own data is visible, so no prototype can be reached. */
import { allocate, checkListLength, type Machine, noteWrite, spend } from './machine.ts'
import { fail, type SourceRange } from './script-error.ts'
import {
  expectInteger,
  expectNumber,
  expectPrimitive,
  type Fields,
  failWrongType,
  isCollection,
  isList,
  isNullish,
  isRecordValue,
  isTable,
  type List,
  toIndex,
  type Value,
  valueKind,
} from './value.ts'

/** Reads `owner[key]`. Unlike in JavaScript, reading past the end of a list is an error. */
export function readEntry(owner: Value, key: Value, at: SourceRange): Value {
  if (isList(owner) || typeof owner === 'string') {
    if (key === 'length') return owner.length
    const index = indexIn(owner, key, at)
    return index < owner.length ? owner[index] : fail(at, 'no-entry', { index, length: owner.length })
  }
  if (isRecordValue(owner)) {
    const name = fieldName(key, at)
    return Object.hasOwn(owner, name) ? owner[name] : undefined
  }
  if (key === 'size' && isCollection(owner)) return owner.size
  return failAccess(
    owner,
    key === 'length' ? '.size' : owner instanceof Map ? '.get(key)' : '.has(value)',
    at,
  )
}

export function writeEntry(owner: Value, key: Value, value: Value, machine: Machine, at: SourceRange): void {
  if (isTable(owner)) {
    const index = indexIn(owner, key, at)
    if (index >= owner.length) fail(at, 'no-entry', { index, length: owner.length })
    owner[index] = expectNumber(value, at)
  } else if (Array.isArray(owner)) {
    if (key === 'length') resize(owner, expectInteger(value, 0, Number.MAX_SAFE_INTEGER, at), machine, at)
    else {
      const index = indexIn(owner, key, at)
      if (index >= owner.length) resize(owner, index + 1, machine, at)
      owner[index] = value
    }
  } else if (isRecordValue(owner)) owner[fieldName(key, at)] = value
  else failAccess(owner, owner instanceof Map ? '.set(key, value)' : '.add(value)', at)
  noteWrite(machine, owner, key, at)
}

export function deleteEntry(owner: Value, key: Value, at: SourceRange): boolean {
  if (Array.isArray(owner)) return delete owner[indexIn(owner, key, at)]
  if (isTable(owner)) return fail(at, 'wrong-access', { found: 'table', write: 'list[member] = ABSENT' })
  return isRecordValue(owner) ? delete owner[fieldName(key, at)] : failAccess(owner, '.delete(key)', at)
}

export function hasEntry(owner: Value, key: Value, at: SourceRange): boolean {
  if (!isList(owner) && !isRecordValue(owner)) return failAccess(owner, '.has(key)', at)
  return Object.hasOwn(owner, fieldName(key, at))
}

/** Like `Object.keys`, but `null` and `undefined` have none, as in a spread or a `for…in`. */
export function keysOf(owner: Value, machine: Machine, at: SourceRange): string[] {
  if (isCollection(owner)) return failAccess(owner, '.keys(), .values(), .entries()', at)
  const keys = isNullish(owner) ? [] : Object.keys(owner)
  allocate(machine, isList(owner) ? owner.length : keys.length, at)
  return keys
}

/** Like `Object.assign` with one source. */
export function assignFields(target: Value, source: Value, machine: Machine, at: SourceRange): void {
  for (const key of keysOf(source, machine, at)) writeEntry(target, key, (source as Fields)[key], machine, at)
}

export function expectIterable(value: Value, at: SourceRange): Iterable<Value> {
  if (isList(value) || isCollection(value) || typeof value === 'string') return value
  if (isRecordValue(value)) return fail(at, 'wrong-access', { found: 'record', write: 'Object.entries(…)' })
  return failWrongType(value, 'list', at)
}

/** Like `[...value]`. */
export function toList(value: Value, machine: Machine, at: SourceRange): Value[] {
  const list = [...expectIterable(value, at)]
  allocate(machine, list.length, at)
  return list
}

/** Converts a key to a field's name. Assigning to `__proto__` would replace the prototype. */
export function fieldName(key: Value, at: SourceRange): string | number {
  if (key === '__proto__') fail(at, 'not-in-language')
  return typeof key === 'string' || typeof key === 'number' ? key : String(expectPrimitive(key, 'text', at))
}

function indexIn(list: List | string, key: Value, at: SourceRange): number {
  const index = toIndex(key)
  if (typeof index === 'number')
    return Number.isInteger(index) && index >= 0
      ? index
      : fail(at, 'no-entry', { index, length: list.length })
  if (key === 'size') return fail(at, 'wrong-access', { found: valueKind(list), write: '.length' })
  return typeof key === 'string' ? failWrongType(list, 'record', at) : failWrongType(key, 'number', at)
}

function resize(list: Value[], length: number, machine: Machine, at: SourceRange): void {
  checkListLength(length, at)
  spend(machine, Math.max(0, length - list.length), at)
  list.length = length
}

/** JavaScript lets a Map be used like an object, but silently ignores its entries. */
function failAccess(owner: Value, write: string, at: SourceRange): never {
  if (isCollection(owner)) return fail(at, 'wrong-access', { found: valueKind(owner), write })
  return failWrongType(owner, 'record', at)
}
