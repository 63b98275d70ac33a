/**
 * Adds, replaces and removes a scenario's scheduled actions. All edits are validated before any takes effect.
 */

import type { Fault } from '../../sim/core/actions/fault.ts'
import { absentNodes, canAddNode } from '../../sim/core/actions/schedule.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import { recordKey } from '../../sim/core/same-scenario.ts'
import {
  type Action,
  checkSupported,
  MAXIMUM_ACTIONS,
  type Registry,
  readAction,
  type Scenario,
  withAction,
} from '../../sim/core/scenario.ts'

/** One edit. A null `next` removes `old`. */
export interface ActionEdit {
  /** The action to replace, compared by identity; null to add `next`. */
  readonly old: Action | null
  /** An unvalidated action. `at` defaults to now. */
  readonly next: unknown
}

/** The edited scenario and the actions that were added. */
export interface Edited {
  readonly scenario: Scenario
  readonly added: readonly Action[]
}

/** Applies all edits, or returns the first error. */
export function withEdits(
  scenario: Scenario,
  edits: readonly ActionEdit[],
  now: number,
  registry: Registry,
): Result<Edited> {
  const { faults, maximumNodes } = registry
  const old = new Set(edits.map((edit) => edit.old))
  const kept = scenario.actions.filter((action) => !old.has(action))
  let next: Scenario = { ...scenario, actions: kept }
  const added: Action[] = []
  for (const edit of edits) {
    if (edit.old !== null && !scenario.actions.includes(edit.old)) return err('no-such-action')
    if (edit.old !== null && edit.next === null) continue
    const read = readAction(edit.next, { faults, nodes: next.nodes, now, maxNodes: maximumNodes })
    if (!read.ok) return read
    const action = edit.old === null ? keepInitialMember(read.value, next, faults) : read.value
    added.push(action)
    next = withAction(next, action)
  }
  if (next.actions.length > MAXIMUM_ACTIONS)
    return err('too-many-actions', { value: next.actions.length, maximum: MAXIMUM_ACTIONS })
  const supported = checkSupported(next, registry)
  if (!supported.ok) return supported
  const pruned = pruneLateJoiners(scenario, next, faults)
  const error = checkLateJoiners(scenario, pruned, faults)
  return error ?? ok({ scenario: pruned, added })
}

/** A join by a node that was present from the start must not turn it into a late joiner. */
function keepInitialMember(action: Action, { nodes, actions }: Scenario, faults: readonly Fault[]): Action {
  const { node } = action
  const isThere = typeof node === 'number' && node < nodes && !absentNodes(actions, faults).has(node)
  return isThere && action.running === false ? { ...action, running: true } : action
}

/** Removes trailing late joiners whose join was deleted, along with their actions. */
export function pruneLateJoiners(before: Scenario, after: Scenario, faults: readonly Fault[]): Scenario {
  const late = absentNodes(before.actions, faults)
  const joins = (node: number): boolean =>
    after.actions.some((action) => {
      const fault = faults.find(({ kind }) => kind === action.kind)
      if (fault?.category !== 'process') return false
      const change = fault.change(action)
      return canAddNode(change) && change.node === node
    })
  let { nodes } = after
  while (late.has(nodes - 1) && !joins(nodes - 1)) nodes--
  if (nodes === after.nodes) return after
  return {
    ...after,
    nodes,
    actions: after.actions.filter((action) => readAction(action, { faults, nodes }).ok),
  }
}

/**
 * Rejects edits that change whether a node joins late, since that would change the rounds before the edit.
 */
function checkLateJoiners(
  before: Scenario,
  after: Scenario,
  faults: readonly Fault[],
): Result<Edited> | null {
  const lateBefore = absentNodes(before.actions, faults)
  const lateAfter = absentNodes(after.actions, faults)
  for (let node = 0; node < Math.min(before.nodes, after.nodes); node++) {
    if (lateAfter.has(node) && !lateBefore.has(node)) return err('already-there', { node })
    if (lateBefore.has(node) && !lateAfter.has(node)) return err('not-there-yet', { node })
  }
  return null
}

/** Returns the scenario without its actions and late joiners. */
export function withoutActions(scenario: Scenario, registry: Registry): Scenario {
  const edits = scenario.actions.map((old) => ({ old, next: null }))
  const edited = withEdits(scenario, edits, 0, registry)
  return edited.ok ? edited.value.scenario : { ...scenario, actions: [] }
}

/** These have no further effect when they are repeated, unless they end by themselves. */
const IDEMPOTENT = new Set(['kill', 'crash', 'leave', 'freeze', 'thaw', 'partition', 'heal'])

/** Returns the scenario's latest action if a new one merely repeats it, as the second click of a double click does. */
export function repeatedAction({ actions }: Scenario, action: Action): Action | null {
  const latest = actions.findLast(({ at }) => at <= action.at)
  if (!latest || recordKey({ ...latest, at: action.at }) !== recordKey(action)) return null
  const elapsed = action.at - latest.at
  if (action.kind === 'restart') return elapsed <= 1 ? latest : null
  return IDEMPOTENT.has(action.kind) && (!action.forTicks || elapsed <= 1) ? latest : null
}
