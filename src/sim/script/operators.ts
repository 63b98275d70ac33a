/** The operators. They are JavaScript's, except that NaN is an error, and that objects are not converted to numbers. */
import { pow } from '../core/math/math.ts'
import { conversionOf, isInstanceOf, memberNamed } from './class-members.ts'
import { allocateString, callDeeper, type Machine, spendOnComparing } from './machine.ts'
import { hasEntry } from './member-access.ts'
import type { SourceRange } from './script-error.ts'
import { errorClassOf, toText } from './text.ts'
import {
  Closure,
  expectPrimitive,
  isList,
  isNullish,
  isPrimitive,
  rejectNaN,
  toNumber,
  type Value,
} from './value.ts'

type Operator = (left: Value, right: Value, at: SourceRange, machine: Machine) => Value

export const BINARY_OPERATORS: Readonly<Record<string, Operator>> = {
  '+': add,
  '-': (left, right, at) => rejectNaN(toNumber(left, at) - toNumber(right, at), at),
  '*': (left, right, at) => rejectNaN(toNumber(left, at) * toNumber(right, at), at),
  '/': (left, right, at) => rejectNaN(toNumber(left, at) / toNumber(right, at), at),
  '%': (left, right, at) => rejectNaN(toNumber(left, at) % toNumber(right, at), at),
  '**': (left, right, at) => rejectNaN(pow(toNumber(left, at), toNumber(right, at)), at),
  '&': (left, right, at) => operand(left, at) & operand(right, at),
  '|': (left, right, at) => operand(left, at) | operand(right, at),
  '^': (left, right, at) => operand(left, at) ^ operand(right, at),
  '<<': (left, right, at) => operand(left, at) << operand(right, at),
  '>>': (left, right, at) => operand(left, at) >> operand(right, at),
  '>>>': (left, right, at) => operand(left, at) >>> operand(right, at),
  '<': (left, right, at, machine) => compared(left, at, machine) < compared(right, at, machine),
  '<=': (left, right, at, machine) => compared(left, at, machine) <= compared(right, at, machine),
  '>': (left, right, at, machine) => compared(left, at, machine) > compared(right, at, machine),
  '>=': (left, right, at, machine) => compared(left, at, machine) >= compared(right, at, machine),
  '===': isStrictlyEqual,
  '!==': (left, right, at, machine) => !isStrictlyEqual(left, right, at, machine),
  '==': isLooselyEqual,
  '!=': (left, right, at, machine) => !isLooselyEqual(left, right, at, machine),
  in: (key, owner, at) => hasEntry(owner, key, at) || memberNamed(owner, String(key)) !== undefined,
  instanceof: isInstanceOf,
}

/** What `instanceof` tests for each of JavaScript's own classes. */
export const BUILT_IN_CLASSES: ReadonlyMap<string, (value: Value) => boolean> = new Map([
  ['Object', (value) => !isPrimitive(value)],
  ['Function', (value) => value instanceof Closure],
  ['Array', isList],
  ['Map', (value) => value instanceof Map],
  ['Set', (value) => value instanceof Set],
  ['Error', (value) => errorClassOf(value) !== undefined],
  ...['TypeError', 'RangeError', 'SyntaxError'].map(
    (name) => [name, (value: Value) => errorClassOf(value) === name] as const,
  ),
])

/** The arithmetic operators as the host has them, for the places where NaN can do no harm. */
export const UNCHECKED_ARITHMETIC: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  '%': (left, right) => left % right,
}

export const UNARY_OPERATORS: Readonly<Record<string, (value: Value, at: SourceRange) => Value>> = {
  '!': (value) => !value,
  '-': (value, at) => -toNumber(value, at),
  '+': toNumber,
  '~': (value, at) => ~operand(value, at),
  typeof: (value) => (value instanceof Closure ? 'function' : typeof value),
  void: () => undefined,
}

/** For each logical operator, whether the left operand is already the result. */
export const SHORT_CIRCUITS: Readonly<Record<string, (left: Value) => boolean>> = {
  '&&': (left) => !left,
  '||': (left) => Boolean(left),
  '??': (left) => !isNullish(left),
}

/** Any primitive will do, since the host's operator converts it. Only TypeScript insists on a number. */
function operand(value: Value, at: SourceRange): number {
  return typeof value === 'number' ? value : (expectPrimitive(value, 'number', at) as number)
}

/** Like `operand`, but a string may have any length. */
function compared(value: Value, at: SourceRange, machine: Machine): number {
  if (typeof value !== 'string') return operand(value, at)
  spendOnComparing(machine, value, at)
  return value as unknown as number
}

function add(left: Value, right: Value, at: SourceRange, machine: Machine): Value {
  if (typeof left !== 'string' && typeof right !== 'string')
    return rejectNaN(toNumber(left, at) + toNumber(right, at), at)
  return allocateString(machine, addedText(left, at, machine) + addedText(right, at, machine), at)
}

/** Unlike `String(value)`, `+` tries an object's `valueOf` first. */
function addedText(value: Value, at: SourceRange, machine: Machine): string {
  const method = conversionOf(value, 'valueOf')
  const converted = method ? callDeeper(machine, 1, at, () => method.call([], at, value)) : value
  return toText(isPrimitive(converted) ? converted : value, machine, at)
}

export function isStrictlyEqual(left: Value, right: Value, at: SourceRange, machine: Machine): boolean {
  spendOnComparing(machine, left, at)
  return left === right
}

function isLooselyEqual(left: Value, right: Value, at: SourceRange, machine: Machine): boolean {
  if (isNullish(left) || isNullish(right)) return isNullish(left) && isNullish(right)
  if (!isPrimitive(left) && !isPrimitive(right)) return left === right
  // biome-ignore lint/suspicious/noDoubleEquals: this implements the script's `==`.
  return compared(left, at, machine) == compared(right, at, machine)
}
