/** Parameter declarations and their validation. */

import { fitsDecimals, roundTo, smallestStep } from '../math/decimals.ts'
import { formatRanges, parseRanges } from '../members/member-set.ts'
import { err, ok, type Result } from '../result.ts'

/**
 * A parameter is declared once. The declaration drives its form field, validation, default and encoding in
 * links and files, and the random scenarios of the invariant tests.
 */
export type Parameter = NumberParameter | ChoiceParameter | SwitchParameter | MembersParameter

/** `ppt` is parts per thousand; `message` is a sequence number. */
export type Unit = 'count' | 'ms' | 'ticks' | 'member' | 'percent' | 'ppt' | 'bit' | 'message'

/** Fields common to all kinds of parameter. */
interface Declared<Name extends string, Value extends ParameterValue> {
  readonly name: Name
  /** May be computed from the parameters declared earlier. */
  readonly default: Value | Computed<Value>
  /** Whether the parameter has any effect, given the earlier ones. Forms hide it if not. */
  applies?(earlier: Params): boolean
  /** An advanced parameter, which forms show only on request. */
  readonly rare?: boolean
}

type Computed<Value> = (earlier: Params) => Value

/** A number within inclusive bounds. */
export interface NumberParameter<Name extends string = string> extends Declared<Name, number> {
  readonly kind: 'number'
  readonly unit: Unit
  readonly minimum: number
  readonly maximum: number
  /** How many decimals it may have. Without this, it is an integer. */
  readonly decimals?: number
  /**
   * Set for a timeout in ms whose default grows with the scenario; see `timeouts.ts`. Returns the rounds that the
   * cluster needs, or null if it models a real system, which keeps its own default.
   */
  neededRounds?(cluster: { readonly nodes: number; readonly params: Params }): number | null
}

export interface ChoiceParameter<Name extends string = string, Choice extends string = string>
  extends Declared<Name, Choice> {
  readonly kind: 'choice'
  readonly choices: readonly Choice[]
}

export interface SwitchParameter<Name extends string = string> extends Declared<Name, boolean> {
  readonly kind: 'switch'
}

/** A member set such as "0-5,8". */
export interface MembersParameter<Name extends string = string> extends Declared<Name, string> {
  readonly kind: 'members'
  /** The cluster size. The caller overrides it before validating a value. */
  readonly nodes: number
  /** Whether it must be a non-empty proper subset. */
  readonly proper: boolean
}

export type ParameterValue = number | string | boolean
export type Params = Readonly<Record<string, ParameterValue>>

/** The values of declared parameters, by name. */
export type ParameterValues<Parameters extends readonly Parameter[]> = {
  readonly [P in Parameters[number] as P['name']]: ValueOf<P>
}

/** A parameter's value type, taken from its default. */
export type ValueOf<P extends Parameter> = Exclude<P['default'], Computed<unknown>>

type Rest<P extends Parameter> = Omit<P, 'kind' | 'name' | 'choices'>

/** Declares a number parameter, keeping its name as a literal type. */
export function number<Name extends string>(name: Name, rest: Rest<NumberParameter>): NumberParameter<Name> {
  return { kind: 'number', name, ...rest }
}

/** Declares a choice, keeping its name and options as literal types. */
export function choice<Name extends string, Choice extends string>(
  name: Name,
  choices: readonly Choice[],
  rest: Rest<ChoiceParameter<Name, NoInfer<Choice>>>,
): ChoiceParameter<Name, Choice> {
  return { kind: 'choice', name, choices, ...rest }
}

/** Declares a boolean parameter. */
export function onOrOff<Name extends string>(name: Name, rest: Rest<SwitchParameter>): SwitchParameter<Name> {
  return { kind: 'switch', name, ...rest }
}

/** Declares a member set. A `proper` one must include some members but not all. */
export function memberSet<Name extends string>(name: Name, proper = false): MembersParameter<Name> {
  return { kind: 'members', name, default: '', nodes: 0, proper }
}

