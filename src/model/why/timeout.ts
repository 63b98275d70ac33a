/** Says why a node's timeout ran out, and names a clock that had a part in it. */

import { ABSENT } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { entriesAt } from '../../sim/trace/queries/entry-history.ts'
import { outagesAt, truthDuring } from '../../sim/trace/queries/outages.ts'
import { cutSides } from '../../sim/trace/queries/partitions.ts'
import { isTimestamp } from '../presenters/stamps.ts'
import { skewMsAt } from '../simulated/clock-skew.ts'
import { losesAllMessages } from '../simulated/sides.ts'
import type { Cause, Question } from './cause.ts'
import { describeSkewedAge, driftOf } from './clocks.ts'

type TimedOut = Cause & { kind: 'timed-out' }

/** Returns a clause, which the verdict completes. */
export function describeTimeout(source: Question, cause: TimedOut): string {
  const { t, member } = source
  const clause = describeWait(source, cause)
  return wasCutOff(source, cause) ? [t.why.cutOff(member), clause].join(t.steps.space) : clause
}

/** Whether a partition lay between the two at some time in the wait, while the member still ran. */
function wasCutOff(
  { run: { trace, frame, schedule }, member }: Question,
  { node, tick, heardTick }: TimedOut,
): boolean {
  const stop = outagesAt(trace, frame.tick).find(
    (outage) => outage.node === member && outage.tick <= tick && tick < (outage.endTick ?? Infinity),
  )
  const endTick = stop?.tick ?? tick
  const everyone = new Uint8Array(frame.nodes).fill(1)
  return schedule.activeFaults.some(({ fault, from, until }) => {
    const lastTick = Math.min(until, endTick) - 1
    if (fault.category !== 'omission' || lastTick < from || until <= heardTick) return false
    const sides = cutSides(schedule, lastTick, everyone)
    return sides[node] !== sides[member] && !losesAllMessages(schedule, lastTick)
  })
}

function describeWait(source: Question, cause: TimedOut): string {
  const { run, t } = source
  const { reasons } = t.why
  const { node, tick, isSinceStamp, heardTick } = cause
  const { timeBase, scenario } = run.schedule
  const { tFailMs, nodeTimeoutMs, threshold } = scenario.params
  if (typeof threshold === 'number') return reasons.phi(t.format.number(threshold))
  const timeoutMs = Number(nodeTimeoutMs ?? tFailMs)
  const timeout = t.format.exactSeconds(timeoutMs)
  if (isTimestamp(run.protocol)) return describeOldTimestamp(source, cause, timeout)
  const isSinceHeartbeat = isSinceStamp && nodeTimeoutMs === undefined
  const timeoutTicks = Math.ceil((timeoutMs * timeBase.ticksPerRound) / timeBase.roundMs)
  const drift = driftOf(run, node, isSinceHeartbeat ? heardTick : Math.max(0, tick - timeoutTicks), tick)
  if (isSinceHeartbeat) {
    const trueWait = t.format.exactSeconds(clockAt(tick, timeBase) - clockAt(heardTick, timeBase))
    return drift ? reasons.miscounted(node, drift, timeout, trueWait) : reasons.noHeartbeat(timeout)
  }
  const wait = drift ? t.why.onClock(timeout, node, drift) : timeout
  return nodeTimeoutMs === undefined ? reasons.waited(node, wait) : reasons.noPong(wait)
}

function describeOldTimestamp(source: Question, cause: TimedOut, timeout: string): string {
  const { run, t, member, written } = source
  const { reasons } = t.why
  const { node, tick, stamp, wasPaused, isSinceStamp } = cause
  const held = written ?? { member, stamp, writtenTick: null }
  const age = describeSkewedAge(run, held, { observer: node, tick, tense: 'past' }, t)
  const blocked = describeBlockedTimestamps(source, cause)
  // Something newer may have come while the node was paused or down, or with a time that the node rejected.
  const mayHaveCome = wasPaused || !isSinceStamp || skewMsAt(run, member, tick) !== 0
  const plain = reasons[mayHaveCome ? 'tooOldUnread' : 'tooOld'](timeout)
  return [blocked, age === null ? plain : reasons.overTimeout(age, timeout)]
    .filter(Boolean)
    .join(t.steps.space)
}

/** Names a running member's clock if it has gone wrong since the held timestamp, and keeps newer ones from counting. */
function describeBlockedTimestamps(
  { run, t, member, written }: Question,
  { node, tick }: TimedOut,
): string | null {
  const { trace, frame, schedule } = run
  const aheadMs = skewMsAt(run, member, tick)
  const wasBehind = written !== null && skewMsAt(run, member, written.writtenTick) < 0
  if (aheadMs === 0 || truthDuring(trace, member, tick) !== 'up') return null
  let own = entriesAt(trace, member, frame.tick)[member]
  while (own?.previous && own.tick >= tick) own = own.previous
  if (!own || own.stamp === ABSENT) return null
  const { roundMs, maxFutureMs } = schedule.scenario.params
  const isHeldBack = aheadMs < 0 && !wasBehind && clockAt(tick, schedule.timeBase) - own.stamp > roundMs
  if (isHeldBack) return t.why.heldBack({ node: member, aheadMs })
  const isRejected = maxFutureMs !== 0 && own.stamp > schedule.clockOf(node).at(tick) + Number(maxFutureMs)
  return aheadMs > 0 && isRejected ? t.why.rejected({ node: member, aheadMs }, node) : null
}
