/** Lists the lasting faults to draw in the space–time diagram. Kills and pauses are drawn on the lanes instead. */
import { range } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import { actionLabel } from '../../../locales/label.ts'
import type { Run } from '../../../session/session.ts'
import type { ActiveFault } from '../../../sim/core/actions/active-fault.ts'
import { inMemberSet } from '../../../sim/core/members/member-set.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import type { FaultSpan } from '../../history.ts'

/** A longer list of names is harder to read than the fault's own label, which has ranges. */
const MAX_NAMED = 6

/** Returns the faults that affect any of `lanes` (any node, if null), in the order in which they begin. */
export function faultSpans(run: Run, t: Messages, lanes: readonly number[] | null): FaultSpan[] {
  const shown = lanes ?? range(run.trace.nodes)
  return run.schedule.activeFaults.filter(isLasting).flatMap((active) => {
    const { action, fault, from, until } = active
    const targets = [action.node, action.members, action.from, action.to].filter(
      (target) => target !== undefined && target !== '',
    )
    const isTarget = (node: number): boolean => targets.some((target) => inMemberSet(String(target), node))
    const nodes = targets.length === 0 ? shown : shown.filter(isTarget)
    const splits = fault.category === 'omission' && action.members !== undefined
    if (nodes.length === 0 && !splits) return []
    return { fromTick: from, toTick: until, nodes, splits, text: describe(run, t, active, nodes) }
  })
}

function isLasting({ fault, action, from, until }: ActiveFault): boolean {
  if (fault.category === 'slowdown' && fault.every(action) === 1) return false
  return until > from && fault.category !== 'process'
}

function describe({ schedule }: Run, t: Messages, { action }: ActiveFault, nodes: readonly number[]): string {
  const { minTicks, maxTicks, from, to } = action
  const isPlainDelay = minTicks !== undefined && from === '' && (to === '' || nodes.length <= MAX_NAMED)
  if (!isPlainDelay) return actionLabel(t.faultMessages, action, schedule.timeBase)
  const time = (ticks: unknown): string => t.format.duration(clockAt(Number(ticks), schedule.timeBase))
  return t.spaceTime.faults.delay(to === '' ? [] : nodes, time(minTicks), time(maxTicks))
}
