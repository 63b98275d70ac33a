/** The defaults and presets that earlier rules editions had. What was stored then gets them written out. */
import { parametersOf } from '../sim/core/parameters/cluster-parameters.ts'
import { fillDefaults, type ParameterValue, type Params } from '../sim/core/parameters/parameter.ts'
import { isRecord, type Registry } from '../sim/core/scenario.ts'
import { type RawScenario, withPreset } from '../sim/core/scenario-variation.ts'

/** By protocol: the edition that changed some defaults, and their values before it. */
const FORMER_DEFAULTS: readonly (readonly [protocol: string, changedIn: number, Params])[] = [
  ['swim', 5, { reapLeft: false, coordinates: false }],
  ['swim', 6, { leftTimeoutMs: 0 }],
  ['phi', 5, { monitors: 0 }],
  ['phi', 6, { seedGossip: false, digestExchange: false, rememberRemoved: false }],
  ['redis', 6, { redisVersion: 'v7.0' }],
]

/** The edition that gave SWIM's probe timeout its present default. */
const PROBE_TIMEOUT_EDITION = 5

/** Writes out the defaults that the edition `rules` gave the scenario, other than its fixed timeouts. */
export function withFormerDefaults(scenario: RawScenario, rules: number, registry: Registry): RawScenario {
  const { protocol, params = {} } = scenario
  const changed = FORMER_DEFAULTS.filter(([name, changedIn]) => name === protocol && rules < changedIn)
  if (changed.length === 0 || !isRecord(params)) return scenario
  const former = Object.assign({}, ...changed.map(([, , values]) => values))
  const declaration = registry.protocols.find(({ name }) => name === protocol)
  if (declaration?.name === 'swim' && rules < PROBE_TIMEOUT_EDITION) {
    const { roundMs, awareness } = fillDefaults(parametersOf(declaration), params as Params)
    // An invalid round has its own error.
    if (typeof roundMs === 'number')
      former.probeTimeoutMs = Math.floor((roundMs * (rules > 1 && awareness ? 4 : 5)) / 10)
  }
  return { ...scenario, params: { ...former, ...params } }
}

/** The last edition in which the φ presets had long ticks. */
export const LONG_TICKS_EDITION = 6
export const SHORTENED_PRESETS: readonly string[] = ['pekko', 'cassandra', 'chitchat']
const LONG_TICKS: Params = { ticksPerRound: 10, latencyMinTicks: 3, latencyMaxTicks: 8 }

/** Returns those values of the named preset that were different in the edition `rules`. */
export function formerPresetValues(preset: unknown, rules: unknown): Params {
  const isOlder = typeof rules === 'number' && rules <= LONG_TICKS_EDITION
  return isOlder && SHORTENED_PRESETS.some((name) => name === preset) ? LONG_TICKS : {}
}

/** Like `withPreset`, with the values that the preset had in the edition that the scenario names. */
export function withStoredPreset(
  scenario: RawScenario,
  preset: ParameterValue,
  registry: Registry,
): RawScenario | null {
  const set = withPreset(scenario, preset, registry)
  return (
    set && { ...set, params: { ...(set.params as Params), ...formerPresetValues(preset, scenario.rules) } }
  )
}
