/** Compiles access to list entries and record fields, and defines the list methods. */
import type { MemberExpression } from 'acorn'
import type { Context, Evaluate } from './compiler.ts'
import { wrong } from './expected.ts'
import { fail, type Stretch } from './failure.ts'
import { make } from './machine.ts'
import type { AnyNode } from './parse.ts'
import type { Locals } from './scope.ts'
import { similarName } from './similar.ts'
import { isRecord, isTable, type Value } from './value.ts'

/** The target of an assignment. */
export interface Assignable {
  read(locals: Locals): Value
  write(locals: Locals, value: Value): void
}

/** Compiles `list[3]`, `record.field` and `list.length`. */
export function readMember(node: MemberExpression, context: Context): Evaluate {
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
export function memberTarget(node: MemberExpression, context: Context): (locals: Locals) => Assignable {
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

function entryOf(list: Value, index: Value, at: Stretch): Value {
  if (!Array.isArray(list) && !isTable(list)) return wrong(list, 'list', at)
  const entry = typeof index === 'number' ? list[index] : undefined
  return entry === undefined ? noEntry(list, index, at) : entry
}

function writeEntry(list: Value, index: Value, value: Value, at: Stretch): void {
  const isThere =
    (Array.isArray(list) || isTable(list)) && typeof index === 'number' && list[index] !== undefined
  if (!isThere) entryOf(list, index, at)
  else if (Array.isArray(list)) list[index] = value
  else if (typeof value === 'number') list[index] = value
  else wrong(value, 'number', at)
}

function noEntry(list: Value[] | Float64Array, index: Value, at: Stretch): never {
  return typeof index === 'number'
    ? fail(at, 'no-entry', { index, length: list.length })
    : wrong(index, 'number', at)
}

/** Reads a record's own field; a missing one is an error. */
export function fieldOf(record: Value, name: string, at: Stretch): Value {
  if (!isRecord(record)) return wrong(record, 'record', at)
  if (Object.hasOwn(record, name)) return record[name] as Value
  return fail(at, 'no-field', { name, meant: similarName(name, Object.keys(record)) ?? '' })
}

function writeField(record: Value, name: string, value: Value, at: Stretch, { machine }: Context): void {
  if (!isRecord(record)) wrong(record, 'record', at)
  else {
    if (!Object.hasOwn(record, name)) make(machine, 1, at)
    record[name] = value
  }
}
