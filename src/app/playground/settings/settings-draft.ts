/** The settings form's state before it becomes a scenario. Numbers are kept as typed. */

import { resizedParams, type Settings } from '../../../session/commands/new-cluster.ts'
import { type CarriedActions, carryOverActions } from '../../../sim/core/actions/carry-over.ts'
import { isSteady, LOSS, steadyLoss, withLoss } from '../../../sim/core/actions/steady-loss.ts'
import { parametersOf, ROUND_MS, TICKS_PER_ROUND } from '../../../sim/core/parameters/cluster-parameters.ts'
import {
  defaultOf,
  fillDefaults,
  type NumberParameter,
  number,
  type Parameter,
  type ParameterValue,
  type Params,
  readValue,
  satisfiesParameters,
  valueIn,
} from '../../../sim/core/parameters/parameter.ts'
import { hasGrowingDefault, withDefaultTimeouts } from '../../../sim/core/parameters/timeouts.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import type { InputError } from '../../../sim/core/result.ts'
import {
  checkSupported,
  DEFAULT_NODES,
  DEFAULT_SEED,
  type Registry,
  readScenario,
  type Scenario,
} from '../../../sim/core/scenario.ts'
import type { TimeBase } from '../../../sim/core/time/clock.ts'
import {
  type Code,
  CUSTOM_PROTOCOL,
  customDeclarationOf,
} from '../../../sim/core/user-code/custom-protocol.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { DECLARATIONS } from '../../../sim/protocols/registry.ts'
import { isClusterLoss } from '../controls/loss.ts'

export type DraftValue = string | boolean

export interface SettingsDraft {
  readonly protocol: string
  /** The nodes' script, if any. */
  readonly code?: Code | undefined
  readonly nodes: string
  readonly seed: string
  /** Constant message loss, in percent. */
  readonly loss: string
  /** The timeout, and the values that differ from the defaults. The rest keep following the values they are derived from. */
  readonly own: Readonly<Record<string, DraftValue>>
}

export const SEED = number('seed', { unit: 'count', default: DEFAULT_SEED, minimum: 0, maximum: 4294967295 })

/** Declares the node count parameter with the given maximum. */
export function nodeCountParameter(maximum: number): NumberParameter {
  return number('nodes', { unit: 'count', default: DEFAULT_NODES, minimum: 1, maximum })
}

/** Returns the declaration of a draft's protocol. */
function declaredIn({ protocol, code }: Pick<SettingsDraft, 'protocol' | 'code'>): Declaration | undefined {
  if (protocol === CUSTOM_PROTOCOL) return code?.declares && customDeclarationOf(code.declares)
  return DECLARATIONS.find(({ name }) => name === protocol)
}

/** Returns the parameters of a draft's protocol. */
export function draftParameters(draft: Pick<SettingsDraft, 'protocol' | 'code'>): readonly Parameter[] {
  const found = declaredIn(draft)
  return found ? parametersOf(found) : []
}

/** Converts a scenario to a draft. */
export function settingsDraftOf(scenario: Scenario): SettingsDraft {
  const { protocol, nodes, seed, params, code } = scenario
  const own: Record<string, DraftValue> = {}
  for (const parameter of draftParameters(scenario)) {
    const value = params[parameter.name]
    const isDefault = !hasGrowingDefault(parameter) && value === defaultOf(parameter, params)
    if (value === undefined || isDefault) continue
    own[parameter.name] = typeof value === 'number' ? String(value) : value
  }
  const loss = String(steadyLoss(scenario))
  return { protocol, code, nodes: String(nodes), seed: String(seed), loss, own }
}

/** Adapts a draft to its number of nodes, as the size buttons do. `chosen` are its settings at an earlier size. */
export function withNodes(draft: SettingsDraft, chosen: Settings, registry: Registry): SettingsDraft {
  const nodes = parseDraftNumber(draft.nodes)
  const read = readScenario({ protocol: draft.protocol, params: chosen.params }, registry)
  if (!read.ok || validateDraftValue(nodeCountParameter(registry.maximumNodes), draft.nodes)) return draft
  const cluster = { ...read.value, nodes }
  if (!declaredIn(draft)?.paramsForSize || !checkSupported(cluster, registry).ok) return draft
  const resized = nodes === chosen.nodes ? {} : resizedParams(cluster, chosen, registry)
  return { ...draft, own: settingsDraftOf({ ...cluster, params: { ...cluster.params, ...resized } }).own }
}

