/** Binary operators. Numbers are JavaScript's, except that NaN is an error. */
import { numberIn, sound, wrong } from './expected.ts'
import type { Stretch } from './failure.ts'
import { short } from './machine.ts'
import type { Value } from './value.ts'

export type Operator = (left: Value, right: Value, at: Stretch) => Value

export const OPERATORS: ReadonlyMap<string, Operator> = new Map<string, Operator>([
  ['+', add],
  ['-', arithmetic((left, right) => left - right)],
  ['*', arithmetic((left, right) => left * right)],
  ['/', arithmetic((left, right) => left / right)],
  ['%', arithmetic((left, right) => left % right)],
  ['<', (left, right, at) => numberIn(left, at) < numberIn(right, at)],
  ['<=', (left, right, at) => numberIn(left, at) <= numberIn(right, at)],
  ['>', (left, right, at) => numberIn(left, at) > numberIn(right, at)],
  ['>=', (left, right, at) => numberIn(left, at) >= numberIn(right, at)],
  ['===', (left, right) => left === right],
  ['!==', (left, right) => left !== right],
])

function arithmetic(compute: (left: number, right: number) => number): Operator {
  return (left, right, at) => {
    // Inline checks, because this is the hot path.
    if (typeof left !== 'number') return wrong(left, 'number', at)
    if (typeof right !== 'number') return wrong(right, 'number', at)
    return sound(compute(left, right), at)
  }
}

function add(left: Value, right: Value, at: Stretch): Value {
  if (typeof left === 'number' && typeof right === 'number') return sound(left + right, at)
  if (typeof left === 'string') return short(left + stringify(right, at), at)
  if (typeof right === 'string') return short(stringify(left, at) + right, at)
  return wrong(typeof left === 'number' ? right : left, 'number', at)
}

function stringify(value: Value, at: Stretch): string {
  return typeof value === 'object' && value !== null ? wrong(value, 'text', at) : String(value)
}
