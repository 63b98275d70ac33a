/** Derives a scenario from another by changing one setting, for comparison runs and sweeps. */

import type { Action, Fault } from './actions/fault.ts'
import { LOSS, withLoss } from './actions/steady-loss.ts'
import { CLUSTER_PARAMETERS } from './parameters/cluster-parameters.ts'
import type { ParameterValue } from './parameters/parameter.ts'
import type { Declaration, Preset } from './protocol.ts'
import { err, ok, type Result } from './result.ts'
import { isRecord, type Registry } from './scenario.ts'

/** The one setting in which two runs differ. */
export interface Variation {
  /** The setting, as `withValue` names it. */
  readonly name: string
  /** Its value in the second run. */
  readonly value: ParameterValue
}

/** A scenario before validation. */
export type RawScenario = Readonly<Record<string, unknown>>

/**
 * Returns the scenario with one setting changed: `nodes`, `protocol`, `seed`, the steady `loss` in percent,
 * or a parameter. The result is not validated.
 */
export function withValue(scenario: RawScenario, name: string, value: ParameterValue): RawScenario {
  const params = scenario.params ?? {}
  switch (name) {
    case 'nodes':
    case 'seed':
      return { ...scenario, [name]: value }
    case 'protocol': {
      // Only the shared cluster parameters carry over to another protocol.
      const shared = Object.entries(params).filter(([own]) =>
        CLUSTER_PARAMETERS.some((one) => one.name === own),
      )
      return { ...scenario, protocol: value, params: Object.fromEntries(shared) }
    }
    case LOSS.name:
      return {
        ...scenario,
        actions: withLoss(Array.isArray(scenario.actions) ? scenario.actions : [], value),
      }
    default:
      return { ...scenario, params: { ...params, [name]: value } }
  }
}

/** Changes several settings, in order. */
export function withValues(scenario: RawScenario, changes: readonly Variation[]): RawScenario {
  return changes.reduce((changed, { name, value }) => withValue(changed, name, value), scenario)
}

/** Whether untrusted input is a change of one setting. */
export function isVariation(raw: unknown): raw is Variation {
  return (
    isRecord(raw) &&
    typeof raw.name === 'string' &&
    ['number', 'boolean', 'string'].includes(typeof raw.value)
  )
}

/** A preset and the protocol that it belongs to. */
export interface NamedPreset<Protocol extends Declaration = Declaration> extends Preset {
  readonly protocol: Protocol
}

/** Lists the presets of all the protocols. */
export function presetsOf<Protocol extends Declaration>(
  protocols: readonly Protocol[],
): NamedPreset<Protocol>[] {
  return protocols.flatMap((protocol) => (protocol.presets ?? []).map((preset) => ({ ...preset, protocol })))
}

/** Returns the scenario with the parameters of the named preset, or null if its protocol has no such preset. */
export function withPreset(
  scenario: RawScenario,
  preset: ParameterValue,
  { protocols }: Registry,
): RawScenario | null {
  const protocol = protocols.find(({ name }) => name === (scenario.protocol ?? protocols[0]?.name))
  const found = protocol?.presets?.find(({ name }) => name === preset)
  return found ? { ...scenario, params: { ...found.params } } : null
}

/** Applies changes in order, of which `preset` sets all parameters. Fails if the protocol has no such preset. */
export function withChanges(
  scenario: RawScenario,
  changes: readonly Variation[],
  registry: Registry,
): Result<RawScenario> {
  let written = scenario
  for (const { name, value } of changes) {
    const changed = name === 'preset' ? withPreset(written, value, registry) : withValue(written, name, value)
    if (changed === null) return err('not-a-choice', { name, choices: String(value) })
    written = changed
  }
  return ok(written)
}

/** Returns the action with all its tick values multiplied by `scale`. */
export function rescaleAction(action: Action, { fields }: Fault, scale: number): Action {
  const scaled = (ticks: unknown): number => Math.round(Number(ticks) * scale)
  const times = fields.filter((field) => field.kind === 'number' && field.unit === 'ticks')
  const changed = Object.fromEntries(times.map(({ name }) => [name, scaled(action[name])]))
  return { ...action, ...changed, at: scaled(action.at) }
}
