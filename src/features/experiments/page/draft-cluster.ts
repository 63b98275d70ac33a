/** Reads a draft's cluster as its axes vary it. Unlike a plan's cells, this works while a field is invalid. */

import { migrateScenario } from '../../../migrations/scenarios.ts'
import { PRESET, PROTOCOL } from '../../../model/race/describe-change.ts'
import { isSteady } from '../../../sim/core/actions/steady-loss.ts'
import { CLUSTER_PARAMETERS, parametersOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import { fillDefaults, type Parameter, type Params } from '../../../sim/core/parameters/parameter.ts'
import { safeTimeoutRounds, withDefaultTimeouts } from '../../../sim/core/parameters/timeouts.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { DEFAULT_NODES, isRecord, type Registry, readAction } from '../../../sim/core/scenario.ts'
import { type RawScenario, type Variation, withValue } from '../../../sim/core/scenario-variation.ts'
import { customDeclarationOf, readCode } from '../../../sim/core/user-code/custom-protocol.ts'
import { applyAxes, CLUSTER } from '../sweep/axes.ts'
import { axesOf, type ClusterName, clusterOf, type PlanDraft, varies } from './plan-draft.ts'

/** A cluster with one value of each axis, and with its defaults filled in. */
export interface DraftCell {
  readonly protocol: Declaration
  readonly nodes: number
  readonly loss: number
  readonly params: Params
}

/** The cells are read after every keystroke, so a longer axis is read only at its ends. */
const VALUES_AT_EACH_END = 10

export function draftCellsOf(draft: PlanDraft, name: ClusterName, registry: Registry): readonly DraftCell[] {
  const base = { rules: draft.rules ?? RULES_EDITION, scenario: clusterOf(draft, name), clusters: {} }
  let combinations: readonly (readonly Variation[])[] = [[]]
  for (const { name: setting, values } of axesOf(draft)) {
    if (setting === CLUSTER || values.length === 0) continue
    const ends = new Set([...values.slice(0, VALUES_AT_EACH_END), ...values.slice(-VALUES_AT_EACH_END)])
    combinations = combinations.flatMap((given) =>
      [...ends].map((value) => [...given, { name: setting, value }]),
    )
  }
  return combinations.flatMap((given) => {
    const varied = applyAxes(base, given, registry)
    return cellOf(varied.ok ? varied.value : { rules: base.rules, ...base.scenario }, registry) ?? []
  })
}

function cellOf(raw: RawScenario, registry: Registry): DraftCell | undefined {
  const protocol = protocolOf(raw, registry)
  if (!protocol) return undefined
  const stored = migrateScenario(raw, registry).params
  const nodes = Number(raw.nodes ?? DEFAULT_NODES)
  const declared = parametersOf(protocol)
  const given = withDefaultTimeouts(declared, (isRecord(stored) ? stored : {}) as Params, nodes)
  const params = fillDefaults(declared, given)
  const steady = actionsOf(raw).find(isSteady)
  // The action may leave its percentage to the default.
  const read = readAction(steady, { faults: registry.faults, nodes })
  return { protocol, nodes, loss: Number((read.ok ? read.value : steady)?.percent ?? 0), params }
}

function protocolOf({ protocol, code }: RawScenario, { protocols }: Registry): Declaration | undefined {
  const script = code === undefined ? null : readCode(code)
  if (script?.ok && script.value.declares) return customDeclarationOf(script.value.declares)
  return protocol === undefined ? protocols[0] : protocols.find(({ name }) => name === protocol)
}

export function actionsOf({ actions }: RawScenario): readonly RawScenario[] {
  return Array.isArray(actions) ? actions.filter(isRecord) : []
}

/** Returns the parameters that all the cells have, and that have an effect in some. */
export function commonParameters(cells: readonly DraftCell[]): readonly Parameter[] {
  const [first] = cells
  return (first ? parametersOf(first.protocol) : []).filter(
    ({ kind, name, applies }) =>
      kind !== 'members' &&
      cells.every(({ params }) => name in params) &&
      cells.some(({ params }) => applies?.(params) ?? true),
  )
}

/** Returns the parameters that get a field: those that have one value in all of a cluster's cells, and that no axis sets. */
export function fixedParameters(draft: PlanDraft, cells: readonly DraftCell[]): readonly Parameter[] {
  if (varies(draft, PRESET)) return []
  return commonParameters(cells).filter(
    ({ name }) =>
      !varies(draft, name) &&
      (!varies(draft, PROTOCOL) || CLUSTER_PARAMETERS.some((shared) => shared.name === name)) &&
      new Set(cells.map(({ params }) => params[name])).size === 1,
  )
}

/** Returns the settings of a cluster that no cell has, because a protocol axis gives each protocol its own. */
export function ignoredSettings(
  draft: PlanDraft,
  name: ClusterName,
  cells: readonly DraftCell[],
): readonly string[] {
  if (!varies(draft, PROTOCOL)) return []
  return Object.entries(clusterOf(draft, name).params ?? {})
    .filter(
      ([one, value]) => !varies(draft, one) && !cells.some(({ params }) => Object.is(params[one], value)),
    )
    .map(([one]) => one)
}

/**
 * A false positive stops gossip to a healthy node, and so distorts the spread time. Returns the timeout that the
 * slowest cell needs, if the cluster has a shorter one that the user can set.
 */
export function saferTimeoutMs(draft: PlanDraft, cells: readonly DraftCell[]): number | null {
  const isFixed = fixedParameters(draft, cells).some(({ name }) => name === 'tFailMs')
  if (draft.measure !== 'spreading' || !isFixed) return null
  const safeMs = Math.max(...cells.map((cell) => safeTimeoutRounds(cell) * Number(cell.params.roundMs)))
  return safeMs > Number(cells[0]?.params.tFailMs) ? safeMs : null
}

/** Sets T_fail. A T_cleanup that the cluster sets grows in proportion, since it may not be the shorter one. */
export function withTimeout(cluster: RawScenario, { params }: DraftCell, tFailMs: number): RawScenario {
  const longer = withValue(cluster, 'tFailMs', tFailMs)
  if (!isRecord(cluster.params) || cluster.params.tCleanupMs === undefined) return longer
  const ratio = Number(params.tCleanupMs) / Number(params.tFailMs)
  return withValue(longer, 'tCleanupMs', Math.round(ratio * tFailMs))
}
