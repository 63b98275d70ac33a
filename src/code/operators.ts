/** Binary operators. Numbers are JavaScript's, except that NaN is an error. */
import { expectNumber, failWrongType, rejectNaN } from './expected.ts'
import type { SourceRange } from './failure.ts'
import { checkStringLength } from './machine.ts'
import type { Value } from './value.ts'

export type Operator = (left: Value, right: Value, at: SourceRange) => Value

export const OPERATORS: ReadonlyMap<string, Operator> = new Map<string, Operator>([
  ['+', add],
  ['-', arithmetic((left, right) => left - right)],
  ['*', arithmetic((left, right) => left * right)],
  ['/', arithmetic((left, right) => left / right)],
  ['%', arithmetic((left, right) => left % right)],
  ['<', (left, right, at) => expectNumber(left, at) < expectNumber(right, at)],
  ['<=', (left, right, at) => expectNumber(left, at) <= expectNumber(right, at)],
  ['>', (left, right, at) => expectNumber(left, at) > expectNumber(right, at)],
  ['>=', (left, right, at) => expectNumber(left, at) >= expectNumber(right, at)],
  ['===', (left, right) => left === right],
  ['!==', (left, right) => left !== right],
])

function arithmetic(compute: (left: number, right: number) => number): Operator {
  return (left, right, at) => {
    // Inline checks, because this is the hot path.
    if (typeof left !== 'number') return failWrongType(left, 'number', at)
    if (typeof right !== 'number') return failWrongType(right, 'number', at)
    return rejectNaN(compute(left, right), at)
  }
}

function add(left: Value, right: Value, at: SourceRange): Value {
  if (typeof left === 'number' && typeof right === 'number') return rejectNaN(left + right, at)
  if (typeof left === 'string') return checkStringLength(left + stringify(right, at), at)
  if (typeof right === 'string') return checkStringLength(stringify(left, at) + right, at)
  return failWrongType(typeof left === 'number' ? right : left, 'number', at)
}

function stringify(value: Value, at: SourceRange): string {
  return typeof value === 'object' && value !== null ? failWrongType(value, 'text', at) : String(value)
}
