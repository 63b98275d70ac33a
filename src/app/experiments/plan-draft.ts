/** The sweep form's state, its defaults, and its conversion to a plan. */

import type { Measure } from '../../experiments/sweep/measure.ts'
import { MEASURES } from '../../experiments/sweep/measures.ts'
import { readPlan } from '../../experiments/sweep/plan.ts'
import { withoutActions } from '../../session/commands/edit-actions.ts'
import { timeoutRoundsOf, withTimeoutRounds } from '../../session/samples/scale-up.ts'
import { LOSS, steadyLoss, withLoss } from '../../sim/core/actions/steady-loss.ts'
import { parseNumberList } from '../../sim/core/input/number-list.ts'
import { CLUSTER_PARAMETERS, parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { safeTimeoutRounds } from '../../sim/core/parameters/main-parameter.ts'
import {
  number,
  type Parameter,
  type ParameterValue,
  readValue,
  valueIn,
} from '../../sim/core/parameters/parameter.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { checkSupported, type Registry, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { DECLARATIONS } from '../../sim/protocols/registry.ts'
import { PRESET, PROTOCOL } from '../../views/compare/describe-change.ts'

export interface PlanDraft {
  readonly measure: string
  readonly across: string
  /** As typed, for a numeric axis. */
  readonly acrossValues: string
  /** The parameter that varies between lines; empty for a single line. */
  readonly lines: string
  readonly lineValues: string
  readonly trials: number
}

/** More lines than this cannot be told apart. */
const MAX_LINES = 7
const MAX_VALUES = 12

/** The page's scenario and its registry. */
export interface PageCluster {
  readonly scenario: Scenario
  readonly registry: Registry
}

const NODES = 'nodes'

/** Returns the parameters that a sweep can vary: node count, loss, and the protocol's own. */
export function sweepAxesOf({ scenario, registry }: PageCluster): readonly Parameter[] {
  const { protocol, params } = scenario
  const nodes = number(NODES, { unit: 'count', default: 12, minimum: 2, maximum: registry.maximumNodes })
  const declared = DECLARATIONS.find(({ name }) => name === protocol)
  const all = declared ? parametersOf(declared) : CLUSTER_PARAMETERS
  return [
    nodes,
    LOSS,
    ...all.filter(({ kind, applies }) => kind !== 'members' && (applies?.(params) ?? true)),
  ]
}

/** Returns the measures that apply to a cluster. */
export function applicableMeasures({ scenario, registry }: PageCluster): readonly Measure[] {
  const protocol = scenarioDeclaration(scenario, registry)
  return MEASURES.filter((measure) => measure.accepts(protocol) && (measure.isOffered?.(protocol) ?? true))
}

/** Suggests an axis's values: around the current one, or powers of two. */
export function suggestAxisValues(parameter: Parameter, cluster: PageCluster): string {
  if (parameter.name === NODES) return nodesAround(cluster)
  if (parameter.name === LOSS.name) return '0 10 30'
  if (parameter.kind !== 'number') return ''
  const { minimum, maximum } = parameter
  const set = valueIn(cluster.scenario.params, parameter)
  const tried = [set / 2, set, set * 2].map((value) =>
    Math.min(Math.max(Math.round(value), minimum), maximum),
  )
  return [...new Set(tried)].join(' ')
}

/** Returns some powers of two at which the cluster can run, and the current node count. */
function nodesAround({ scenario, registry }: PageCluster): string {
  const sizes = [8, 16, 32, 64].filter(
    (nodes) => checkSupported({ ...scenario, nodes, actions: [] }, registry).ok,
  )
  return [...new Set([...sizes, scenario.nodes])].sort((a, b) => a - b).join(' ')
}

/** Parses an axis's values; null if the input is invalid. */
function parseAxisValues(parameter: Parameter, typed: string): readonly ParameterValue[] | null {
  if (parameter.kind === 'choice') return parameter.choices
  if (parameter.kind === 'switch') return [false, true]
  const reading = parameter.kind === 'number' ? parseNumberList(typed, parameter) : null
  const values = reading?.kind === 'value' ? reading.value : []
  const isValid = values.every((value) => readValue(parameter, value).ok)
  const isFew = values.length > 0 && values.length <= MAX_VALUES
  return isValid && isFew && new Set(values).size === values.length ? [...values].sort((a, b) => a - b) : null
}

/** Returns the default draft for a cluster. */
export function defaultPlanDraft(cluster: PageCluster): PlanDraft {
  const measure = applicableMeasures(cluster)[0]?.name ?? ''
  const acrossValues = nodesAround(cluster)
  return { measure, across: NODES, acrossValues, lines: '', lineValues: '', trials: 20 }
}

/** Whether a draft is valid for a cluster. Some parameters belong to one protocol. */
export function draftFitsCluster({ measure, across, lines }: PlanDraft, cluster: PageCluster): boolean {
  const names = ['', ...nonParameterAxes(cluster), ...sweepAxesOf(cluster).map(({ name }) => name)]
  const isApplicable = applicableMeasures(cluster).some(({ name }) => name === measure)
  return isApplicable && names.includes(across) && names.includes(lines)
}

/** Axes that vary the timeouts, directly or through each cluster's own defaults. */
const TIMEOUT_AXES = ['tFailMs', 'tCleanupMs', PRESET, PROTOCOL]

/**
 * Returns the scenario to measure. A false positive would stop gossip to a healthy node and distort the
 * spread time, so the timeout is raised to what the slowest cluster needs, unless the sweep varies it.
 */
export function measuredScenario(draft: PlanDraft, { scenario, registry }: PageCluster): Scenario {
  const rounds = timeoutRoundsOf(scenario)
  const variesTimeouts = TIMEOUT_AXES.some((name) => [draft.across, draft.lines].includes(name))
  if (draft.measure !== 'spreading' || rounds === null || variesTimeouts) return scenario
  const plan = readPlan(planIn(draft, { scenario, registry }), registry)
  const clusters = [scenario, ...(plan.ok ? plan.value.cells.map((cell) => cell.scenario) : [])]
  const longestMs = Math.max(...clusters.map((one) => safeTimeoutRounds(one) * one.params.roundMs))
  const safeRounds = Math.ceil(longestMs / scenario.params.roundMs)
  return safeRounds > rounds ? withTimeoutRounds(scenario, safeRounds) : scenario
}

/**
 * Builds the plan's JSON; null if a value is invalid. Scheduled actions are dropped, except constant loss.
 */
export function planOfDraft(draft: PlanDraft, cluster: PageCluster): object | null {
  return planIn(draft, { ...cluster, scenario: measuredScenario(draft, cluster) })
}

function planIn(draft: PlanDraft, cluster: PageCluster): object | null {
  const { scenario, registry } = cluster
  const across = axisOf(draft.across, draft.acrossValues, cluster)
  const lines = draft.lines === '' ? null : axisOf(draft.lines, draft.lineValues, cluster)
  if (across === null || (draft.lines !== '' && lines === null)) return null
  const { seed, ...rest } = withoutDefaults(withoutActions(scenario, registry), registry) as Scenario
  const base = { ...rest, actions: withLoss([], steadyLoss(scenario)) }
  const { measure, trials } = draft
  const sizes = [across, lines].find((axis) => axis?.name === NODES)?.values ?? [scenario.nodes]
  const largest = { ...scenario, nodes: Number(sizes.at(-1)), actions: [] }
  const axes = {
    across: withSupportedChoices(across, largest, registry),
    ...(lines && { lines: withSupportedChoices(lines, largest, registry) }),
  }
  return { version: 1, measure, scenario: base, ...axes, trials, seed }
}

interface Axis {
  readonly name: string
  readonly values: readonly ParameterValue[]
}

/** The form cannot deselect a choice, so one that is limited to small clusters must not block the others. */
function withSupportedChoices({ name, values }: Axis, scenario: Scenario, registry: Registry): Axis {
  const supported = values.filter(
    (value) => checkSupported({ ...scenario, params: { ...scenario.params, [name]: value } }, registry).ok,
  )
  return { name, values: supported.length > 0 ? supported : values }
}

/** The protocols that get a line each. */
const DETECTORS = DECLARATIONS.filter(detectsFailures).slice(0, MAX_LINES)

/** Returns the line axes that are not parameters. */
export function nonParameterAxes(cluster: PageCluster): readonly string[] {
  const isComparable = applicableMeasures(cluster).some(({ accepts }) => DETECTORS.every(accepts))
  return [...(isComparable ? [PROTOCOL] : []), ...(presetsOf(cluster.scenario).length > 1 ? [PRESET] : [])]
}

function presetsOf({ protocol }: Scenario): readonly string[] {
  const presets = DECLARATIONS.find(({ name }) => name === protocol)?.presets ?? []
  return presets.map(({ name }) => name).slice(0, MAX_LINES)
}

function axisOf(name: string, typed: string, cluster: PageCluster): Axis | null {
  if (name === PROTOCOL) return { name, values: DETECTORS.map((protocol) => protocol.name) }
  if (name === PRESET) return { name, values: presetsOf(cluster.scenario) }
  const parameter = sweepAxesOf(cluster).find((one) => one.name === name)
  const values = parameter ? parseAxisValues(parameter, typed) : null
  return values && { name, values }
}
