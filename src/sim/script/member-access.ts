/** Compiles access to list entries and record fields, and defines the list methods. */
import type { MemberExpression } from 'acorn'
import type { CompileContext, Evaluate, Locals } from './compile-context.ts'
import { similarName } from './hints.ts'
import { MAX_LIST_LENGTH } from './limits.ts'
import { allocate, type Machine, spend } from './machine.ts'
import type { AnyNode } from './parse.ts'
import { fail, type SourceRange } from './script-error.ts'
import { expectInteger, expectList, failWrongType, isRecordValue, isTable, type Value } from './value.ts'

/** The target of an assignment. */
export interface Assignable {
  read(locals: Locals): Value
  write(locals: Locals, value: Value): void
}

/** Compiles `list[3]`, `record.field` and `list.length`. */
export function readMember(node: MemberExpression, context: CompileContext): Evaluate {
  const owner = context.expression(node.object, context)
  if (node.computed) {
    const index = context.expression(node.property, context)
    return (locals) => entryOf(owner(locals), index(locals), node)
  }
  const name = fieldName(node)
  if (name !== 'length') return (locals) => fieldOf(owner(locals), name, node)
  return (locals) => {
    const value = owner(locals)
    return Array.isArray(value) || isTable(value) ? value.length : fieldOf(value, name, node)
  }
}

/** Compiles an entry or field as an assignment target. The object is evaluated once, as in JavaScript. */
export function memberTarget(
  node: MemberExpression,
  context: CompileContext,
): (locals: Locals) => Assignable {
  const owner = context.expression(node.object, context)
  if (!node.computed) {
    const name = fieldName(node)
    return (locals) => {
      const record = owner(locals)
      return {
        read: () => fieldOf(record, name, node),
        write: (_, value) => writeField(record, name, value, node, context),
      }
    }
  }
  const index = context.expression(node.property, context)
  return (locals) => {
    const list = owner(locals)
    const at = index(locals)
    return {
      read: () => entryOf(list, at, node),
      write: (_, value) => writeEntry(list, at, value, node),
    }
  }
}

/** Returns the name after a dot. `__proto__` is rejected. */
export function fieldName({
  property,
  computed,
}: {
  readonly property: AnyNode
  readonly computed: boolean
}): string {
  if (computed || property.type !== 'Identifier') return fail(property, 'not-in-language')
  if (property.name === '__proto__') fail(property, 'not-in-language')
  return property.name
}

function entryOf(list: Value, index: Value, at: SourceRange): Value {
  if (!Array.isArray(list) && !isTable(list)) return failWrongType(list, 'list', at)
  const entry = typeof index === 'number' ? list[index] : undefined
  return entry === undefined ? noEntry(list, index, at) : entry
}

function writeEntry(list: Value, index: Value, value: Value, at: SourceRange): void {
  const isThere =
    (Array.isArray(list) || isTable(list)) && typeof index === 'number' && list[index] !== undefined
  if (!isThere) entryOf(list, index, at)
  else if (Array.isArray(list)) list[index] = value
  else if (typeof value === 'number') list[index] = value
  else failWrongType(value, 'number', at)
}

function noEntry(list: Value[] | Float64Array, index: Value, at: SourceRange): never {
  return typeof index === 'number'
    ? fail(at, 'no-entry', { index, length: list.length })
    : failWrongType(index, 'number', at)
}

/** Reads a record's own field; a missing one is an error. */
export function fieldOf(record: Value, name: string, at: SourceRange): Value {
  if (!isRecordValue(record)) return failWrongType(record, 'record', at)
  if (Object.hasOwn(record, name)) return record[name] as Value
  return fail(at, 'no-field', { name, meant: similarName(name, Object.keys(record)) ?? '' })
}

function writeField(
  record: Value,
  name: string,
  value: Value,
  at: SourceRange,
  { machine }: CompileContext,
): void {
  if (!isRecordValue(record)) failWrongType(record, 'record', at)
  else {
    if (!Object.hasOwn(record, name)) allocate(machine, 1, at)
    record[name] = value
  }
}

// List methods.

interface Method {
  /** The minimum and maximum number of arguments. */
  readonly arity: readonly [number, number]
  run(list: Value[], args: readonly Value[], machine: Machine, at: SourceRange): Value
}

export const METHODS: Readonly<Record<string, Method>> = {
  push: {
    arity: [1, 1],
    run(list, [value = null], machine, at) {
      if (list.length >= MAX_LIST_LENGTH) fail(at, 'too-large', { what: 'list', maximum: MAX_LIST_LENGTH })
      allocate(machine, 0, at)
      return list.push(value)
    },
  },
  pop: { arity: [0, 0], run: (list, _, __, at) => taken(list, list.pop(), at) },
  shift: {
    arity: [0, 0],
    run(list, _, machine, at) {
      spend(machine, list.length, at)
      return taken(list, list.shift(), at)
    },
  },
  /** Like JavaScript's, but inserts at most one value. */
  splice: {
    arity: [2, 3],
    run(list, [from = null, count = null, ...others], machine, at) {
      const index = expectInteger(from, 0, list.length, at)
      const taken = expectInteger(count, 0, MAX_LIST_LENGTH, at)
      if (list.length >= MAX_LIST_LENGTH) fail(at, 'too-large', { what: 'list', maximum: MAX_LIST_LENGTH })
      allocate(machine, list.length, at)
      return list.splice(index, taken, ...others)
    },
  },
  concat: {
    arity: [1, 1],
    run(list, [other = null], machine, at) {
      const more = expectList(other, at)
      allocate(machine, list.length + more.length, at)
      return [...list, ...more]
    },
  },
  includes: {
    arity: [1, 1],
    run(list, [value = null], machine, at) {
      spend(machine, list.length, at)
      return list.includes(value)
    },
  },
  indexOf: {
    arity: [1, 1],
    run(list, [value = null], machine, at) {
      spend(machine, list.length, at)
      return list.indexOf(value)
    },
  },
}

/** Checks that a method was called on a list. */
export function ownerOf(value: Value, at: SourceRange): Value[] {
  if (Array.isArray(value)) return value
  return failWrongType(value, 'list', at)
}

/** Returns the removed value. Removing from an empty list is an error, as distinct from removing `null`. */
function taken(list: Value[], value: Value | undefined, at: SourceRange): Value {
  return value === undefined ? fail(at, 'no-entry', { index: 0, length: list.length }) : value
}
