/**
 * Faults without a step between them happen at the same instant. A paused run advances by a tick to show a fault, so
 * the next one is placed a tick before the cursor.
 */

import type { Action, Fault } from '../../sim/core/actions/fault.ts'
import { type Registry, readAction, type Scenario } from '../../sim/core/scenario.ts'

/** Returns an unvalidated fault, placed at `instantTick` if it can happen then. Otherwise it is left to happen now. */
export function atSameInstant(
  raw: unknown,
  instantTick: number | null,
  { nodes, actions }: Scenario,
  { faults, maximumNodes }: Registry,
): unknown {
  if (instantTick === null) return raw
  const read = readAction(raw, { faults, nodes, now: instantTick, maxNodes: maximumNodes })
  if (!read.ok) return raw
  const action = read.value
  const faultOf = ({ kind }: Action) => faults.find((fault) => fault.kind === kind) as Fault
  // A message on the screen may have been sent in that very tick, after the faults.
  if (faultOf(action).category === 'message') return raw

  const ends = (one: Action, other: Action): boolean =>
    faultOf(one).ends?.(one, other, faultOf(other)) === true
  // Within one tick, only the later of two such faults would leave a trace.
  const conflicts = (earlier: Action): boolean =>
    (action.node !== undefined && action.node === earlier.node) ||
    ends(action, earlier) ||
    ends(earlier, action)
  return actions.some((earlier) => earlier.at === instantTick && conflicts(earlier)) ? raw : action
}