/** Validates the given values and fills in defaults, in declaration order. */
export function readParams<Parameters extends readonly Parameter[]>(
  declared: Parameters,
  given: Readonly<Record<string, unknown>>,
): Result<ParameterValues<Parameters>> {
  const unknown = Object.keys(given).find((name) => !declared.some((parameter) => parameter.name === name))
  if (unknown !== undefined) return err('unknown-parameter', { name: unknown })
  const params: Record<string, ParameterValue> = {}
  for (const parameter of declared) {
    const result = Object.hasOwn(given, parameter.name)
      ? readValue(parameter, given[parameter.name])
      : ok(defaultOf(parameter, params))
    if (!result.ok) return result
    params[parameter.name] = result.value
  }
  // A copied object is several times faster to read than one built key by key. The cast is safe because the
  // loop validated every declared name.
  return ok({ ...params } as ParameterValues<Parameters>)
}

/** Fills in the defaults as `readParams` does, but validates nothing. For values that are still being typed. */
export function fillDefaults(declared: readonly Parameter[], given: Params): Params {
  const params: Record<string, ParameterValue> = {}
  for (const parameter of declared)
    params[parameter.name] = Object.hasOwn(given, parameter.name)
      ? (given[parameter.name] as ParameterValue)
      : defaultOf(parameter, params)
  return params
}

/** Returns the typed value of a parameter, which must be among the validated `params`. */
export function valueIn<P extends Parameter>(params: Params, { name }: P): ValueOf<P> {
  return params[name] as ValueOf<P>
}

/** Whether `params` has a valid value for each declared parameter, even if it was read with another list. */
export function satisfiesParameters<Parameters extends readonly Parameter[]>(
  params: Params,
  declared: Parameters,
): params is Params & ParameterValues<Parameters> {
  return declared.every((parameter) => readValue(parameter, params[parameter.name]).ok)
}

/** Checks one value against its declaration. */
export function readValue(parameter: Parameter, value: unknown): Result<ParameterValue> {
  const { name } = parameter
  switch (parameter.kind) {
    case 'number':
      return readNumber(parameter, value)
    case 'choice':
      return typeof value === 'string' && parameter.choices.includes(value)
        ? ok(value)
        : err('not-a-choice', { name, choices: parameter.choices.join(', ') })
    case 'switch':
      return typeof value === 'boolean' ? ok(value) : err('not-a-switch', { name })
    case 'members':
      return readMembers(parameter, value)
  }
}

/** Longer strings are rejected without parsing. */
const MAX_MEMBER_SET_LENGTH = 100_000

function readMembers({ name, nodes, proper }: MembersParameter, value: unknown): Result<string> {
  const ranges =
    typeof value === 'string' && value.length <= MAX_MEMBER_SET_LENGTH ? parseRanges(value, nodes) : null
  if (ranges === null) return err('not-members', { name, maximum: nodes - 1 })
  const count = ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0)
  if (proper && (count === 0 || count === nodes)) return err('not-some', { name })
  // The full set is written as the empty string.
  return ok(count === nodes ? '' : formatRanges(ranges))
}

/** Validates an integer within inclusive bounds. */
export function readInteger(name: string, value: unknown, minimum: number, maximum: number): Result<number> {
  return readNumber({ name, minimum, maximum }, value)
}

/** Validates a number within inclusive bounds, with at most `decimals` decimals. */
export function readNumber(
  { name, minimum, maximum, decimals }: Pick<NumberParameter, 'name' | 'minimum' | 'maximum' | 'decimals'>,
  value: unknown,
): Result<number> {
  if (typeof value !== 'number' || Number.isNaN(value)) return err('not-a-number', { name })
  if (value < minimum || value > maximum) return err('out-of-range', { name, value, minimum, maximum })
  if (!decimals) return Number.isInteger(value) ? ok(value) : err('not-whole', { name, value })
  if (!fitsDecimals(value, decimals)) return err('too-fine', { name, value, step: smallestStep(decimals) })
  // This removes only a binary error, so that equal values give equal scenarios and links.
  return ok(roundTo(value, decimals))
}

/** Returns a parameter's default, given the earlier parameters. */
export function defaultOf(parameter: NumberParameter, earlier: Params): number
export function defaultOf(parameter: Parameter, earlier: Params): ParameterValue
export function defaultOf(parameter: Parameter, earlier: Params): ParameterValue {
  return typeof parameter.default === 'function' ? parameter.default(earlier) : parameter.default
}
