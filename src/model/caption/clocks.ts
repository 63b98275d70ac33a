/** The caption's facts about wrong clocks. A clock is named only if the protocol's ages depend on it. */

import { range } from 'd3'
import type { Accusations, ClockEffect } from '../../locales/en/narration.ts'
import type { Run } from '../../session/session.ts'
import { isFailed, REMOVED, STALE } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { presenterFor } from '../presenters/registry.ts'
import { isTimestamp } from '../presenters/stamps.ts'
import { skewMsAt } from '../simulated/clock-skew.ts'
import { actualSides } from '../simulated/sides.ts'
import { stoppedIn } from './failures.ts'

interface Source {
  readonly run: Run
  readonly lists: MemberLists
}

/** A running node whose clock differs from the others'. */
interface WrongClock {
  readonly node: number
  /** Negative if it is behind. */
  readonly aheadMs: number
  readonly effect: ClockEffect
  /** The false positives that the clock leads to, by the node or about it; null if there are none. */
  readonly accusations: Accusations | null
}

/** A smaller difference would read as 0 s. */
const MIN_SKEW_MS = 10

/** Returns the focus member's wrong clock, or else one that leads to false positives, or else any. */
export function readWrongClock(source: Source, focus: number): WrongClock | null {
  const { frame, schedule, protocol } = source.run
  // A script may not read its clock at all.
  if (schedule.scenario.code || !protocol.bySilence) return null
  const nodes = schedule.activeFaults.flatMap(({ fault, action, from, until }) =>
    fault.category === 'clock' && from < frame.tick && frame.tick <= until ? [fault.node(action)] : [],
  )
  const read = isTimestamp(protocol) ? readWallClock : readFastClock
  const clocks = [...new Set(nodes)]
    .filter((node) => isRunning(frame, node))
    .flatMap((node) => read(source, node, focus) ?? [])
  return (
    clocks.find(({ node }) => node === focus) ??
    clocks.find(({ accusations }) => accusations) ??
    clocks[0] ??
    null
  )
}

function readWallClock({ run, lists }: Source, node: number, focus: number): WrongClock | null {
  const tick = Math.ceil(run.frame.tick) - 1
  const aheadMs = skewMsAt(run, node, tick)
  // Nodes whose clocks are wrong in the same way agree with each other.
  const peers = peersOf(run, node).filter(
    (peer) => Math.sign(aheadMs - skewMsAt(run, peer, tick)) === Math.sign(aheadMs),
  )
  if (Math.abs(aheadMs) < MIN_SKEW_MS || peers.length === 0) return null
  const maxFutureMs = Number(run.schedule.scenario.params.maxFutureMs)
  const isRefused = maxFutureMs > 0 && aheadMs > maxFutureMs
  // A node never lowers its own timestamp.
  const isHeld = !run.samples && lists.stamp(node, node) > run.schedule.clockOf(node).at(tick)
  const behind = isHeld ? 'held' : 'behind'
  const direction = aheadMs < 0 ? behind : 'ahead'
  const effect = isRefused ? 'refused' : direction
  const isAccuser = effect === 'ahead'
  // A large cluster records only the beliefs about its focus member.
  if (run.samples && (isAccuser || node !== focus)) return { node, aheadMs, effect, accusations: null }
  const beliefs = peers.map((peer) => (isAccuser ? lists.belief(node, peer) : lists.belief(peer, node)))
  return { node, aheadMs, effect, accusations: accusationsIn(beliefs, isAccuser) }
}

/**
 * Heartbeats are timed on a monotonic clock, which an offset does not move. A drift is at work only if an entry is
 * stale before its timeout has really passed.
 */
function readFastClock({ run }: Source, node: number): WrongClock | null {
  if (run.samples) return null
  const { frame, schedule } = run
  const msAt = (tick: number): number => clockAt(Math.floor(tick), schedule.timeBase)
  const pairs = peersOf(run, node).map((peer) => node * frame.nodes + peer)
  const isEarly = (pair: number): boolean =>
    frame.beliefs[pair] === STALE &&
    msAt(frame.tick) - msAt(frame.learnedTicks[pair] as number) <= Number(schedule.scenario.params.tFailMs)
  const aheadMs = schedule.monotonicOf(node).at(Math.floor(frame.tick)) - msAt(frame.tick)
  if (aheadMs <= 0 || !pairs.some(isEarly)) return null
  const beliefs = pairs.map((pair) => frame.beliefs[pair] as number)
  return { node, aheadMs, effect: 'fast', accusations: accusationsIn(beliefs, true) }
}

