/** Writes clean JSON again as people and their editors do, without changing its meaning. */
import { mergeParameters } from '../../src/formats/scenario.ts'
import type { Rng } from '../../src/sim/core/math/rng.ts'
import { parseMembers } from '../../src/sim/core/members/member-set.ts'
import type { Parameter } from '../../src/sim/core/parameters/parameter.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import type { TimeBase } from '../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'

export const PARAMETERS = mergeParameters(LOCAL_REGISTRY.protocols)

export const pick = <T>(rng: Rng, ...options: readonly T[]): T => options[rng.below(options.length)] as T

export function respellName(rng: Rng, name: string): string {
  const words = name.split(/-|(?=[A-Z])/)
  return pick(rng, name, name.toUpperCase(), name.toLowerCase(), words.join('_'), words.join(' '))
}

export function respellNumber(rng: Rng, value: number, unit = 'count', timeBase?: TimeBase): unknown {
  const wide = String(value).replace(/\d/g, (digit) => String.fromCharCode(0xff10 + Number(digit)))
  const tickMs = timeBase ? timeBase.roundMs / timeBase.ticksPerRound : 0.5
  const withUnit: Readonly<Record<string, readonly string[]>> = {
    ms: [
      `${value} ms`,
      ...(value % 10 === 0 ? [`${value / 1000}s`, `${value / 1000} s`.replace('.', ',')] : []),
    ],
    ticks: [`${value} ticks`, ...(Number.isInteger(tickMs) ? [`${value * tickMs}ms`] : [])],
    percent: [`${value}%`],
    member: [`n${value}`, `N${value}`, `node ${value}`],
  }
  return pick<unknown>(rng, value, ` ${value}`, wide, value.toLocaleString('en'), ...(withUnit[unit] ?? []))
}

export function respellValue(rng: Rng, parameter: Parameter, value: unknown, timeBase?: TimeBase): unknown {
  if (parameter.kind === 'number') return respellNumber(rng, value as number, parameter.unit, timeBase)
  if (parameter.kind === 'choice') return respellName(rng, value as string)
  if (parameter.kind === 'switch') return pick(rng, value, `${value}`.toUpperCase(), value ? 'yes' : 'off')
  if (value === '') return pick(rng, '', 'All')
  const members = parseMembers(value as string, 100_000) ?? []
  const names = members.map((member) => `n${member}`)
  return pick(
    rng,
    value,
    members,
    names,
    names.join(', '),
    members.join(' '),
    `${value}`.replaceAll('-', ' – '),
  )
}

/** Respells the keys, and puts them in another order. */
export function respellKeys(rng: Rng, record: object): object {
  const entries = Object.entries(record).map(([key, value]) => [respellName(rng, key), value])
  return Object.fromEntries(rng.below(2) === 0 ? entries : entries.reverse())
}

/** With `isFixed`, ticks may be written as times. */
export function respellScenario(rng: Rng, scenario: Scenario, isFixed = true): object {
  const timeBase = isFixed ? scenario.params : undefined
  const respell = (values: object, declared: readonly Parameter[], base?: TimeBase): object =>
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => {
        const parameter = declared.find((one) => one.name === name) as Parameter
        return [name, respellValue(rng, parameter, value, name === 'ticksPerRound' ? undefined : base)]
      }),
    )
  return respellKeys(rng, {
    version: pick<unknown>(rng, 1, '1', '1.0'),
    protocol: respellName(rng, scenario.protocol),
    nodes: respellNumber(rng, scenario.nodes),
    seed: respellNumber(rng, scenario.seed),
    params: respellKeys(rng, respell(scenario.params, PARAMETERS, timeBase)),
    actions: scenario.actions.map(({ at, kind, ...fields }) =>
      respellKeys(rng, {
        at: respellNumber(rng, at, 'ticks', timeBase),
        kind: respellName(rng, kind),
        ...respell(
          fields,
          LOCAL_REGISTRY.faults.find((fault) => fault.kind === kind)?.fields ?? [],
          timeBase,
        ),
      }),
    ),
  })
}

/** Serialises with comments, trailing commas and `$schema`, in some encoding. */
export function typeOut(rng: Rng, json: object): Buffer {
  const lineBreak = pick(rng, '\n', '\r\n')
  const gap = (): string => pick(rng, '', ' ', '\t', '\u00a0', lineBreak, ` // "a", {${lineBreak}`, '/* ] */')
  const write = (value: unknown): string => {
    if (typeof value !== 'object' || value === null) return JSON.stringify(value)
    const isList = Array.isArray(value)
    const items = Object.entries(value).map(
      ([key, item]) => `${gap()}${isList ? '' : `${JSON.stringify(key)}:${gap()}`}${write(item)}`,
    )
    const body = items.join(',') + (items.length > 0 ? pick(rng, '', ',') : '') + gap()
    return isList ? `[${body}]` : `{${body}}`
  }
  const text = write({ ...pick(rng, {}, { $schema: 'schema.json' }), ...json })
  const utf16 = (): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le')
  return pick(
    rng,
    () => Buffer.from(text),
    () => Buffer.from(`\ufeff${text}`),
    utf16,
    () => utf16().swap16(),
  )()
}
