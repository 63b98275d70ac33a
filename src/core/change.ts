/** What can be different from one run to another, and how the one becomes the other. */
import type { Action } from './action.ts'
import { CLUSTER_PARAMETERS } from './cluster-parameters.ts'
import type { Fault } from './fault.ts'
import type { ParameterValue } from './parameter.ts'
import type { Registry } from './scenario.ts'
import { LOSS, withLoss } from './steady-loss.ts'

/** The one thing in which two runs differ. */
export interface Variation {
  /** What `withValue` changes. */
  readonly name: string
  /** What it is instead. */
  readonly value: ParameterValue
}

/** A scenario as it is written, before it was read. */
export type Written = Readonly<Record<string, unknown>>

/**
 * The same scenario with one thing changed: its nodes, protocol or seed, the `loss` in percent that lasts from the start, or a
 * parameter. Whether it can be is found out when it is read.
 */
export function withValue(scenario: Written, name: string, value: ParameterValue): Written {
  const params = scenario.params ?? {}
  switch (name) {
    case 'nodes':
    case 'seed':
      return { ...scenario, [name]: value }
    case 'protocol': {
      // Another protocol knows the cluster's parameters, and none that the first one had of its own.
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

/** The same scenario with the parameters of one of its protocol's presets; null where there is none of that name. */
export function withPreset(
  scenario: Written,
  preset: ParameterValue,
  { protocols }: Registry,
): Written | null {
  const protocol = protocols.find(({ name }) => name === (scenario.protocol ?? protocols[0]?.name))
  const found = protocol?.presets?.find(({ name }) => name === preset)
  return found ? { ...scenario, params: found.params } : null
}

/** An action whose times are measured in ticks of another length. */
export function inTicks(action: Action, { fields }: Fault, scale: number): Action {
  const scaled = (ticks: unknown): number => Math.round(Number(ticks) * scale)
  const times = fields.filter((field) => field.kind === 'number' && field.unit === 'ticks')
  const changed = Object.fromEntries(times.map(({ name }) => [name, scaled(action[name])]))
  return { ...action, ...changed, at: scaled(action.at) }
}
