/** What the experiment form offers for a draft: measures, settings to vary, and their values. */

import { nodeCountParameter, SEED } from '../../../app/playground/settings/settings-draft.ts'
import { readStoredScenario } from '../../../migrations/scenarios.ts'
import { PRESET, PROTOCOL } from '../../../model/race/describe-change.ts'
import { LOSS } from '../../../sim/core/actions/steady-loss.ts'
import type { Parameter, ParameterValue } from '../../../sim/core/parameters/parameter.ts'
import { type Declaration, detectsFailures } from '../../../sim/core/protocol.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { CLUSTER } from '../sweep/axes.ts'
import type { Measure } from '../sweep/measure.ts'
import { MEASURES } from '../sweep/measures.ts'
import { type Axis, readPlan } from '../sweep/plan.ts'
import { commonParameters, type DraftCell, draftCellsOf } from './draft-cluster.ts'
import {
  type AxisKey,
  axesOf,
  clusterNamesOf,
  clusterOf,
  type PlanDraft,
  planOfDraft,
  sizesAround,
  varies,
  withAxis,
} from './plan-draft.ts'

/** A draft and what its choices depend on. */
export interface DraftContext {
  readonly draft: PlanDraft
  /** The plan on which the form opened. Its measure and its axes stay on offer, so that a change can be taken back. */
  readonly original: PlanDraft
  /** Those of all the draft's clusters. */
  readonly cells: readonly DraftCell[]
  readonly registry: Registry
}

/** More lines than this cannot be told apart. */
const MAX_SUGGESTED_LINES = 7

export function draftContextOf(draft: PlanDraft, original: PlanDraft, registry: Registry): DraftContext {
  const cells = clusterNamesOf(draft).flatMap((name) => draftCellsOf(draft, name, registry))
  return { draft, original, cells, registry }
}

/** A measure must suit every cluster, except those of a protocol axis, which `withMeasure` unticks. */
export function offeredMeasures({ draft, original, cells }: DraftContext): readonly string[] {
  return MEASURES.filter(({ name, appliesTo, isUnlisted }) => {
    const suited = cells.filter(({ protocol }) => appliesTo(protocol)).length
    const suits = varies(draft, PROTOCOL) ? suited > 0 : suited === cells.length
    return [draft.measure, original.measure].includes(name) || (suits && !isUnlisted)
  }).map(({ name }) => name)
}

export function measureOf(draft: PlanDraft): Measure | undefined {
  return MEASURES.find(({ name }) => name === draft.measure)
}

/** Changes the measure, and takes the protocols to which it does not apply off their axis, unless that leaves none. */
export function withMeasure({ draft, registry }: DraftContext, measure: string): PlanDraft {
  const changed = { ...draft, measure }
  const suited = suitedProtocols(changed, registry).map(({ name }) => name)
  const pruned = (axis: Axis): Axis => {
    const values = axis.values.filter((value) => suited.includes(String(value)))
    return axis.name === PROTOCOL && values.length > 0 ? { ...axis, values } : axis
  }
  return { ...changed, across: pruned(draft.across), lines: draft.lines && pruned(draft.lines) }
}

function suitedProtocols(draft: PlanDraft, { protocols }: Registry): readonly Declaration[] {
  return protocols.filter((protocol) => measureOf(draft)?.appliesTo(protocol))
}

/** Returns the settings that an axis can vary. The horizontal one is for numbers. */
export function offeredAxes(context: DraftContext, key: AxisKey): readonly string[] {
  const { draft, original, cells, registry } = context
  const parameters = [nodeCountParameter(registry.maximumNodes), LOSS, ...commonParameters(cells)]
  const names = parameters.filter(({ kind }) => key === 'lines' || kind === 'number').map(({ name }) => name)
  const hasScript = clusterNamesOf(draft).some((name) => clusterOf(draft, name).code !== undefined)
  const isComparable =
    !hasScript &&
    Boolean(knownChoices(context, PROTOCOL)?.length) &&
    cells.every(({ protocol }) => protocol.holds.kind !== 'partial-view')
  const whole = key === 'lines' && [isComparable && PROTOCOL, presetsOf(context).length > 1 && PRESET]
  const other = draft[key === 'lines' ? 'across' : 'lines']?.name
  const offered = [...(whole || []), ...names, original[key]?.name].filter((name) => name !== other)
  return [...new Set([...offered, draft[key]?.name])].filter((name) => typeof name === 'string')
}

