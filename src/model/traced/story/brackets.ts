/**
 * Builds the diagram's brackets, which mark the time that a timer measured before a suspicion or a verdict. If the
 * trace does not establish when the timer started, there is no bracket.
 */
import type { Messages } from '../../../locales/index.ts'
import { msPerTick } from '../../../session/comparison/comparison.ts'
import type { Run } from '../../../session/session.ts'
import { happeningsOf } from '../../../session/steps/happenings.ts'
import type { Probe } from '../../../session/steps/probes.ts'
import type { Pair } from '../../../session/view-state.ts'
import { DEAD, isSuspectedOrFailed, REMOVED, STALE, SUSPECT } from '../../../sim/core/members/belief.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { createFrameReader } from '../../../sim/trace/derived.ts'
import { changesBelief, type EntryChange } from '../../../sim/trace/queries/entry-changes.ts'
import { truthDuring } from '../../../sim/trace/queries/outages.ts'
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
  const presenter = presenterFor(run.protocol)
  if (presenter.suspicionOf) return probingBracket(run, t, member, expiry)
  const measure = presenter.ageMeasure({ run, frame: run.frame, t })
  if (!measure?.inTime) return timeoutBracket(run, t, expiry)
  if (expiry.belief !== STALE) return null
  return elapsedSince(run, t, expiry.previous.heardTick, expiry, (node, time) =>
    t.spaceTime.brackets.phi(node, time, measure.limit),
  )
}

function probingBracket(run: Run, t: Messages, member: number, expiry: Expiry): Bracket | null {
  const { belief, previous } = expiry
  const { brackets } = t.spaceTime
  if (previous.belief === SUSPECT) {
    // After a restart or a newer incarnation, the timer may or may not have started again.
    const startedTimer = changesBelief(previous) && previous.cause !== 'up'
    return startedTimer && belief === DEAD
      ? elapsedSince(run, t, previous.tick, expiry, brackets.suspicion)
      : null
  }
  const probe = failedProbeOf(run, member, expiry)
  return probe ? elapsedSince(run, t, probe.startTick, expiry, brackets.probe) : null
}

/** Returns the probe of the member whose failure caused a change. */
export function failedProbeOf(run: Run, member: number, { tick, position }: EntryChange): Probe | null {
  const { happenings } = happeningsOf(run, Math.floor(tick / run.trace.ticksPerRound))
  const probe = happenings.find(({ after }) => after === position)?.failedProbe
  return probe?.target === member ? probe : null
}

const frameAt = createFrameReader()

/** Returns the bracket of a suspicion timer that is running at the start of a tick, from its start to its deadline. */
export function pendingBracket(
  run: Run,
  t: Messages,
  { observer, subject }: Pair,
  tick: number,
  isStopped: boolean,
): Bracket | null {
  // Hide a running timer during playback. It is fetched again for each round, so it would flicker.
  if (!isStopped && run.player.store.get().playing) return null
  const frame = frameAt(run.trace, tick)
  if (frame.beliefs[observer * frame.nodes + subject] !== SUSPECT) return null
  const timer = presenterFor(run.protocol).suspicionOf?.({ run, frame, t }, observer, subject)
  if (!timer) return null
  const { startTick: fromTick, deadlineTick: toTick, confirmations } = timer
  const { brackets } = t.spaceTime
  const time = t.format.exactSeconds(clockAt(toTick - fromTick, run.schedule.timeBase))
  const texts =
    confirmations === null
      ? brackets.pending(observer, time)
      : brackets.confirmed(observer, time, confirmations)
  return { node: observer, fromTick, toTick, isPending: true, texts }
}

function elapsedSince(
  run: Run,
  t: Messages,
  fromTick: number,
  { node, tick }: Expiry,
  describe: (node: number, time: string) => readonly string[],
): Bracket {
  const time = t.format.exactSeconds((tick - fromTick) * msPerTick(run.schedule.scenario))
  return {
    node,
    fromTick,
    toTick: tick,
    texts: [...describe(node, time), t.spaceTime.brackets.brief(node, time)],
  }
}

/**
 * Returns the bracket of T_fail or T_cleanup. With timestamps, it starts when the observer's clock equalled the
 * timestamp. With heartbeat counters, it starts when the counter arrived.
 */
function timeoutBracket(run: Run, t: Messages, expiry: Expiry): Bracket | null {
  const { protocol, schedule } = run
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
  // If the clock has jumped or drifted since, the bracket's length in real time would be wrong.
  const isSteady = fromTick >= 0 && Math.abs(clock.at(Math.round(fromTick)) - previous.stamp) < tickMs
  const describe = clock.at(tick) === clockAt(tick, params) ? brackets.timestamp : brackets.skewed
  if (!isSteady || toTick > tick) return null
  if (tick <= toTick + 1) return { node, fromTick, toTick, texts: describe(node, limit, stamp) }
  const late = { node, fromTick, toTick, lateTick: tick }
  if (truthDuring(run.trace, node, Math.floor(toTick) + 1) === 'frozen')
    return { ...late, texts: brackets.paused(node, limit) }
  return { ...late, texts: brackets.late(node, limit, t.format.exactSeconds((tick - toTick) * tickMs)) }
}
