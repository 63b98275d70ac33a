/** The fault form's state: its defaults, the values used last, and injecting the finished draft. */

import type { Run } from '../../../session/session.ts'
import type { Fault } from '../../../sim/core/fault.ts'
import { firstHalf, parseMembers } from '../../../sim/core/member-set.ts'
import { defaultOf, type Parameter, type ParameterValue, type Params } from '../../../sim/core/parameter.ts'
import type { Result } from '../../../sim/core/result.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import { type DraftValue, parseDraftValue } from '../settings/settings-draft.ts'
import type { FaultChoice, FaultContext } from './fault-choices.ts'

/** Values by field name. Numbers are kept as typed. */
export type FaultDraft = Readonly<Record<string, DraftValue>>

/** The last values used for each kind of fault, until the page closes or a challenge opens. */
const lastUsed = new Map<string, FaultDraft>()

export function forgetFaultDrafts(): void {
  lastUsed.clear()
}

/** Builds a complete draft. Each field comes from the target, else the last use, else the default. */
export function defaultFaultDraft({ fault, given }: FaultChoice, context: FaultContext): FaultDraft {
  const draft: Record<string, DraftValue> = {}
  const last = lastUsed.get(fault.kind) ?? {}
  for (const field of fault.fields) {
    const { name } = field
    const value =
      given[name] ??
      (isStillValid(field, last[name], context) &&
      isFree(field, fault, last[name], { ...given, ...draft }, context)
        ? last[name]
        : defaultValue(field, fault, draft, context))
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

/** Returns the fields to show. The run fills in `running`, and `transport` matters only with streams. */
export function visibleFaultFields(
  fields: readonly Parameter[],
  { streams }: FaultContext,
): readonly Parameter[] {
  return fields.filter(({ name }) => name !== 'running' && (streams || name !== 'transport'))
}

/** Remembers a draft for next time, except the target and the joining node, which will differ. */
function rememberFaultDraft({ fault, given }: FaultChoice, draft: FaultDraft): void {
  const reusable = Object.entries(draft).filter(
    ([name]) => !Object.hasOwn(given, name) && name !== fault.newcomer,
  )
  lastUsed.set(fault.kind, Object.fromEntries(reusable))
}

/** Whether the fault has a field with no sensible default. */
export function needsInput({ fault, given }: FaultChoice): boolean {
  const last = lastUsed.get(fault.kind) ?? {}
  return fault.fields.some(
    (field) =>
      field.kind === 'members' &&
      field.proper &&
      given[field.name] === undefined &&
      last[field.name] === undefined,
  )
}

function defaultValue(
  field: Parameter,
  fault: Fault,
  draft: FaultDraft,
  context: FaultContext,
): ParameterValue {
  if (field.kind === 'members' && field.proper) return firstHalf(context.nodes)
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

/** Whether a remembered value is still valid. The scenario may have changed since. */
function isStillValid(field: Parameter, value: DraftValue | undefined, { nodes }: FaultContext): boolean {
  if (value === undefined) return false
  if (field.kind === 'members') return parseMembers(String(value), nodes) !== null
  return field.kind !== 'number' || field.unit !== 'member' || Number(value) < nodes
}

/** Members that must be distinct also have to be up. The remembered one may have died since. */
function isFree(
  { name }: Parameter,
  { apart }: Fault,
  value: DraftValue | undefined,
  others: Params,
  { truths }: FaultContext,
): boolean {
  if (!apart?.includes(name)) return true
  const isTaken = apart.some((other) => other !== name && String(others[other]) === String(value))
  return !isTaken && truths[Number(value)] === 'up'
}

/** Injects the selected fault, now or at the given tick. */
export async function injectFault(
  run: Run,
  choice: FaultChoice,
  draft: FaultDraft,
  tick: number | null = null,
): Promise<Result<Action>> {
  const raw = { ...parseFaultDraft(choice.fault, draft), kind: choice.fault.kind }
  const done = await (tick === null ? run.inject(raw) : run.act({ ...raw, at: tick }))
  if (done.ok) rememberFaultDraft(choice, draft)
  return done
}
