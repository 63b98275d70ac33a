/** List builtins. */
import type { Builtin } from './builtin.ts'
import { expectInteger, expectList, expectNumber, expectString, expectTable, rejectNaN } from './expected.ts'
import type { SourceRange } from './failure.ts'
import { allocate, type Machine, spend } from './machine.ts'
import { fieldOf } from './members.ts'
import { isTable, type Value } from './value.ts'

/** log₂ of the maximum list length: the cost of sorting, per entry. */
const HALVINGS = 15

export const LIST_BUILTINS: Readonly<Record<string, Builtin>> = {
  /** The integers from 0 to `count − 1`. */
  range: {
    arity: [1, 1],
    run([count = null], machine, at) {
      const length = expectInteger(count, 0, Number.MAX_SAFE_INTEGER, at)
      allocate(machine, length, at)
      const numbers: number[] = []
      for (let i = 0; i < length; i++) numbers.push(i)
      return numbers
    },
  },
  /** A table with the same number for each member. */
  perMember: {
    arity: [1, 1],
    run([value = null], machine, at) {
      allocate(machine, machine.env.nodes, at)
      return new Float64Array(machine.env.nodes).fill(expectNumber(value, at))
    },
  },
  /** Concatenates two tables. */
  join: {
    arity: [2, 2],
    run([one = null, other = null], machine, at) {
      const [first, second] = [expectTable(one, at), expectTable(other, at)]
      allocate(machine, first.length + second.length, at)
      const joined = new Float64Array(first.length + second.length)
      joined.set(first)
      joined.set(second, first.length)
      return joined
    },
  },
  mean: { arity: [1, 1], run: ([list = null], machine, at) => meanOf(list, machine, at) },
  /** The standard deviation. */
  deviation: {
    arity: [1, 1],
    run([list = null], machine, at) {
      const mean = meanOf(list, machine, at)
      const square = meanOf(list, machine, at, (one) => one * one)
      // Rounding can make the difference slightly negative.
      return Math.sqrt(Math.max(0, square - mean * mean))
    },
  },
  /** The indexes at which a list holds a value; for a per-member table, the members. */
  having: {
    arity: [2, 2],
    run([list = null, value = null], machine, at) {
      const entries = isTable(list) ? list : expectList(list, at)
      allocate(machine, entries.length, at)
      const found: number[] = []
      for (let i = 0; i < entries.length; i++) if (entries[i] === value) found.push(i)
      return found
    },
  },
  /** Sorts records by a numeric field, stably. */
  sorted: {
    arity: [2, 2],
    run([list = null, field = null], machine, at) {
      const from = expectList(list, at)
      const name = expectString(field, at)
      allocate(machine, from.length, at)
      spend(machine, HALVINGS * from.length, at)
      const keys = from.map((one) => expectNumber(fieldOf(one, name, at), at))
      return [...keys.keys()]
        .sort((a, b) => (keys[a] as number) - (keys[b] as number))
        .map((i) => from[i] as Value)
    },
  },
}

/** Returns the mean of a list, optionally mapped. An empty list is an error. */
function meanOf(list: Value, machine: Machine, at: SourceRange, made = (one: number): number => one): number {
  const entries = isTable(list) ? list : expectList(list, at)
  spend(machine, entries.length, at)
  let sum = 0
  for (let i = 0; i < entries.length; i++) sum += made(expectNumber(entries[i] ?? null, at))
  return rejectNaN(sum / entries.length, at)
}
