/** Carries a scenario's actions over to another cluster size, protocol or time base. */

import { firstHalf, formatMembers, parseMembers } from '../members/member-set.ts'
import { TICKS_PER_ROUND } from '../parameters/cluster-parameters.ts'
import { type Params, valueIn } from '../parameters/parameter.ts'
import { type Registry, readAction, type Scenario } from '../scenario.ts'
import { rescaleAction } from '../scenario-variation.ts'
import { checkCall, isCall } from './chosen-calls.ts'
import { type Action, type Fault, suitsProtocol } from './fault.ts'

export interface CarriedActions {
  readonly retained: readonly Action[]
  /** Actions that no longer apply, as they were in the old scenario. */
  readonly dropped: readonly Action[]
}

/**
 * Returns the actions of `from` as they apply to the settings `to`. Each stays in its round. An action is dropped
 * if its nodes are gone, if it is meant for another protocol, or if it targets a message of the old run.
 */
export function carryOverActions(
  from: Scenario,
  to: { readonly protocol: string; readonly nodes: number; readonly params: Params },
  { faults, protocols }: Pick<Registry, 'faults' | 'protocols'>,
): CarriedActions {
  const protocol = protocols.find(({ name }) => name === to.protocol)
  const scale = valueIn(to.params, TICKS_PER_ROUND) / from.params.ticksPerRound
  const cluster = { nodes: to.nodes, params: { ...from.params, ...to.params } }
  const carry = (action: Action): Action | null => {
    const fault = faults.find(({ kind }) => kind === action.kind)
    if (!fault || fault.targetKind === 'message') return null
    if (isCall(action) ? !checkCall(action, protocol, cluster).ok : !suitsProtocol(fault, protocol))
      return null
    const resized = resizeMemberSets(rescaleAction(action, fault, scale), fault, from.nodes, to.nodes)
    const read = resized && readAction(resized, { faults, nodes: to.nodes })
    return read?.ok ? read.value : null
  }
  const carried = from.actions.map(carry)
  return {
    retained: carried.filter((action) => action !== null),
    dropped: from.actions.filter((_, index) => carried[index] === null),
  }
}

/** Fits an action's member sets to another cluster size. Returns null if a set loses all its members. */
function resizeMemberSets(action: Action, { fields }: Fault, before: number, after: number): Action | null {
  let resized = action
  for (const field of fields) {
    const text = String(action[field.name])
    // The empty set means all members, at any size.
    if (field.kind !== 'members' || text === '') continue
    const remaining = (parseMembers(text, before) ?? []).filter((node) => node < after)
    if (remaining.length === 0) return null
    // A cluster that was split in half is split in half again.
    const isHalf = field.proper && text === firstHalf(before)
    resized = { ...resized, [field.name]: isHalf ? firstHalf(after) : formatMembers(remaining) }
  }
  return resized
}
