/** What is being filled in, before it becomes the plan of a sweep. */
import { CLUSTER_PARAMETERS, parametersOf } from '../../core/cluster-parameters.ts'
import { number, type Parameter, type ParameterValue, readValue, valueIn } from '../../core/parameter.ts'
import { type Declaration, detectsFailures, findProtocol } from '../../core/protocol.ts'
import { leanScenario, type Registry, type Scenario } from '../../core/scenario.ts'
import { LOSS, steadyLoss, withLoss } from '../../core/steady-loss.ts'
import type { Measure } from '../../lab/sweep/measure.ts'
import { MEASURES } from '../../lab/sweep/measures/registry.ts'
import { readPlan } from '../../lab/sweep/plan.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { withoutActions } from '../../run/edit.ts'
import { PRESET, PROTOCOL } from '../../views/compare/value-words.ts'
import { amplePatience, patienceOf, withPatience } from '../crowd/patience.ts'
import { typedNumbers } from './typed-numbers.ts'

export interface PlanDraft {
  readonly measure: string
  readonly across: string
  /** As typed, for an axis of numbers. */
  readonly acrossValues: string
  /** What tells the lines apart; empty for one line. */
  readonly lines: string
  readonly lineValues: string
  readonly trials: number
}

/** More lines than these nobody can tell apart. */
export const MOST_LINES = 7
const MOST_VALUES = 12

/** The cluster on the page, and what it may speak of. */
export interface PageCluster {
  readonly scenario: Scenario
  readonly registry: Registry
}

const NODES = 'nodes'

