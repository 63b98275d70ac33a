/** Reads and writes the entries of lists and objects. Only own data is visible, so no prototype can be reached. */
import { fieldsOf, isFieldName, memberNamed, readMember, writeMember } from './class-members.ts'
import { nearestName } from './hints.ts'
import { allocate, checkListLength, type Machine, noteWrite, spend } from './machine.ts'
import { fail, refuse, type SourceRange } from './script-error.ts'
import {
  CLASS,
  Closure,
  expectInteger,
  expectNumber,
  expectPrimitive,
  expectString,
  type Fields,
  failWrongType,
  hasHiddenKeys,
  isCollection,
  isHidden,
  isList,
  isNullish,
  isRecordValue,
  isTable,
  type List,
  MEMBERS,
  toIndex,
  type Value,
  valueKind,
} from './value.ts'

/** Reads `owner[key]`. */
export function readEntry(owner: Value, key: Value, machine: Machine, at: SourceRange): Value {
  if (isList(owner) || typeof owner === 'string') {
    if (key === 'length') return owner.length
    const index = indexIn(owner, key, at)
    if (index >= 0 && index < owner.length) return owner[index]
    machine.missedRead = { at, index, length: owner.length }
    return undefined
  }
  const fields = fieldsOf(owner)
  if (fields) {
    const name = fieldName(key, at)
    if (Object.hasOwn(fields, name)) return fields[name]
    machine.missedRead = null
    const value = readInherited(owner, name, at)
    if (value === undefined && isFieldName(name)) machine.missedFields.set(name, { at, owner })
    return value
  }
  if (key === 'size' && isCollection(owner)) return owner.size
  if (isCollection(owner) && key !== 'length') rejectMisspeltLength(owner, key, 'size', at)
  return failAccess(
    owner,
    key === 'length' ? '.size' : owner instanceof Map ? '.get(key)' : '.has(value)',
    at,
  )
}

/** Reads what is no field of an object or class. */
function readInherited(owner: Value, name: string | number, at: SourceRange): Value {
  const member = memberNamed(owner, name)
  if (member) return readMember(owner, member, at)
  if (!(owner instanceof Closure)) return name === 'constructor' ? (owner as Fields)[CLASS] : undefined
  if (name === 'prototype' || name === 'length') refuse(at, 'prototype')
  return name === 'name' ? owner.code.name : undefined
}

export function writeEntry(owner: Value, key: Value, value: Value, machine: Machine, at: SourceRange): void {
  if (isTable(owner)) {
    const index = writableIndexIn(owner, key, at)
    if (index >= owner.length) fail(at, 'no-entry', { index, length: owner.length })
    owner[index] = expectNumber(value, at)
  } else if (Array.isArray(owner)) {
    if (key === 'length') resize(owner, expectInteger(value, 0, Number.MAX_SAFE_INTEGER, at), machine, at)
    else {
      const index = writableIndexIn(owner, key, at)
      if (index >= owner.length) resize(owner, index + 1, machine, at)
      owner[index] = value
    }
  } else writeField(owner, key, value, at)
  noteWrite(machine, owner, key, at)
}

function writeField(owner: Value, key: Value, value: Value, at: SourceRange): void {
  const fields =
    fieldsOf(owner) ?? failAccess(owner, owner instanceof Map ? '.set(key, value)' : '.add(value)', at)
  const name = fieldName(key, at)
  const member = memberNamed(owner, name)
  if ((member?.get || member?.set) && !Object.hasOwn(fields, name)) writeMember(owner, member, value, at)
  else fields[name] = value
}

export function deleteEntry(owner: Value, key: Value, at: SourceRange): boolean {
  if (Array.isArray(owner)) return delete owner[writableIndexIn(owner, key, at)]
  if (isTable(owner)) return fail(at, 'wrong-access', { found: 'table', write: 'list[member] = ABSENT' })
  const fields = fieldsOf(owner) ?? failAccess(owner, '.delete(key)', at)
  const name = fieldName(key, at)
  if (hasStaticMember(owner, name)) refuse(at, 'prototype')
  return delete fields[name]
}

/** Like `Object.hasOwn`. */
export function hasEntry(owner: Value, key: Value, at: SourceRange): boolean {
  const entries = (isList(owner) ? owner : fieldsOf(owner)) ?? failAccess(owner, '.has(key)', at)
  const name = fieldName(key, at)
  return Object.hasOwn(entries, name) || hasStaticMember(owner, name)
}

/** Whether a value is a class with a static method or accessor that is not inherited. */
function hasStaticMember(owner: Value, name: string | number): boolean {
  return owner instanceof Closure && owner[MEMBERS]?.ofClass.has(String(name)) === true
}

/** Like `Object.keys`, but `null` and `undefined` have none, as in a spread or a `for…in`. */
export function keysOf(owner: Value, machine: Machine, at: SourceRange): string[] {
  if (isCollection(owner)) return failAccess(owner, '.keys(), .values(), .entries()', at)
  const all = isNullish(owner) ? [] : Object.keys(fieldsOf(owner) ?? owner)
  const mayHide = owner instanceof Closure || (!isNullish(owner) && hasHiddenKeys(owner as Fields))
  const keys = mayHide ? all.filter((key) => !isHidden(key)) : all
  allocate(machine, isList(owner) ? owner.length : keys.length, at)
  return keys
}

/** Like `Object.assign` with one source. */
export function assignFields(target: Value, source: Value, machine: Machine, at: SourceRange): void {
  const fields = fieldsOf(source) ?? (source as Fields)
  for (const key of keysOf(source, machine, at)) writeEntry(target, key, fields[key], machine, at)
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
  if (typeof key === 'number') return key
  const name = typeof key === 'string' ? expectString(key, at) : String(expectPrimitive(key, 'text', at))
  return name === '__proto__' || isHidden(name) ? refuse(at, 'reserved-key') : name
}

function writableIndexIn(list: List, key: Value, at: SourceRange): number {
  const index = indexIn(list, key, at)
  return Number.isInteger(index) && index >= 0 ? index : fail(at, 'no-entry', { index, length: list.length })
}

/** A fraction is an error, since it finds nothing in any list. */
function indexIn(list: List | string, key: Value, at: SourceRange): number {
  const index = toIndex(key)
  if (typeof index === 'number')
    return Number.isInteger(index) || !Number.isFinite(index)
      ? index
      : fail(at, 'no-entry', { index, length: list.length })
  if (key === 'size') return fail(at, 'wrong-access', { found: valueKind(list), write: '.length' })
  rejectMisspeltLength(list, key, 'length', at)
  return typeof key === 'string' ? failWrongType(list, 'record', at) : failWrongType(key, 'number', at)
}

/** A list, string, Map or Set has only one field, which is `meant`. On a Map or Set, `length` stands for it too. */
function rejectMisspeltLength(owner: Value, key: Value, meant: string, at: SourceRange): void {
  if (typeof key === 'string' && key !== meant && nearestName(key, [meant, 'length']))
    fail(at, 'no-field', { name: key, found: valueKind(owner), meant })
}

function resize(list: Value[], length: number, machine: Machine, at: SourceRange): void {
  checkListLength(length, at)
  spend(machine, Math.max(0, length - list.length), at)
  list.length = length
}

/** JavaScript lets a Map be used like an object, but silently ignores its entries. */
function failAccess(owner: Value, write: string, at: SourceRange): never {
  if (isCollection(owner)) return fail(at, 'wrong-access', { found: valueKind(owner), write })
  return owner instanceof Closure ? fail(at, 'function-field') : failWrongType(owner, 'record', at)
}
