/** Run-time type checks. A value of the wrong type ends the program. */
import { fail, type Stretch } from './failure.ts'
import { isTable, type Kind, kindOf, type Table, type Value } from './value.ts'

export function numberIn(value: Value, at: Stretch): number {
  return typeof value === 'number' ? value : wrong(value, 'number', at)
}

export function textIn(value: Value, at: Stretch): string {
  return typeof value === 'string' ? value : wrong(value, 'text', at)
}

export function listIn(value: Value, at: Stretch): Value[] {
  return Array.isArray(value) ? value : wrong(value, 'list', at)
}

export function tableIn(value: Value, at: Stretch): Table {
  return isTable(value) ? value : wrong(value, 'table', at)
}

/** Checks for an integer within inclusive bounds. */
export function wholeIn(value: Value, minimum: number, maximum: number, at: Stretch): number {
  const number = numberIn(value, at)
  if (!Number.isInteger(number) || number < minimum || number > maximum)
    fail(at, 'not-whole', { value: number, minimum, maximum })
  return number
}

/** Rejects NaN, which the teaching language does not have. */
export function sound(result: number, at: Stretch): number {
  return Number.isNaN(result) ? fail(at, 'no-number') : result
}

/** Throws a type error. */
export function wrong(value: Value, wanted: Kind, at: Stretch): never {
  return fail(at, 'wrong-kind', { found: kindOf(value), wanted })
}
