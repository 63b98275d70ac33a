/** List methods. */
import { expectInteger, expectList, failWrongType } from './expected.ts'
import { fail, type SourceRange } from './failure.ts'
import { MAX_LIST_LENGTH } from './limits.ts'
import { allocate, type Machine, spend } from './machine.ts'
import type { Value } from './value.ts'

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
      const place = expectInteger(from, 0, list.length, at)
      const taken = expectInteger(count, 0, MAX_LIST_LENGTH, at)
      if (list.length >= MAX_LIST_LENGTH) fail(at, 'too-large', { what: 'list', maximum: MAX_LIST_LENGTH })
      allocate(machine, list.length, at)
      return list.splice(place, taken, ...others)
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
