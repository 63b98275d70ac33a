/** Reads a node's running timer for a member, where the trace alone cannot tell when that runs out. */
import { LIVE } from '../../sim/core/members/belief.ts'
import type { SuspicionTimer } from '../../sim/core/records/round-details.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { NO_TIMEOUT, type Source, type Timeout } from './presenter.ts'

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
