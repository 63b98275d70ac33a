/** Finds the tick at which two scenarios diverge. What was computed before it is valid for both. */

import { actionEndTick } from '../../sim/core/actions/active-fault.ts'
import { type Fault, hasDuration } from '../../sim/core/actions/fault.ts'
import { absentNodes } from '../../sim/core/actions/schedule.ts'
import { recordKey, sameScenario } from '../../sim/core/same-scenario.ts'
import type { Action, Scenario } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'

/**
 * Returns the first tick at which two scenarios differ: null if they are equal, −1 if they share no
 * beginning.
 */
export function divergence(a: Scenario, b: Scenario, faults: readonly Fault[]): number | null {
  return sameScenario({ ...a, actions: [] }, { ...b, actions: [] }) ? firstDifference(a, b, faults) : -1
}

/** Returns the first tick at which the actions of two otherwise equal scenarios differ, or null. */
export function firstDifference(a: Scenario, b: Scenario, faults: readonly Fault[]): number | null {
  if (!sameStart(a, b, faults)) return 0
  const shorter = Math.min(a.actions.length, b.actions.length)
  let first = NEVER
  for (let i = 0; i < shorter; i++) {
    const one = a.actions[i] as Action
    const other = b.actions[i] as Action
    if (recordKey(one) === recordKey(other)) continue
    // Faults that differ only in duration are equal until the earlier one ends.
    const fault = faults.find(({ kind }) => kind === one.kind)
    const lasts =
      fault &&
      hasDuration(fault) &&
      !fault.unfolds &&
      recordKey({ ...one, forTicks: 0 }) === recordKey({ ...other, forTicks: 0 })
    if (!lasts) return Math.min(first, one.at, other.at)
    first = Math.min(first, actionEndTick(one, fault), actionEndTick(other, fault))
  }
  const next = a.actions[shorter] ?? b.actions[shorter]
  first = Math.min(first, next?.at ?? NEVER)
  return first === NEVER ? null : first
}

/** Whether the nodes common to both scenarios agree on who joins late. */
function sameStart(a: Scenario, b: Scenario, faults: readonly Fault[]): boolean {
  const [inA, inB] = [absentNodes(a.actions, faults), absentNodes(b.actions, faults)]
  for (let node = 0; node < Math.min(a.nodes, b.nodes); node++)
    if (inA.has(node) !== inB.has(node)) return false
  return true
}