/** Returns the presets of a draft that has one protocol. */
function presetsOf({ cells }: DraftContext): readonly string[] {
  const [first] = cells
  const isOneProtocol = cells.every(({ protocol }) => protocol.name === first?.protocol.name)
  return (isOneProtocol && first?.protocol.presets?.map(({ name }) => name)) || []
}

/** Returns the declaration of a setting, if it has one. */
export function parameterNamed({ cells, registry }: DraftContext, name: string): Parameter | undefined {
  const settings = [nodeCountParameter(registry.maximumNodes), LOSS, SEED, ...commonParameters(cells)]
  return settings.find((one) => one.name === name)
}

/** Returns the values among which the user picks for an axis; null if they are typed as numbers. */
export function choicesOf(context: DraftContext, { name, values }: Axis): readonly ParameterValue[] | null {
  const known = knownChoices(context, name)
  if (known === null && values.every((value) => typeof value === 'number')) return null
  const others = (known ?? []).map(String)
  // A cluster's name may be written as a number.
  const own = (choice: ParameterValue): ParameterValue =>
    values.find((one) => `${one}` === `${choice}`) ?? choice
  return [...(known ?? []).map(own), ...values.filter((value) => !others.includes(String(value)))]
}

function knownChoices(context: DraftContext, name: string): readonly ParameterValue[] | null {
  const { draft, registry } = context
  if (name === CLUSTER) return Object.keys(draft.clusters ?? {})
  if (name === PRESET) return presetsOf(context)
  if (name === PROTOCOL)
    return suitedProtocols(draft, registry)
      .filter(detectsFailures)
      .map((protocol) => protocol.name)
  const parameter = parameterNamed(context, name)
  if (parameter?.kind === 'choice') return parameter.choices
  return parameter?.kind === 'switch' ? [false, true] : null
}

/** Returns an axis with its first values. It leaves out those that the plan's other settings rule out. */
export function suggestAxis(context: DraftContext, key: AxisKey, name: string): Axis {
  const { draft, registry } = context
  const axis = usualAxis(context, name)
  const values = axis.values.filter(
    (value) => readPlan(planOfDraft(withAxis(draft, key, { name, values: [value] }, registry)), registry).ok,
  )
  // If no value works, the mistake is in another field.
  return values.length > 0 ? { name, values } : axis
}

/** Returns the original plan's values, all choices, or numbers around the present one. */
function usualAxis(context: DraftContext, name: string): Axis {
  const { draft, original, cells, registry } = context
  const earlier = name !== CLUSTER && axesOf(original).find((axis) => axis.name === name)
  if (earlier) return earlier
  const choices = knownChoices(context, name)
  if (choices) return { name, values: choices.slice(0, MAX_SUGGESTED_LINES) }
  if (name === LOSS.name) return { name, values: [0, 10, 30] }
  if (name === 'nodes') {
    const read = readStoredScenario(clusterOf(draft, clusterNamesOf(draft)[0] ?? null), registry, draft.rules)
    return { name, values: read.ok ? sizesAround({ scenario: read.value, registry }) : [] }
  }
  const parameter = parameterNamed(context, name)
  const set = Number(cells[0]?.params[name])
  if (parameter?.kind !== 'number' || Number.isNaN(set)) return { name, values: [] }
  const tried = [set / 2, set, set * 2].map((value) =>
    Math.min(Math.max(Math.round(value), parameter.minimum), parameter.maximum),
  )
  return { name, values: [...new Set(tried)] }
}
