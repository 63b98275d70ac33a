/** Works out the variables after a step of a call. The recorder has only those before it. */

import type { LineStep, NamedValue } from '../../../../sim/script/line-recorder.ts'
import type { ReplayedCall } from '../../../../sim/script/replay-call.ts'
import { changedMembers } from './member-rows.ts'

/** Returns the local variables that a step declares or changes, with their new values. */
export function localChanges({ steps }: ReplayedCall, at: number): readonly NamedValue[] {
  const step = steps[at] as LineStep
  const after = steps.find((candidate, i) => i > at && isOfSameCall(candidate, step))
  return after && !after.isCalledAgain ? after.locals.filter((local) => isNew(local, step.locals)) : []
}

/** Returns the node's state and the local variables once a step has run. */
export function variablesAfter(
  followed: ReplayedCall,
  at: number,
): Record<'state' | 'locals', readonly NamedValue[]> {
  const { locals } = followed.steps[at] as LineStep
  const fresh = localChanges(followed, at)
  const old = locals.map((one) => fresh.find(({ name }) => name === one.name) ?? one)
  return {
    state: followed.steps[at + 1]?.globals ?? followed.globals,
    locals: [...old, ...fresh.filter(({ name }) => !locals.some((one) => one.name === name))],
  }
}

/** Returns the member whose entry a step changes. If it changes none, or the focus member's too, returns that one. */
export function memberChangedBy(followed: ReplayedCall, at: number, focus: number, nodes: number): number {
  const { globals } = followed.steps[at] as LineStep
  const changed = changedMembers(globals, variablesAfter(followed, at).state, nodes)
  return changed.includes(focus) ? focus : (changed[0] ?? focus)
}

/** Compares the routine too, because consecutive top-level handlers both have no caller. */
function isOfSameCall(one: LineStep, other: LineStep): boolean {
  return one.caller === other.caller && one.routine === other.routine
}

function isNew({ name, value }: NamedValue, before: readonly NamedValue[]): boolean {
  const known = before.find((local) => local.name === name)
  return known === undefined || !Object.is(known.value, value)
}
