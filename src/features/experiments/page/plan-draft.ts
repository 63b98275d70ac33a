/**
 * The plan in the experiment form. It is the plan's own JSON, which each edit changes in one place, so that whatever
 * the form does not show stays as it was. A draft may be invalid.
 */

import { withStoredPreset } from '../../../migrations/former-defaults.ts'
import { resetsProtocols } from '../../../migrations/protocol-axis.ts'
import { readStoredScenario } from '../../../migrations/scenarios.ts'
import { PRESET, PROTOCOL } from '../../../model/race/describe-change.ts'
import { withoutActions } from '../../../session/commands/edit-actions.ts'
import { defaultScenario } from '../../../session/default-scenario.ts'
import { paramsForProtocol } from '../../../session/rerun/other-protocol.ts'
import { steadyLoss, withLoss } from '../../../sim/core/actions/steady-loss.ts'
import { TOPOLOGY } from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { checkSupported, type Registry, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { type RawScenario, withValue } from '../../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { CLUSTER } from '../sweep/axes.ts'
import type { Measure } from '../sweep/measure.ts'
import { measuresFor } from '../sweep/measures.ts'
import type { Axis } from '../sweep/plan.ts'

export interface PlanDraft {
  readonly rules?: number
  readonly measure: string
  readonly scenario?: RawScenario | undefined
  readonly clusters?: Readonly<Record<string, RawScenario>> | undefined
  readonly across: Axis
  readonly lines?: Axis | null | undefined
  readonly trials?: number
  readonly seed?: number
}

export type AxisKey = 'across' | 'lines'

/** One of a plan's `clusters`, or null for its `scenario`. */
export type ClusterName = string | null

/** The page's scenario and its registry. */
export interface PageCluster {
  readonly scenario: Scenario
  readonly registry: Registry
}

/** Returns the measures that apply to a cluster. */
export function applicableMeasures({ scenario, registry }: PageCluster): readonly Measure[] {
  return measuresFor(scenarioDeclaration(scenario, registry))
}

/** Returns the plan with which a new experiment starts. Scheduled actions are dropped, except constant loss. */
export function defaultPlanDraft({ scenario, registry }: PageCluster): PlanDraft {
  const { seed, ...rest } = withoutDefaults(withoutActions(scenario, registry), registry) as Scenario
  return {
    measure: applicableMeasures({ scenario, registry })[0]?.name ?? '',
    scenario: { ...rest, actions: withLoss([], steadyLoss(scenario)) },
    across: { name: 'nodes', values: sizesAround({ scenario, registry }) },
    trials: 20,
    seed,
  }
}

/** Returns some powers of two at which the cluster can run, and its own size. */
export function sizesAround({ scenario, registry }: PageCluster): readonly number[] {
  const sizes = [8, 16, 32, 64].filter(
    (nodes) => checkSupported({ ...scenario, nodes, actions: [] }, registry).ok,
  )
  return [...new Set([...sizes, scenario.nodes])].sort((a, b) => a - b)
}

/** Converts the JSON of a valid plan to a draft. */
export function planDraftOf(text: string): PlanDraft {
  return planOfDraft(JSON.parse(text) as PlanDraft)
}

/** Returns the plan to measure. A draft also keeps the clusters that are switched off, so that they can come back. */
export function planOfDraft(draft: PlanDraft): PlanDraft {
  const used = axesOf(draft).flatMap(({ name, values }) => (name === CLUSTER ? values.map(String) : []))
  if (used.length === 0) return { ...draft, clusters: undefined }
  const clusters = Object.entries(draft.clusters ?? {}).filter(([name]) => used.includes(name))
  return { ...draft, scenario: undefined, clusters: Object.fromEntries(clusters) }
}

/** Whether two drafts give the same plan. */
export function isSamePlan(one: PlanDraft, other: PlanDraft): boolean {
  return JSON.stringify(planOfDraft(one)) === JSON.stringify(planOfDraft(other))
}

/** Returns the axes in the order in which a plan applies them. */
export function axesOf({ across, lines }: PlanDraft): readonly Axis[] {
  return lines ? [lines, across] : [across]
}

export function varies(draft: PlanDraft, name: string): boolean {
  return axesOf(draft).some((axis) => axis.name === name)
}

/** Returns the clusters that a draft measures. */
export function clusterNamesOf(draft: PlanDraft): readonly ClusterName[] {
  const axis = axesOf(draft).find(({ name }) => name === CLUSTER)
  return axis ? axis.values.map(String) : [null]
}

export function clusterOf({ scenario, clusters }: PlanDraft, name: ClusterName): RawScenario {
  return (name === null ? scenario : clusters?.[name]) ?? {}
}

export function withCluster(draft: PlanDraft, name: ClusterName, scenario: RawScenario): PlanDraft {
  return name === null
    ? { ...draft, scenario }
    : { ...draft, clusters: { ...draft.clusters, [name]: scenario } }
}

/**
 * Gives a cluster another protocol, with the settings that the playground's menu gives it. Beside another cluster, it
 * keeps the round and the network, as in a race. A protocol of the `original` plan gets its settings back.
 */
export function withProtocol(
  draft: PlanDraft,
  name: ClusterName,
  protocol: string,
  registry: Registry,
  original = draft,
): PlanDraft {
  const old = clusterOf(draft, name)
  const read = readStoredScenario(old, registry, draft.rules)
  const earlier = clusterNamesOf(original)
    .map((one) => clusterOf(original, one))
    .find((one) => (one.protocol ?? registry.protocols[0]?.name) === protocol)
  const isAlone = clusterNamesOf(draft).length === 1
  const params = earlier
    ? (earlier.params ?? {})
    : read.ok &&
      paramsAcross(
        draft,
        isAlone ? { ...defaultScenario(registry), nodes: read.value.nodes } : read.value,
        protocol,
        registry,
      )
  const cluster = params ? { ...old, protocol, params } : withValue(old, PROTOCOL, protocol)
  // A cluster that is named after its protocol would otherwise label its line wrongly.
  if (name !== (old.protocol ?? registry.protocols[0]?.name)) return withCluster(draft, name, cluster)
  const renamed = (axis: Axis): Axis =>
    axis.name === CLUSTER
      ? { ...axis, values: axis.values.map((one) => (one === name ? protocol : one)) }
      : axis
  const axes = { across: renamed(draft.across), lines: draft.lines && renamed(draft.lines) }
  const clusters = Object.entries(draft.clusters ?? {})
    .filter(([one]) => one !== protocol)
    .map(([one, scenario]) => (one === name ? [protocol, cluster] : [one, scenario]))
  return { ...draft, ...axes, clusters: Object.fromEntries(clusters) }
}

/** Returns a protocol's settings beside `base`, with a timeout for the largest size and the slowest topology of the axes. */
function paramsAcross(draft: PlanDraft, base: Scenario, protocol: string, registry: Registry): Params {
  const valuesOf = (name: string) => axesOf(draft).find((axis) => axis.name === name)?.values ?? []
  const sizes = valuesOf('nodes')
    .map(Number)
    .filter((nodes) => nodes >= 1)
  const nodes = sizes.length > 0 ? Math.min(Math.max(...sizes), registry.maximumNodes) : base.nodes
  const paramsWith = (network: Params): Params =>
    paramsForProtocol({ ...base, nodes, params: { ...base.params, ...network } }, protocol, registry)
  const params = paramsWith({})
  const timeouts = valuesOf(TOPOLOGY.name).flatMap((topology) => paramsWith({ topology }).tFailMs ?? [])
  return timeouts.length > 0 ? { ...params, tFailMs: Math.max(...timeouts.map(Number)) } : params
}

/** Replaces an axis with one of another setting, or removes the lines. */
export function withAxis(
  draft: PlanDraft,
  key: AxisKey,
  axis: Axis | undefined,
  registry: Registry,
): PlanDraft {
  const old = draft[key]
  const rest = old ? withoutVarying(draft, old, registry) : draft
  const addsProtocols = axis?.name === PROTOCOL && old?.name !== PROTOCOL
  return {
    ...(addsProtocols && resetsProtocols(rest.rules) ? inCurrentEdition(rest, registry) : rest),
    [key]: axis,
  }
}

/** Writes out the defaults that a plan's edition gave its clusters, and names the current edition instead. */
function inCurrentEdition(draft: PlanDraft, registry: Registry): PlanDraft {
  const current = (cluster: RawScenario): RawScenario => {
    const read = readStoredScenario(cluster, registry, draft.rules)
    return read.ok ? { ...withoutDefaults(read.value, registry) } : cluster
  }
  const clusters = Object.entries(draft.clusters ?? {}).map(([name, cluster]) => [name, current(cluster)])
  const scenario = current(draft.scenario ?? {})
  return { ...draft, rules: RULES_EDITION, scenario, clusters: Object.fromEntries(clusters) }
}

/** Keeps what only the axis says: its single value, or the first of its clusters. */
function withoutVarying(draft: PlanDraft, { name, values }: Axis, registry: Registry): PlanDraft {
  const [value] = values
  if (value === undefined) return draft
  if (name === CLUSTER) return withCluster(draft, null, clusterOf(draft, String(value)))
  if (values.length > 1) return draft
  if (name === 'seed') return { ...draft, seed: Number(value) }
  return clusterNamesOf(draft).reduce((changed, one) => {
    const cluster = clusterOf(draft, one)
    const fixed =
      name === PRESET ? withStoredPreset(cluster, value, registry) : withValue(cluster, name, value)
    return withCluster(changed, one, fixed ?? cluster)
  }, draft)
}