/** Returns by how much a node's wall clock was set ahead, if the protocol's timeouts do not read that clock. */
export function readUnusedSkew(run: Run, node: number): number | null {
  const { frame, schedule, protocol } = run
  const usesDurations = protocol.stamp === 'heartbeat' || presenterFor(protocol).suspicionOf !== undefined
  if (!usesDurations || !detectsFailures(protocol) || schedule.scenario.code) return null
  const own = schedule.activeFaults.flatMap(({ fault, action, from, until }) =>
    fault.category === 'clock' && fault.node(action) === node && from < frame.tick && frame.tick <= until
      ? fault
      : [],
  )
  // A drift changes durations too.
  if (own.length === 0 || own.some(({ drift }) => drift)) return null
  const aheadMs = skewMsAt(run, node, Math.ceil(frame.tick) - 1)
  return Math.abs(aheadMs) < MIN_SKEW_MS ? null : aheadMs
}

function accusationsIn(beliefs: readonly number[], isAccuser: boolean): Accusations | null {
  const verdicts = beliefs.filter(isFailed)
  const areRemoved = verdicts.every((belief) => belief === REMOVED)
  return verdicts.length > 0 ? { isAccuser, count: verdicts.length, peers: beliefs.length, areRemoved } : null
}

/** Returns the other running nodes on a node's side. A verdict across a partition is not the clock's doing. */
function peersOf(run: Run, node: number): number[] {
  const sides = actualSides(run)
  return range(run.frame.nodes).filter(
    (peer) => peer !== node && isRunning(run.frame, peer) && sides[peer] === sides[node],
  )
}

/** Returns the focus member's former clock error or, if it is one of several that have stopped, another's. */
export function readFormerSkew(
  source: Source,
  focus: number,
): { readonly node: number; readonly aheadMs: number } | null {
  const { frame, samples } = source.run
  const { down, paused } = stoppedIn(frame, focus)
  const stopped = [...down, ...paused]
  // A large cluster records only the beliefs about its focus member.
  for (const node of stopped.includes(focus) && !samples ? [focus, ...stopped] : [focus]) {
    const aheadMs = formerSkewOf(source, node)
    if (aheadMs !== null) return { node, aheadMs }
  }
  return null
}

/**
 * Returns by how much a member's clock was ahead when it wrote its last timestamp, if the member has stopped or its
 * clock has been set right since. Null if that timestamp is right.
 */
function formerSkewOf({ run, lists }: Source, member: number): number | null {
  const { frame, schedule, protocol } = run
  const hasClockFault = schedule.activeFaults.some(
    ({ fault, action }) => fault.category === 'clock' && fault.node(action) === member,
  )
  if (!hasClockFault || !isTimestamp(protocol) || schedule.scenario.code) return null
  const isStopped = !isRunning(frame, member)
  const stopTick = (frame.up[member] === 1 ? frame.frozenTick : frame.sinceTick)[member] as number
  const tick = (isStopped ? stopTick : Math.ceil(frame.tick)) - 1
  if (tick < 0) return null
  const trueMs = clockAt(tick, schedule.timeBase)
  // A timestamp never goes back, so one from the future outlives the fault.
  const peakMs = schedule.clockOf(member).latest(tick) - trueMs
  const isInFuture = (node: number): boolean => node !== member && lists.stamp(node, member) > trueMs
  const skewMs = skewMsAt(run, member, tick)
  if (peakMs >= MIN_SKEW_MS && (isStopped || skewMs === 0) && range(frame.nodes).some(isInFuture))
    return peakMs
  // A clock that went wrong only after the member's last round has left no mark.
  const roundBefore = Math.max(0, tick + 1 - schedule.timeBase.ticksPerRound)
  const hasWritten = Math.sign(skewMsAt(run, member, roundBefore)) === Math.sign(skewMs)
  const maxFutureMs = Number(schedule.scenario.params.maxFutureMs)
  const wasAccepted = maxFutureMs === 0 || skewMs <= maxFutureMs
  return isStopped && hasWritten && wasAccepted && Math.abs(skewMs) >= MIN_SKEW_MS ? skewMs : null
}
