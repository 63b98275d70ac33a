import { withFormerDefaults } from '../../src/migrations/former-defaults.ts'
import type { Fault } from '../../src/sim/core/actions/fault.ts'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import { type Parameter, type Params, readParams } from '../../src/sim/core/parameters/parameter.ts'
import type { Declaration } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

/** Returns what links and files rely on, as plain data: a number's unit and bounds, or a choice's options. */
function rangeOf(parameter: Parameter): unknown {
  if (parameter.kind === 'number') return [parameter.unit, parameter.minimum, parameter.maximum]
  return parameter.kind === 'choice' ? parameter.choices : parameter.kind
}

/** Returns the settings to try: the defaults, another round length, and each choice and switch on its own. */
function settingsToTry(declared: readonly Parameter[]): Params[] {
  const each = declared.flatMap((parameter): Params[] => {
    const { kind, name } = parameter
    if (kind === 'choice') return parameter.choices.map((choice) => ({ [name]: choice }))
    return kind === 'switch' ? [{ [name]: true }, { [name]: false }] : []
  })
  return [{}, { roundMs: 777 }, ...each]
}

/** Returns a protocol's parameter ranges, and each parameter's value and relevance under minimal settings. */
export function declaredOf(protocol: Declaration, rules: number): object {
  const declared = parametersOf(protocol)
  const valuesFor = (given: Params): Params => {
    const stored = withFormerDefaults({ protocol: protocol.name, params: given }, rules, LOCAL_REGISTRY)
    const read = readParams(declared, stored.params as Params)
    return read.ok ? read.value : {}
  }
  const usual = valuesFor({})
  const cases = settingsToTry(declared).map((given) => {
    const values = valuesFor(given)
    const changed = Object.entries(values).filter(([name, value]) => usual[name] !== value)
    const idle = declared.filter((one) => one.applies?.(values) === false).map(({ name }) => name)
    return [JSON.stringify(given), { changed: Object.fromEntries(changed), idle }]
  })
  const ranges = declared.map((parameter) => [parameter.name, rangeOf(parameter)])
  return { ranges: Object.fromEntries(ranges), usual, cases: Object.fromEntries(cases) }
}

/** The fault categories as the recorded declarations and the golden files spell them, under the key `question`. */
export const RECORDED_CATEGORIES: Readonly<Record<Fault['category'], string>> = {
  process: 'life',
  slowdown: 'pace',
  clock: 'clock',
  omission: 'passage',
  delay: 'delay',
  duplication: 'copies',
  corruption: 'content',
  message: 'flight',
  recovery: 'none',
}

/** Returns the ranges of a fault action's fields, and the fault's declared properties. */
export function declaredOfFault({ targetKind, category, fields, apart, ordered, ...fault }: Fault): object {
  const ranges = fields.map((field) => [field.name, rangeOf(field)])
  const usual = fields.map((field) => [field.name, field.default])
  return {
    strikes: targetKind,
    question: RECORDED_CATEGORIES[category],
    ranges: Object.fromEntries(ranges),
    usual: Object.fromEntries(usual),
    apart: apart ?? null,
    ordered: ordered ?? null,
    unfolds: fault.unfolds ?? false,
    newcomer: fault.newcomer ?? null,
  }
}
