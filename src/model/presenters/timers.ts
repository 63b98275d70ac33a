/** Reads a node's running timer for a member, where the trace alone cannot tell when that runs out. */
import { LIVE } from '../../sim/core/members/belief.ts'
import type { SuspicionTimer } from '../../sim/core/records/round-details.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { changesBelief } from '../../sim/trace/queries/entry-changes.ts'
import { entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import { type Measurement, NO_TIMEOUT, type Source, type Timeout } from './presenter.ts'

/** Fetching the timers replays the round, so a larger cluster shows them only at rest, for a silent member. */
const MAX_NODES_WITH_ALL = 24

export function timeLeft(
  { run, frame }: Pick<Source, 'run' | 'frame'>,
  timer: SuspicionTimer | null,
): Timeout {
  if (timer === null) return NO_TIMEOUT
  const { params } = run.schedule.scenario
  const deadlineMs = clockAt(timer.deadlineTick, params)
  const leftMs = Math.max(0, deadlineMs - clockAt(frame.tick, params))
  const wholeMs = Math.max(1, deadlineMs - clockAt(timer.startTick, params))
  return { left: Math.min(1, leftMs / wholeMs), leftMs }
}

/** The time for which an observer has held its belief about a member; undefined if it began too long ago. */
export function timeInBelief(
  { run, frame }: Source,
  observer: number,
  member: number,
): Measurement | undefined {
  const change = findChange(entriesAt(run.trace, member, frame.tick)[observer], changesBelief)
  return change && { sinceTick: change.tick, clock: 'monotonic' }
}

/** Returns the timer with which an observer waits to hear from a member that it believes alive. */
export function silenceTimer(
  { run, frame }: Pick<Source, 'run' | 'frame'>,
  observer: number,
  member: number,
): SuspicionTimer | null {
  if (frame.beliefs[observer * frame.nodes + member] !== LIVE) return null
  if (frame.nodes > MAX_NODES_WITH_ALL && (isRunning(frame, member) || run.player.store.get().playing))
    return null
  if (scriptForNode(run.schedule.scenario, observer) !== undefined) return null
  const timer = run.details.timerOf(observer, member, frame.tick)
  if (!timer?.hasEnded) return timer
  // Timers are read at the end of a tick. Within it, one that runs out stays until its step.
  return timer.deadlineTick <= timer.tick && frame.tick < timer.tick + 1 ? timer : null
}

/** Returns the silence that such a timer has measured by a tick. Undefined if the node's clock has had no fault. */
export function silenceOf(
  { schedule, details, protocol }: Source['run'],
  node: number,
  member: number,
  tick: number,
): Measurement | undefined {
  const clock = schedule.clockOf(node)
  if (clock.nextChange(-1) > tick) return undefined
  let changeTick = -1
  while (clock.nextChange(changeTick) < tick) changeTick = clock.nextChange(changeTick)
  const timer = details.timerOf(node, member, tick)
  if (timer === null) return undefined
  // A timer starts in the tick after its clock reading.
  if (protocol.stamp === 'heartbeat') return { sinceTick: timer.startTick - 1, clock: 'monotonic' }
  // Redis reads the wall clock. Setting it moves a timer's start, but not its reading.
  const earlier = changeTick > 0 ? details.timerOf(node, member, changeTick) : null
  const isSame =
    earlier !== null &&
    !earlier.hasEnded &&
    clock.tickAfter(clock.at(earlier.startTick - 1), tick - 1) === timer.startTick
  return { sinceTick: (isSame ? earlier : timer).startTick - 1, clock: 'wall' }
}
