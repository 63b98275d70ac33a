/** List methods. */
import { listIn, wholeIn, wrong } from './expected.ts'
import { fail, type Stretch } from './failure.ts'
import { LONGEST_LIST } from './limits.ts'
import { type Machine, make, spend } from './machine.ts'
import type { Value } from './value.ts'

interface Method {
  /** The minimum and maximum number of arguments. */
  readonly arity: readonly [number, number]
  run(list: Value[], args: readonly Value[], machine: Machine, at: Stretch): Value
}

export const METHODS: Readonly<Record<string, Method>> = {
  push: {
    arity: [1, 1],
    run(list, [value = null], machine, at) {
      if (list.length >= LONGEST_LIST) fail(at, 'too-large', { what: 'list', maximum: LONGEST_LIST })
      make(machine, 0, at)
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
      const place = wholeIn(from, 0, list.length, at)
      const taken = wholeIn(count, 0, LONGEST_LIST, at)
      if (list.length >= LONGEST_LIST) fail(at, 'too-large', { what: 'list', maximum: LONGEST_LIST })
      make(machine, list.length, at)
      return list.splice(place, taken, ...others)
    },
  },
  concat: {
    arity: [1, 1],
    run(list, [other = null], machine, at) {
      const more = listIn(other, at)
      make(machine, list.length + more.length, at)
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
export function ownerOf(value: Value, at: Stretch): Value[] {
  if (Array.isArray(value)) return value
  return wrong(value, 'list', at)
}

/** Returns the removed value. Removing from an empty list is an error, as distinct from removing `null`. */
function taken(list: Value[], value: Value | undefined, at: Stretch): Value {
  return value === undefined ? fail(at, 'no-entry', { index: 0, length: list.length }) : value
}
