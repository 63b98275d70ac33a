/**
 * Builds command-line options from parameter declarations, so that flags are validated like scenario fields.
 */
import { Option } from 'commander'
import { fitsSpec, type NumberSpec, parseNumber } from '../sim/core/input/number-text.ts'
import { type NumberParameter, number, type Parameter, readValue } from '../sim/core/parameters/parameter.ts'
import { MAXIMUM_MEMBERS } from '../sim/core/records/event.ts'
import { unwrap } from './errors.ts'

/** The option for a parameter: `tfailRounds` becomes `--tfail-rounds <n>`. */
export function optionFor(parameter: Parameter, description: string): Option {
  const flag = `--${parameter.name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
  const range = parameter.kind === 'number' ? `, ${parameter.minimum} to ${parameter.maximum}` : ''
  const choices = parameter.kind === 'choice' ? `: ${parameter.choices.join(', ')}` : ''
  return new Option(`${flag} ${PLACEHOLDERS[parameter.kind]}`, `${description}${range}${choices}`)
    .default(parameter.default)
    .argParser((text) => unwrap(readValue({ ...parameter, name: flag }, parseValue(parameter, text))))
}

// A switch takes an optional value, so that `--snapshot=false` works.
const PLACEHOLDERS = { number: '<n>', choice: '<name>', switch: '[boolean]', members: '<nodes>' }

/** An option that takes a whole number. */
export function countOption(
  name: string,
  description: string,
  bounds: Pick<NumberParameter, 'default' | 'maximum'> & { readonly minimum?: number },
): Option {
  return optionFor(number(name, { unit: 'count', minimum: 1, ...bounds }), description)
}

/** A whole number whose default depends on the scenario, so it is undefined unless the user gives it. */
export function optionalCountOption(name: string, description: string, maximum: number): Option {
  return countOption(name, description, { default: 1, maximum }).default(undefined)
}

export function nodesOption(bounds: { readonly default?: number; readonly maximum?: number } = {}): Option {
  return countOption('nodes', 'cluster size', {
    default: 12,
    minimum: 2,
    maximum: MAXIMUM_MEMBERS,
    ...bounds,
  })
}

export function trialsOption(defaultValue: number): Option {
  return countOption('trials', 'number of trials', { default: defaultValue, maximum: 1_000_000 })
}

export function seedOption(): Option {
  return countOption('seed', 'random seed', { default: 1, minimum: 0, maximum: 4294967295 })
}

export function tfailOption(defaultValue?: number): Option {
  const description = defaultValue
    ? 'T_fail in rounds'
    : "T_fail in rounds (by default the protocol's, for this size)"
  return optionalCountOption('tfailRounds', description, 100_000).default(defaultValue)
}

/**
 * Converts text to the parameter's type. Text that does not convert is returned as it is, and fails
 * validation.
 */
export function parseValue(parameter: Parameter, text: string): unknown {
  if (parameter.kind === 'choice' || parameter.kind === 'members') return text
  if (parameter.kind === 'switch') return text === 'true' ? true : text === 'false' ? false : text
  // Scripts print numbers with a decimal point, so 6.000 is 6 here.
  if (/^-?\d+(\.\d+)?(e\d+)?$/i.test(text)) return Number(text)
  const reading = parseNumber(text, parameter)
  return reading.kind === 'value' ? reading.value : text
}

/** Reads a number that may have decimals, or returns null. Scripts print a decimal point, so 1.500 is 1.5 here. */
export function parseDecimal(text: string, range: NumberSpec): number | null {
  const spec = { ...range, fractional: true }
  const reading = parseNumber(text, spec)
  let value = Number.NaN
  if (reading.kind === 'value') value = reading.value
  else if (reading.kind === 'ambiguous' && !text.includes(','))
    value = reading.values.reduce((one, other) => (Math.abs(one) < Math.abs(other) ? one : other))
  return fitsSpec(value, spec) ? value : null
}
