/** The scenario type, and its validation from untrusted input. */

import { checkCall, isCall } from './actions/chosen-calls.ts'
import type { Action, Fault } from './actions/fault.ts'
import { parametersOf, type ScenarioParams } from './parameters/cluster-parameters.ts'
import {
  defaultOf,
  type Parameter,
  type ParameterValue,
  type Params,
  readInteger,
  readParams,
} from './parameters/parameter.ts'
import { hasGrowingDefault, withDefaultTimeouts } from './parameters/timeouts.ts'
import type { Declaration } from './protocol.ts'
import { RULES_EDITION } from './records/digest.ts'
import { MAXIMUM_MEMBERS } from './records/event.ts'
import { abbreviateValue, err, ok, type Result } from './result.ts'
import { NEVER } from './time/clock.ts'
import {
  type Code,
  CUSTOM_PROTOCOL,
  customDeclarationOf,
  editedCode,
  readCode,
} from './user-code/custom-protocol.ts'

export type { Action } from './actions/fault.ts'

/** A scenario is the only input of a run: the same scenario gives the same trace, event for event. */
export interface Scenario {
  readonly version: 1
  readonly protocol: string
  readonly nodes: number
  readonly seed: number
  readonly params: ScenarioParams
  /** In tick order. */
  readonly actions: readonly Action[]
  /** A script that some or all nodes run instead of the built-in protocol. */
  readonly code?: Code
}

/** The protocols, faults and cluster size that a scenario may use. */
export interface Registry {
  readonly protocols: readonly Declaration[]
  readonly faults: readonly Fault[]
  readonly maximumNodes: number
  /** Refuses a valid scenario that cannot run here. */
  check?(scenario: Scenario): Result<Scenario>
}

export const DEFAULT_NODES = 12
export const DEFAULT_SEED = 7
export const MAXIMUM_ACTIONS = 10_000
export const SCENARIO_KEYS = [
  'version',
  'rules',
  'protocol',
  'nodes',
  'seed',
  'params',
  'actions',
  'code',
] as const

/**
 * Validates an untrusted scenario of the current rules edition, and fills in its defaults. One that may be of an earlier
 * edition goes through `readStoredScenario` in `src/migrations`.
 */
export function readScenario(raw: unknown, registry: Registry): Result<Scenario> {
  if (!isRecord(raw)) return err('not-a-scenario')
  const unknown = Object.keys(raw).find(
    (key) => key !== '$schema' && !SCENARIO_KEYS.some((one) => one === key),
  )
  if (unknown !== undefined) return err('unknown-key', { name: unknown })
  if (own(raw, 'version', 1) !== 1) return err('unknown-version', { value: abbreviateValue(raw.version) })
  const edition = readInteger('rules', raw.rules ?? RULES_EDITION, RULES_EDITION, RULES_EDITION)
  if (!edition.ok) return edition
  const code = raw.code === undefined ? undefined : readCode(raw.code)
  if (code?.ok === false) return code
  const name = own(raw, 'protocol', registry.protocols[0]?.name)
  const protocol = knownProtocol(name, code?.value, registry)
  if (protocol === undefined) return err('unknown-protocol', { value: abbreviateValue(name) })
  const max = Math.min(registry.maximumNodes, MAXIMUM_MEMBERS)
  const nodes = readInteger('nodes', own(raw, 'nodes', DEFAULT_NODES), 1, max)
  if (!nodes.ok) return nodes
  const seed = readInteger('seed', own(raw, 'seed', DEFAULT_SEED), 0, 4294967295)
  if (!seed.ok) return seed
  const given = own(raw, 'params', {})
  if (!isRecord(given)) return err('not-a-scenario')
  const declared = parametersOf(protocol)
  const valid = readParams(declared, given)
  if (!valid.ok) return valid
  const params = readParams(declared, withDefaultTimeouts(declared, given as Params, nodes.value))
  if (!params.ok) return params
  const checked = checkParams(params.value, protocol)
  if (!checked.ok) return checked
  const actions = readActions(own(raw, 'actions', []), registry.faults, nodes.value)
  if (!actions.ok) return actions
  const scenario: Scenario = {
    version: 1,
    protocol: protocol.name,
    nodes: nodes.value,
    seed: seed.value,
    params: params.value,
    actions: actions.value,
    ...(code && { code: code.value }),
  }
  const supported = checkSupported(scenario, registry)
  if (!supported.ok) return supported
  return registry.check?.(scenario) ?? ok(scenario)
}

/** Refuses a size or calls that the protocol does not support with these parameters. Actions can change both. */
export function checkSupported(scenario: Scenario, registry: Registry): Result<null> {
  const protocol = knownProtocol(scenario.protocol, scenario.code, registry)
  const size = protocol?.checkSize?.(scenario.params, scenario.nodes)
  if (size?.ok === false) return size
  const calls = scenario.actions.filter(isCall).map((call) => checkCall(call, protocol, scenario))
  return calls.find((result) => !result.ok) ?? ok(null)
}

/** Validates the number of a rules edition. The defaults of a future one are not known. */
export function readEdition(raw: unknown): Result<number> {
  return readInteger('rules', raw, 1, RULES_EDITION)
}

/** What an action is validated against. */
export interface ActionContext {
  readonly faults: readonly Fault[]
  readonly nodes: number
  /** The default for `at`. */
  readonly now?: number
  /** The maximum cluster size, if the action may add a node. */
  readonly maxNodes?: number
}

