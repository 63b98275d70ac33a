/** The fault form's state: its defaults, and injecting the finished draft. */

import type { RunHandle } from '../../../session/session.ts'
import type { Fault } from '../../../sim/core/actions/fault.ts'
import { firstRunningHalf } from '../../../sim/core/members/truth.ts'
import {
  defaultOf,
  type Parameter,
  type ParameterValue,
  type Params,
} from '../../../sim/core/parameters/parameter.ts'
import type { Result } from '../../../sim/core/result.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import { type DraftValue, parseDraftValue } from '../settings/settings-draft.ts'
import type { FaultChoice, FaultContext } from './fault-choices.ts'

/** Values by field name. Numbers are kept as typed. */
export type FaultDraft = Readonly<Record<string, DraftValue>>

/** Builds a complete draft. Each field comes from the target, or else has its default. */
export function defaultFaultDraft({ fault, given }: FaultChoice, context: FaultContext): FaultDraft {
  const draft: Record<string, DraftValue> = {}
  for (const field of fault.fields) {
    const { name } = field
    const value =
      given[name] ?? context.defaults?.[fault.kind]?.[name] ?? defaultValue(field, fault, draft, context)
    draft[name] = typeof value === 'number' ? String(value) : (value as DraftValue)
  }
  return draft
}

/** Converts an existing action to a draft. */
export function faultDraftOf(fault: Fault, action: Params): FaultDraft {
  return Object.fromEntries(
    fault.fields.map(({ name, default: fallback }) => {
      const value = (action[name] ?? fallback) as ParameterValue
      return [name, typeof value === 'number' ? String(value) : value]
    }),
  )
}

/** Parses a draft into field values. */
export function parseFaultDraft(fault: Fault, draft: FaultDraft): Params {
  return Object.fromEntries(
    fault.fields.map((field) => [field.name, parseDraftValue(field, draft[field.name] as DraftValue)]),
  )
}

/**
 * Returns the fields to show. The run fills in `running`, `transport` matters only with streams, and `memory` only if
 * a restart can lose the state.
 */
export function visibleFaultFields(
  fields: readonly Parameter[],
  { streams, persistsState }: FaultContext,
): readonly Parameter[] {
  const hidden = ['running', ...(streams ? [] : ['transport']), ...(persistsState ? ['memory'] : [])]
  return fields.filter(({ name }) => !hidden.includes(name))
}

/** Whether the fault has a field with no sensible default. */
export function needsInput({ fault, given }: FaultChoice): boolean {
  return fault.fields.some(
    (field) => field.kind === 'members' && field.proper && given[field.name] === undefined,
  )
}

function defaultValue(
  field: Parameter,
  fault: Fault,
  draft: FaultDraft,
  context: FaultContext,
): ParameterValue {
  if (field.kind === 'members' && field.proper) return firstRunningHalf(context.truths)
  if (field.kind !== 'number' || field.unit !== 'member') return defaultOf(field, {})
  if (field.name === fault.newcomer) return nextJoiningNode(context)
  const taken = fault.apart?.map((name) => draft[name]) ?? []
  const free = context.truths.findIndex((truth, node) => truth === 'up' && !taken.includes(String(node)))
  return Math.max(0, free)
}

/** Returns the next node to join: a new one or, at the node limit, one that is down. */
function nextJoiningNode({ nodes, maxNodes, truths }: FaultContext): number {
  return nodes < maxNodes ? nodes : Math.max(0, truths.indexOf('down'))
}

/** Injects the selected fault, now or at the given tick. */
export function injectFault(
  run: RunHandle,
  choice: FaultChoice,
  draft: FaultDraft,
  tick: number | null = null,
): Promise<Result<Action>> {
  const raw = { ...parseFaultDraft(choice.fault, draft), kind: choice.fault.kind }
  return tick === null ? run.inject(raw) : run.act({ ...raw, at: tick })
}