/** Converts parameter values to their typed form. */
export function toDraftValues(params: Params): SettingsDraft['own'] {
  return Object.fromEntries(
    Object.entries(params).map(([name, value]) => [name, typeof value === 'number' ? String(value) : value]),
  )
}

/** Returns the effective values: the typed ones, and defaults for the rest. */
export function draftParams(draft: SettingsDraft): Params {
  const declared = draftParameters(draft)
  return fillDefaults(
    declared,
    withDefaultTimeouts(declared, typedParams(draft), parseDraftNumber(draft.nodes)),
  )
}

function typedParams(draft: SettingsDraft): Params {
  const params: Record<string, ParameterValue> = {}
  for (const parameter of draftParameters(draft)) {
    const typed = draft.own[parameter.name]
    if (typed !== undefined) params[parameter.name] = parseDraftValue(parameter, typed)
  }
  return params
}

/**
 * The time base of these values. A field that is invalid, as it is while being retyped, counts as its
 * default.
 */
export function timeBaseIn(values: Params): TimeBase {
  const valid = (parameter: NumberParameter): number =>
    readValue(parameter, values[parameter.name]).ok
      ? valueIn(values, parameter)
      : defaultOf(parameter, values)
  return { roundMs: valid(ROUND_MS), ticksPerRound: valid(TICKS_PER_ROUND) }
}

/** Parses a typed value. */
export function parseDraftValue(parameter: NumberParameter, typed: DraftValue): number
export function parseDraftValue(parameter: Parameter, typed: DraftValue): ParameterValue
export function parseDraftValue(parameter: Parameter, typed: DraftValue): ParameterValue {
  return parameter.kind === 'number' ? parseDraftNumber(typed) : typed
}

/** Parses a typed number; NaN if it is not one. */
export function parseDraftNumber(typed: DraftValue): number {
  return String(typed).trim() === '' ? Number.NaN : Number(typed)
}

/** Validates one value on its own. */
export function validateDraftValue(parameter: Parameter, typed: DraftValue): InputError | null {
  const read = readValue(parameter, parseDraftValue(parameter, typed))
  return read.ok ? null : read.error
}

/** Returns the protocol's timing assumption that these values break, or null. */
export function brokenTimingAssumption(draft: SettingsDraft, values: Params): InputError | null {
  const found = declaredIn(draft)
  return found?.checkTiming && satisfiesParameters(values, parametersOf(found))
    ? found.checkTiming(values)
    : null
}

/** Splits a run's actions by whether they still apply with a draft's settings. */
export function adaptActions(draft: SettingsDraft, scenario: Scenario): CarriedActions {
  const settings = {
    protocol: draft.protocol,
    nodes: parseDraftNumber(draft.nodes),
    params: draftParams(draft),
  }
  const carried = carryOverActions(scenario, settings, { faults: FAULTS, protocols: DECLARATIONS })
  if (parseDraftValue(LOSS, draft.loss) === steadyLoss(scenario)) return carried
  // A new loss would otherwise come on top of the one that the slider has started.
  const replaced = scenario.actions.filter((one) => isClusterLoss(one) && !isSteady(one))
  return {
    retained: carried.retained.filter((one) => !isClusterLoss(one)),
    dropped: [...carried.dropped, ...replaced],
  }
}

/** Builds the scenario to load, keeping the scheduled actions that still apply. */
export function draftToScenario(draft: SettingsDraft, scenario: Scenario): unknown {
  const { retained } = adaptActions(draft, scenario)
  const loss = parseDraftValue(LOSS, draft.loss)
  return {
    version: 1,
    protocol: draft.protocol,
    nodes: parseDraftNumber(draft.nodes),
    seed: parseDraftValue(SEED, draft.seed),
    params: typedParams(draft),
    actions: withLoss(retained, loss),
    ...(draft.code && { code: draft.code }),
  }
}
