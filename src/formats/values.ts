/** Converts the spellings of a value to its clean form: `"5s"` to 5000, `"n3"` to 3, `[0, 1, 2]` to `"0,1,2"`. */

import { type NumberSpec, normalizeNumberText, parseNumber } from '../sim/core/input/number-text.ts'
import { type Parameter, readInteger } from '../sim/core/parameters/parameter.ts'
import { abbreviateValue } from '../sim/core/result.ts'
import type { TimeBase } from '../sim/core/time/clock.ts'
import { alternativesTo, check, type Field, reject, required } from './field.ts'
import { matchName } from './names.ts'

/** Returns the time base that converts between times, rounds and ticks, if the input has a single one. */
export type TimeBaseOf = () => TimeBase | undefined

/** Returns the clean form of a parameter's value. What it cannot convert is left for the validator to reject. */
export function cleanValue(field: Field, parameter: Parameter, timeBaseOf?: TimeBaseOf): unknown {
  switch (parameter.kind) {
    case 'number':
      return typeof field.value === 'string' && ['ms', 'ticks'].includes(parameter.unit)
        ? cleanNumber(field, { ...parameter, timeBase: timeBaseOf?.() })
        : cleanNumber(field, parameter)
    case 'choice':
      return readChoice(field, parameter.choices)
    case 'switch':
      return cleanSwitch(field.value)
    case 'members':
      return cleanMembers(field.value)
  }
}

export function cleanNumber(field: Field, spec: NumberSpec = {}): unknown {
  if (typeof field.value !== 'string') return field.value
  const value = abbreviateValue(field.value)
  const reading = parseNumber(field.value, spec)
  if (reading.kind === 'ambiguous')
    reject(field, 'two-readings', {
      value,
      first: String(reading.values[0]),
      second: String(reading.values[1]),
    })
  if (reading.kind === 'wrong-unit') reject(field, 'unit-not-allowed', { value, unit: spec.unit ?? 'count' })
  if (reading.kind !== 'value') return field.value
  if (spec.unit === 'ticks' && !Number.isInteger(reading.value) && /\p{L}/u.test(value))
    reject(field, 'between-ticks', { value, ticks: Math.floor(reading.value) })
  return reading.value
}

/** Reads a required integer within the spec's bounds. */
export function readWhole(field: Field, spec: NumberSpec & { minimum: number; maximum: number }): number {
  return check(field, readInteger(field.name, cleanNumber(required(field), spec), spec.minimum, spec.maximum))
}

export function readChoice<Choice extends string>(field: Field, choices: readonly Choice[]): Choice {
  return (
    matchName(field.value, choices) ?? reject(field, 'not-a-choice', alternativesTo(field.value, choices))
  )
}

/** Checks the format version, which may be omitted. */
export function readVersion(field: Field): 1 {
  const { value = 1 } = field
  const isFirst =
    value === 1 || (typeof value === 'string' && /^v?1(\.0){0,2}$/.test(normalizeNumberText(value)))
  return isFirst ? 1 : reject(field, 'unknown-version', { value: abbreviateValue(value) })
}

export function cleanSwitch(value: unknown): unknown {
  const text = typeof value === 'number' ? String(value) : value
  if (matchName(text, ['true', 'yes', 'on']) || text === '1') return true
  return matchName(text, ['false', 'no', 'off']) || text === '0' ? false : value
}

/** Longer sets are left as they are. */
const MAX_MEMBERS_LENGTH = 100_000

export function cleanMembers(value: unknown): unknown {
  const items = Array.isArray(value) ? value : [value]
  // As a string, an empty list would mean all members.
  const isItem = (item: unknown): boolean =>
    Number.isInteger(item) || (typeof item === 'string' && item.trim() !== '')
  if (items.length === 0 || !items.every(isItem)) return value
  const written = items.join(',')
  if (written.length > MAX_MEMBERS_LENGTH) return value
  const text = normalizeNumberText(written)
  if (['all', '*'].includes(text)) return ''
  const list = text
    .replace(/^[[{](.*)[\]}]$/, '$1')
    .replace(/\b(?:nodes?|n) ?(?=\d)/g, '')
    .replace(/(?<=\d) ?(?:\p{Pd}|\.{2,3}|[…~]|to) ?(?=\d)/gu, '-')
    .split(/(?:[ ,;、]|\band\b)+/)
    .filter((part) => part !== '')
  return list.length > 0 ? list.join(',') : value
}
