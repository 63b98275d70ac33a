/** A node's actual state at the cursor: up, frozen or down, and its clock skew, slowdown and partition. */

import type { Messages } from '../../locales/index.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import { CRASHED, LEFT, NOT_YET, QUIT } from '../../sim/core/records/event.ts'
import { clockAt, type TimeBase } from '../../sim/core/time/clock.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { NO_SIDE } from '../../sim/trace/queries/sides.ts'
import { actualSides } from './sides.ts'

/** Returns the run's time base, which converts between ticks, rounds and milliseconds. */
export function runTimeBase(run: RunHandle): TimeBase {
  return run.store.get().scenario.params
}

/** Describes a node's actual state: up since when, frozen for how long, or how and when it stopped. */
export function describeActualState(frame: Frame, node: number, timeBase: TimeBase, t: Messages): string {
  const nowMs = clockAt(frame.tick, timeBase)
  const sinceMs = clockAt(frame.sinceTick[node] as number, timeBase)
  if (frame.frozen[node] === 1)
    return t.truth.frozen(nowMs - clockAt(frame.frozenTick[node] as number, timeBase))
  if (frame.up[node] === 1) return t.truth.up(sinceMs)
  const reason = frame.reason[node] as number
  return reason === NOT_YET ? t.truth.absent : t.truth.ended(t.ends[exitReasonKey(reason)], nowMs - sinceMs)
}

/** Maps `reason`, an index into REASONS, to its message key. Defaults to "killed". */
export function exitReasonKey(reason: number): keyof Messages['ends'] {
  if (reason === CRASHED) return 'crashed'
  if (reason === LEFT) return 'left'
  return reason === QUIT ? 'quit' : 'killed'
}

/** Returns how far a node's clock is ahead of true time, in ms. Negative if it is behind. */
export function clockSkewMs(run: Run, node: number, timeBase: TimeBase = runTimeBase(run)): number {
  const tick = Math.floor(run.frame.tick)
  return run.schedule.clockOf(node).at(tick) - clockAt(tick, timeBase)
}

/** Describes a node's actual state and the faults that affect it. */
export function describeNodeState(run: Run, node: number, t: Messages): string {
  const { clock, slow } = nodeBadges(run, node, t)
  const { signs } = t.graph
  const parts = [describeActualState(run.frame, node, runTimeBase(run), t)]
  if (clock) parts.push(signs.clock(clock))
  if (slow) parts.push(signs.slow(slow))
  const cutOff = countUnreachable(run, node)
  if (cutOff > 0) parts.push(signs.cutOff(cutOff))
  return parts.join(', ')
}

/** Counts the running nodes that a partition separates from this one. */
function countUnreachable(run: Run, node: number): number {
  const sides = actualSides(run)
  if (sides[node] === NO_SIDE) return 0
  return sides.filter((side) => side !== NO_SIDE && side !== sides[node]).length
}

/** The short badges shown next to a node. Null where one does not apply. */
export interface NodeBadges {
  readonly clock: string | null
  readonly slow: string | null
}

/** Returns the clock skew and slowdown badges of a node. */
export function nodeBadges(run: Run, node: number, { graph }: Messages): NodeBadges {
  if (run.frame.up[node] !== 1) return { clock: null, slow: null }
  const aheadMs = clockSkewMs(run, node)
  const every = slowdownOf(run, node)
  const lateMs = inboundDelayMs(run, node)
  const late = lateMs === 0 ? null : graph.signs.late(lateMs)
  return {
    clock: aheadMs === 0 ? null : graph.signs.ahead(aheadMs),
    slow: every === 1 ? late : graph.signs.every(every),
  }
}

/** Whether a fault singles a node out and delays every message to it, which makes it a slow node. */
export function delaysAllTo({ action: { kind, from, to } }: ActiveFault, node: number): boolean {
  return kind === 'latency' && !from && Boolean(to) && inMemberSet(String(to), node)
}

/** Returns the least time that such a fault makes a message take; 0 if there is none, or it is no longer than usual. */
export function inboundDelayMs({ schedule, frame: { tick } }: Run, node: number): number {
  const delay = schedule.activeFaults.find(
    (one) => one.from <= tick && tick < one.until && delaysAllTo(one, node),
  )
  const ticks = Number(delay?.action.minTicks ?? 0)
  return ticks > schedule.scenario.params.latencyMaxTicks ? clockAt(ticks, schedule.timeBase) : 0
}

/** Returns a node's slowdown factor: n if it runs on only one tick in n, and 1 at normal speed. */
export function slowdownOf(run: Run, node: number): number {
  const { tick } = run.frame
  let every = 1
  for (const { fault, action, from, until } of run.schedule.activeFaults)
    if (fault.category === 'slowdown' && fault.node(action) === node && from <= tick && tick < until)
      every = Math.max(every, fault.every(action))
  return every
}
