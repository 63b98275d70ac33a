/** Works out which stretch of time a verdict's timer measured. Where the trace does not prove it, there is no bracket. */
import type { Messages } from '../../../locales/index.ts'
import { msPerTick } from '../../../session/comparison/comparison.ts'
import type { Run } from '../../../session/session.ts'
import { happeningsOf } from '../../../session/steps/happenings.ts'
import { DEAD, isSuspectedOrFailed, REMOVED, STALE, SUSPECT } from '../../../sim/core/belief.ts'
import { clockAt } from '../../../sim/core/clock.ts'
import { changesBelief, type EntryChange } from '../../../sim/trace/queries/entry-changes.ts'
import type { Bracket } from '../../history.ts'
import { presenterFor } from '../../presenters/registry.ts'
import { formatStamp, isTimestamp } from '../../presenters/stamps.ts'

/** A suspicion or a verdict that a node reached by its own timer. */
export interface Expiry extends EntryChange {
  readonly previous: EntryChange
}

export function isExpiry(change: EntryChange): change is Expiry {
  return change.cause === 'wake' && changesBelief(change) && isSuspectedOrFailed(change.belief)
}

export function bracketOf(run: Run, t: Messages, member: number, expiry: Expiry): Bracket | null {
  // A script may use any rule.
  if (run.schedule.scenario.code) return null
  if (run.protocol.messageKinds.some(({ name }) => name === 'ping-req'))
    return probingBracket(run, t, member, expiry)
  const measure = presenterFor(run.protocol).ageMeasure({ run, frame: run.frame, t })
  if (measure?.kind !== 'phi') return timeoutBracket(run, t, expiry)
  if (expiry.belief !== STALE) return null
  return elapsedSince(run, t, expiry.previous.heardTick, expiry, (node, time) =>
    t.spaceTime.brackets.phi(node, time, measure.limit),
  )
}

function probingBracket(run: Run, t: Messages, member: number, expiry: Expiry): Bracket | null {
  const { tick, position, belief, previous } = expiry
  const { brackets } = t.spaceTime
  if (previous.belief === SUSPECT) {
    // After a restart or a newer incarnation, the timer may or may not have started again.
    const startedTimer = changesBelief(previous) && previous.cause !== 'up'
    return startedTimer && belief === DEAD
      ? elapsedSince(run, t, previous.tick, expiry, brackets.suspicion)
      : null
  }
  const { happenings } = happeningsOf(run, Math.floor(tick / run.trace.ticksPerRound))
  const probe = happenings.find(({ after }) => after === position)?.failedProbe
  return probe?.target === member ? elapsedSince(run, t, probe.startTick, expiry, brackets.probe) : null
}

function elapsedSince(
  run: Run,
  t: Messages,
  fromTick: number,
  { node, tick }: Expiry,
  describe: (node: number, time: string) => readonly string[],
): Bracket {
  const time = t.format.exactSeconds((tick - fromTick) * msPerTick(run.schedule.scenario))
  return { node, fromTick, toTick: tick, texts: [...describe(node, time), time] }
}

/** T_fail and T_cleanup count from when the observer's clock read the timestamp, or from when a counter arrived. */
function timeoutBracket({ protocol, schedule }: Run, t: Messages, expiry: Expiry): Bracket | null {
  const { node, tick, belief, previous } = expiry
  const { params } = schedule.scenario
  const limitMs = belief === REMOVED ? params.tCleanupMs : params.tFailMs
  if (typeof limitMs !== 'number' || !Number.isFinite(previous.stamp)) return null
  const tickMs = msPerTick(schedule.scenario)
  const { brackets } = t.spaceTime
  const limit = t.format.exactSeconds(limitMs)
  const stamp = formatStamp(protocol, previous.stamp, t)

  if (!isTimestamp(protocol)) {
    const fromTick = previous.heardTick
    const toTick = fromTick + limitMs / tickMs
    // A leave, a restart or a repair of the ring moves the start of the count.
    const isOnTime = toTick <= tick && tick <= toTick + 1
    return isOnTime ? { node, fromTick, toTick, texts: brackets.counter(node, limit, stamp) } : null
  }
  const clock = schedule.clockOf(node)
  const fromTick = tick - (clock.at(tick) - previous.stamp) / tickMs
  const toTick = fromTick + limitMs / tickMs
  // If the clock jumped or drifted meanwhile, the timeout is not that long on the axis.
  const isSteady = fromTick >= 0 && Math.abs(clock.at(Math.round(fromTick)) - previous.stamp) < tickMs
  const describe = clock.at(tick) === clockAt(tick, params) ? brackets.timestamp : brackets.skewed
  return isSteady && toTick <= tick ? { node, fromTick, toTick, texts: describe(node, limit, stamp) } : null
}
