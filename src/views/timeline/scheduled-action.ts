/** Pure functions that describe, move and resize a scheduled action. */

import type { Messages } from '../../locales/index.ts'
import { actionLabel } from '../../locales/label.ts'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import { FOR_TICKS } from '../../sim/core/actions/fault.ts'
import { valueIn } from '../../sim/core/parameters/parameter.ts'
import type { Action } from '../../sim/core/scenario.ts'
import { NEVER, type TimeBase } from '../../sim/core/time/clock.ts'

/** The part of a bar that is dragged. */
export type Grip = 'whole' | 'start' | 'end'

/** Returns the fault's duration field, or null for an instantaneous fault. */
function durationField({
  fault,
}: ActiveFault): { readonly minimum: number; readonly maximum: number } | null {
  const field = fault.fields.find(({ name }) => name === FOR_TICKS.name)
  return field?.kind === 'number' ? field : null
}

/** Whether the action has a duration, and so can be resized. */
export function isResizable(activeFault: ActiveFault): boolean {
  return durationField(activeFault) !== null
}

/** Whether the action lasts forever. */
export function isOpenEnded(activeFault: ActiveFault): boolean {
  return isResizable(activeFault) && activeFault.until === NEVER
}

/**
 * Returns the action with `grip` moved by `ticks`, clamped to the start of the run and to its minimum
 * duration. Moving the end past `lastTick` makes it open-ended.
 */
export function rescheduledAction(
  activeFault: ActiveFault,
  grip: Grip,
  ticks: number,
  lastTick: number,
): Action {
  const { action, from, until } = activeFault
  const duration = durationField(activeFault)
  if (grip === 'whole' || duration === null) return { ...action, at: Math.max(0, action.at + ticks) }
  const minTicks = Math.max(1, duration.minimum)
  if (grip === 'start') {
    const open = action.forTicks === 0
    const at = Math.max(0, open ? from + ticks : Math.min(from + ticks, endOf(action) - minTicks))
    return { ...action, at, forTicks: open ? 0 : Math.min(endOf(action) - at, duration.maximum) }
  }
  const end = (isOpenEnded(activeFault) ? lastTick : until) + ticks
  if (end > lastTick && duration.minimum === 0) return { ...action, forTicks: 0 }
  return { ...action, forTicks: Math.min(Math.max(minTicks, end - from), duration.maximum) }
}

function endOf(action: Action): number {
  return action.at + valueIn(action, FOR_TICKS)
}

/** Describes a scheduled action and its time range. */
export function describeScheduledAction(activeFault: ActiveFault, timeBase: TimeBase, t: Messages): string {
  return t.acting.lanes.at(
    actionLabel(t.faultMessages, activeFault.action, timeBase),
    describeTimeRange(activeFault, timeBase, t),
  )
}

/** Describes the time range only. */
export function describeTimeRange(
  activeFault: ActiveFault,
  { ticksPerRound, roundMs }: TimeBase,
  { acting, time }: Messages,
): string {
  const from = activeFault.from / ticksPerRound
  if (!isResizable(activeFault)) return time.moment(from, roundMs)
  return isOpenEnded(activeFault)
    ? acting.lanes.whenOpen(time.moment(from, roundMs))
    : time.range(from, activeFault.until / ticksPerRound, roundMs)
}