/** Validates one action. Its target is required; other fields have defaults. */
export function readAction(raw: unknown, context: ActionContext): Result<Action> {
  const { faults, now } = context
  if (!isRecord(raw)) return unknownAction(raw, faults)
  const fault = faults.find((candidate) => candidate.kind === own(raw, 'kind', ''))
  if (fault === undefined) return unknownAction(own(raw, 'kind', ''), faults)
  const { at: givenAt, kind: _, ...fields } = raw
  const at = readInteger('at', givenAt ?? now, 0, NEVER - 1)
  if (!at.ok) return at
  const missing = fault.fields.find((field) => isTargetField(field) && !Object.hasOwn(fields, field.name))
  if (missing !== undefined) return err('missing', { name: missing.name })
  const bounded = fault.fields.map((field) => boundField(field, fault, context))
  const params = readParams(bounded, fields)
  if (!params.ok) return params
  const [one, other] = fault.apart ?? []
  if (one && other && params.value[one] === params.value[other]) return err('to-itself', { name: one })
  const [low, high] = fault.ordered ?? []
  if (low && high && Number(params.value[low]) > Number(params.value[high]))
    return err('out-of-order', { low, high })
  // A call's `only` is left out unless it is set, which keeps the keys of stored results.
  const { only, ...values } = params.value
  return ok({ ...values, ...(only && { only }), at: at.value, kind: fault.kind })
}

/** Returns the scenario with the action added after those of the same tick. The action may add a node. */
export function withAction(scenario: Scenario, action: Action): Scenario {
  const nodes = typeof action.node === 'number' ? Math.max(scenario.nodes, action.node + 1) : scenario.nodes
  return { ...scenario, nodes, actions: inOrder([...scenario.actions, action]) }
}

/** Returns the scenario with this script, in place of its own or of its built-in protocol. */
export function withScript(scenario: Scenario, text: string): Scenario {
  return { ...scenario, code: editedCode(scenario.code, { members: '', ...scenario.code, text }) }
}

/**
 * Returns the scenario without default values, for links. It round-trips as long as the defaults of version 1
 * never change, which a test checks. A timeout is always kept, since its default depends on the other values.
 */
export function withoutDefaults(scenario: Scenario, registry: Registry): object {
  const protocol = knownProtocol(scenario.protocol, scenario.code, registry)
  if (protocol === undefined) return scenario
  const params: Record<string, ParameterValue> = {}
  for (const parameter of parametersOf(protocol)) {
    const value = scenario.params[parameter.name] as ParameterValue
    if (hasGrowingDefault(parameter) || value !== defaultOf(parameter, scenario.params))
      params[parameter.name] = value
  }
  const { actions, ...rest } = scenario
  const compact = actions.map((action) => actionWithoutDefaults(action, registry.faults))
  return { ...rest, params, ...(actions.length > 0 ? { actions: compact } : {}) }
}

/** Resolves a protocol name against the registry or the scenario's custom protocol. */
function knownProtocol(
  name: unknown,
  code: Code | undefined,
  { protocols }: Registry,
): Declaration | undefined {
  if (code?.declares) return name === CUSTOM_PROTOCOL ? customDeclarationOf(code.declares) : undefined
  return protocols.find((candidate) => candidate.name === name)
}

function actionWithoutDefaults(action: Action, faults: readonly Fault[]): object {
  const fields = faults.find(({ kind }) => kind === action.kind)?.fields ?? []
  const defaulted = fields.filter((field) => !isTargetField(field) && action[field.name] === field.default)
  return Object.fromEntries(
    Object.entries(action).filter(([key]) => !defaulted.some(({ name }) => name === key)),
  )
}

function readActions(raw: unknown, faults: readonly Fault[], nodes: number): Result<readonly Action[]> {
  if (!Array.isArray(raw)) return err('not-a-scenario')
  if (raw.length > MAXIMUM_ACTIONS)
    return err('too-many-actions', { value: raw.length, maximum: MAXIMUM_ACTIONS })
  const actions: Action[] = []
  for (const item of raw) {
    const action = readAction(item, { faults, nodes })
    if (!action.ok) return action
    actions.push(action.value)
  }
  return ok(inOrder(actions))
}

function checkParams(params: ScenarioParams, protocol: Declaration): Result<ScenarioParams> {
  if (params.latencyMinTicks > params.latencyMaxTicks)
    return err('out-of-order', { low: 'latencyMinTicks', high: 'latencyMaxTicks' })
  return protocol.check(params)
}

/** Whether the field names the action's target, and so has no default. */
export function isTargetField(field: Parameter): boolean {
  if (field.kind === 'members') return field.proper
  return field.kind === 'number' && (field.unit === 'member' || field.unit === 'message')
}

function boundField(
  field: Parameter,
  { newcomer }: Fault,
  { nodes, maxNodes = 0 }: ActionContext,
): Parameter {
  if (field.kind === 'members') return { ...field, nodes }
  if (field.kind !== 'number' || field.unit !== 'member') return field
  const isNew = field.name === newcomer && nodes < maxNodes
  return { ...field, minimum: 0, maximum: isNew ? nodes : nodes - 1 }
}

function unknownAction(value: unknown, faults: readonly Fault[]): Result<Action> {
  return err('unknown-action', {
    value: abbreviateValue(value),
    kinds: faults.map(({ kind }) => kind).join(', '),
  })
}

function inOrder(actions: readonly Action[]): readonly Action[] {
  // Sorting is stable: actions of one tick keep the order in which they were written.
  return [...actions].sort((a, b) => a.at - b.at)
}

/** Whether a value is a non-null object other than an array. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function own(record: Record<string, unknown>, key: string, fallback: unknown): unknown {
  return Object.hasOwn(record, key) ? record[key] : fallback
}