/** What can be changed from cluster to cluster: the network, the protocol's parameters, and for lines the protocol itself. */
export function axesOf({ scenario, registry }: PageCluster): readonly Parameter[] {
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

/** Whether a protocol can be asked this; each has its price. */
const CAN_BE_ASKED: Readonly<Record<string, (protocol: Declaration) => boolean>> = {
  noticing: detectsFailures,
  // News that is there without an event: what a node says of itself in each round.
  spreading: ({ stamp }) => stamp === 'timestamp' || stamp === 'heartbeat',
  telling: ({ stamp }) => stamp === 'rumour',
  // Timeouts are weighed for whole systems, which have a form of their own.
  weighing: () => false,
  growing: () => false,
}

/** What can be asked of a cluster. */
export function measuresOf({ scenario, registry }: PageCluster): readonly Measure[] {
  const protocol = findProtocol(scenario, registry)
  return MEASURES.filter(({ name }) => CAN_BE_ASKED[name]?.(protocol) ?? true)
}

/** Values that one would try first: around the one that is set, or powers of two. */
export function firstValues(parameter: Parameter, { scenario }: PageCluster): string {
  if (parameter.name === NODES) return nodesAround(scenario.nodes)
  if (parameter.name === LOSS.name) return '0 10 30'
  if (parameter.kind !== 'number') return ''
  const { minimum, maximum } = parameter
  const set = valueIn(scenario.params, parameter)
  const tried = [set / 2, set, set * 2].map((value) =>
    Math.min(Math.max(Math.round(value), minimum), maximum),
  )
  return [...new Set(tried)].join(' ')
}

/** Powers of two, and as many nodes as there are. */
export function nodesAround(nodes: number): string {
  return [...new Set([8, 16, 32, 64, nodes])].sort((a, b) => a - b).join(' ')
}

/** The values of an axis; null when what was typed is none. */
export function valuesOf(parameter: Parameter, typed: string): readonly ParameterValue[] | null {
  if (parameter.kind === 'choice') return parameter.choices
  if (parameter.kind === 'switch') return [false, true]
  const values = typedNumbers(typed)
  const isGood = values.every((value) => readValue(parameter, value).ok)
  const isFew = values.length > 0 && values.length <= MOST_VALUES
  return isGood && isFew && new Set(values).size === values.length ? [...values].sort((a, b) => a - b) : null
}

/** What one would ask first of a cluster. */
export function firstDraft(cluster: PageCluster): PlanDraft {
  const measure = measuresOf(cluster)[0]?.name ?? ''
  const acrossValues = nodesAround(cluster.scenario.nodes)
  return { measure, across: NODES, acrossValues, lines: '', lineValues: '', trials: 20 }
}

/** Whether what was filled in for one cluster can be asked of another: some settings belong to a protocol. */
export function fits({ measure, across, lines }: PlanDraft, cluster: PageCluster): boolean {
  const names = ['', ...otherLines(cluster), ...axesOf(cluster).map(({ name }) => name)]
  const canBeAsked = measuresOf(cluster).some(({ name }) => name === measure)
  return canBeAsked && names.includes(across) && names.includes(lines)
}

/** Whoever asks about these asks how long members are waited for, or each cluster has that of its own. */
const SAY_TIMEOUTS = ['tFailMs', 'tCleanupMs', PRESET, PROTOCOL]

/**
 * The cluster that is measured. While news spreads nobody fails, and whoever is given up by mistake is called no more: so members
 * are waited for as long as the cluster needs that takes longest, unless it is this that is asked about.
 */
export function measuredScenario(draft: PlanDraft, { scenario, registry }: PageCluster): Scenario {
  const rounds = patienceOf(scenario)
  const saysTimeouts = SAY_TIMEOUTS.some((name) => [draft.across, draft.lines].includes(name))
  if (draft.measure !== 'spreading' || rounds === null || saysTimeouts) return scenario
  const asked = readPlan(planIn(draft, { scenario, registry }), registry)
  const clusters = [scenario, ...(asked.ok ? asked.value.cells.map((cell) => cell.scenario) : [])]
  const longestMs = Math.max(...clusters.map((one) => amplePatience(one) * one.params.roundMs))
  const ample = Math.ceil(longestMs / scenario.params.roundMs)
  return ample > rounds ? withPatience(scenario, ample) : scenario
}

/** The plan as anybody can have it; null while a value is wrong. What is scheduled is left out, but for steady loss. */
export function planOfDraft(draft: PlanDraft, cluster: PageCluster): object | null {
  return planIn(draft, { ...cluster, scenario: measuredScenario(draft, cluster) })
}

function planIn(draft: PlanDraft, cluster: PageCluster): object | null {
  const { scenario, registry } = cluster
  const across = axisOf(draft.across, draft.acrossValues, cluster)
  const lines = draft.lines === '' ? null : axisOf(draft.lines, draft.lineValues, cluster)
  if (across === null || (draft.lines !== '' && lines === null)) return null
  const { seed, ...rest } = leanScenario(withoutActions(scenario, registry), registry) as Scenario
  const base = { ...rest, actions: withLoss([], steadyLoss(scenario)) }
  const { measure, trials } = draft
  return { version: 1, measure, scenario: base, across, ...(lines ? { lines } : {}), trials, seed }
}

/** By what lines can be told apart that is no parameter. */
export function otherLines({ scenario }: PageCluster): readonly string[] {
  return presetsOf(scenario).length > 1 ? [PROTOCOL, PRESET] : [PROTOCOL]
}

function presetsOf({ protocol }: Scenario): readonly string[] {
  const presets = DECLARATIONS.find(({ name }) => name === protocol)?.presets ?? []
  return presets.map(({ name }) => name).slice(0, MOST_LINES)
}

function axisOf(
  name: string,
  typed: string,
  cluster: PageCluster,
): { readonly name: string; readonly values: readonly ParameterValue[] } | null {
  if (name === PROTOCOL) {
    const values = DECLARATIONS.filter(detectsFailures).map((protocol) => protocol.name)
    return { name, values: values.slice(0, MOST_LINES) }
  }
  if (name === PRESET) return { name, values: presetsOf(cluster.scenario) }
  const parameter = axesOf(cluster).find((one) => one.name === name)
  const values = parameter ? valuesOf(parameter, typed) : null
  return values && { name, values }
}
