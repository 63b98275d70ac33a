/** Pins the protocol declarations: links omit defaults, and forms, legends and validation derive from the rest. */
import { expect, test } from 'vitest'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import { type Params, readParams } from '../../src/sim/core/parameters/parameter.ts'
import { type Declaration, kindsInUse } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { expectGolden } from './golden-file.ts'

const inWords = (value: unknown): string =>
  JSON.stringify(value ?? null, (_, part) => (typeof part === 'function' ? 'computed' : part))
    .replaceAll('"', '')
    .replaceAll(':', ' ')
    .replaceAll(',', ', ')

/** Lists everything derived from the given settings. */
function factsUnder(declaration: Declaration, given: Params): string[] {
  const read = readParams(parametersOf(declaration), given)
  if (!read.ok) return [inWords(read.error)]
  const params = read.value
  const checked = declaration.check(params)
  const hooks = ['canReply', 'streams', 'removes', 'names', 'checkTiming', 'gossipTiming'] as const
  return [
    ...declaration.parameters.map(
      ({ name, applies }) => `${name} ${params[name]}${applies && !applies(params) ? ' (idle)' : ''}`,
    ),
    `sends ${kindsInUse(declaration, params).map(({ name }) => name)}`,
    ...hooks.map((what) => `${what} ${inWords(declaration[what]?.(params))}`),
    checked.ok ? 'allowed' : `refused ${inWords(checked.error)}`,
  ]
}

/**
 * Returns the settings to try: each choice (also with an indivisible and the shortest round length), each
 * switch, and each number at its minimum.
 */
function settingsOf({ parameters, presets = [] }: Declaration): Params[] {
  const turned = parameters.flatMap((one): Params[] => {
    if (one.kind === 'number') return [{ [one.name]: one.minimum }]
    if (one.kind !== 'choice') return [{ [one.name]: one.default !== true }]
    return one.choices.flatMap((choice) => [1003, 10].map((roundMs) => ({ [one.name]: choice, roundMs })))
  })
  return [...presets.map(({ params }) => params), ...turned, { latencyMinTicks: 9 }]
}

/** The protocols that links may refer to. A new protocol is free to change until it is listed here. */
const PUBLISHED = [
  'timestamps',
  'heartbeats',
  'swim',
  'phi',
  'redis',
  'rumour',
  'all-to-all',
  'ring',
  'central',
]
const published = DECLARATIONS.filter(({ name }) => PUBLISHED.includes(name))

test.each(published)('the declaration of $name matches its golden file', (declaration) => {
  // No link or run depends on the facts that only choose views, limits and hints.
  const {
    parameters,
    holds: _holds,
    atScale: _atScale,
    realName: _realName,
    probesAtRandom: _probes,
    probeKinds: _probeKinds,
    onlyStreams: _onlyStreams,
    paramsForSize: _paramsForSize,
    ...rest
  } = declaration
  const defaults = factsUnder(declaration, {})
  const changes = (given: Params) => factsUnder(declaration, given).filter((fact) => !defaults.includes(fact))
  const lines = [
    ...Object.entries(rest).map(([name, value]) => `${name} ${inWords(value)}`),
    ...parameters.map((parameter) => inWords(parameter)),
    `by default: ${defaults.join('; ')}`,
    ...settingsOf(declaration).map(
      (given) => `under ${inWords(given)} ${changes(given).join('; ') || 'the same'}`,
    ),
  ]
  expectGolden(`declaration-${declaration.name}`, `${lines.join('\n')}\n`)
})

test('the protocols keep what their nodes hold, and their limits', () => {
  const others = DECLARATIONS.filter(({ holds }) => holds.kind !== 'member-list')
  expect(others.map(({ name, holds }) => `${name} ${holds.kind}`)).toEqual(
    expect.arrayContaining(['anti-entropy table', 'push-sum table', 'peer-sampling partial-view']),
  )
  const large = published.flatMap(({ name, atScale }) => (atScale ? `${name} ${atScale.maxNodes}` : []))
  expect(large).toEqual(['timestamps 10000', 'heartbeats 4096', 'swim 10000', 'rumour 10000'])
})
