/** Finds what kept a member's news from a node until its timeout ran out. */
import { range } from 'd3'
import type { Run } from '../../session/session.ts'
import { ABSENT, LIVE } from '../../sim/core/members/belief.ts'
import { GONE } from '../../sim/core/records/event.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { type Outage, outagesAt } from '../../sim/trace/queries/outages.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import type { Hop } from '../cluster.ts'
import { presenterFor } from '../presenters/registry.ts'
import { isTimestamp } from '../presenters/stamps.ts'
import { type Cause, MAX_ROUNDS_BACK, messageOf, type Source } from './cause.ts'

export function obstacleBefore(source: Source, timeout: EntryChange): Cause | undefined {
  return pauseBefore(source.run, timeout) ?? restartBefore(source.run, timeout) ?? lossBefore(source, timeout)
}

/**
 * Returns the node's resumption, if it is in the tick of the change. A node that resumes runs its timers before it
 * reads its queued messages, so it may time out a healthy member.
 */
function pauseBefore({ trace, frame }: Run, { node, tick }: EntryChange): Cause | undefined {
  const isEnding = (outage: Outage): boolean =>
    outage.node === node && outage.kind === 'pause' && outage.endTick === tick
  return outagesAt(trace, frame.tick).some(isEnding) ? { kind: 'resumed', tick, node, hops: [] } : undefined
}

/** Returns the node's restart, if the node received no stamp between the restart and the timeout. */
function restartBefore({ trace, frame }: Run, { node, tick, previous }: EntryChange): Cause | undefined {
  const restartTick = outagesAt(trace, frame.tick).findLast(
    (outage) => outage.node === node && outage.kind !== 'pause' && (outage.endTick ?? Infinity) <= tick,
  )?.endTick
  const hasHeard = previous && previous.stamp !== ABSENT && previous.heardTick > (restartTick ?? 0)
  return restartTick && !hasHeard ? { kind: 'restarted', tick: restartTick, node, hops: [] } : undefined
}

/** Returns the latest lost message that would have brought a running member's newer stamp before a timeout. */
function lossBefore({ run, member, entries }: Source, timeout: EntryChange): Cause | undefined {
  const { trace, frame, protocol, schedule } = run
  const { params } = schedule.scenario
  const held = timeout.previous?.stamp ?? ABSENT
  const last = Math.floor(timeout.tick / trace.ticksPerRound)
  const rounds = range(Math.max(trace.heldFrom(last + 1), last - MAX_ROUNDS_BACK + 1), last + 1)
  if (frame.up[member] !== 1 || rounds.some((round) => isFlooded(trace, round))) return undefined

  const carriesStamp = ({ from, kind }: InFlightMessage): boolean => {
    const purpose = presenterFor(protocol).purposeOf(protocol.messageKinds[kind]?.name ?? '', params)
    if (purpose === 'beat') return from === member
    // With direct heartbeats, a gossiped counter does not count.
    return ['push', 'push-pull', 'reply'].includes(purpose) && params.carrier !== 'direct'
  }
  // A timestamp that is too old by the node's clock would not have prevented the timeout.
  const isFresh = (stamp: number): boolean =>
    !isTimestamp(protocol) ||
    schedule.clockOf(timeout.node).at(timeout.tick) - stamp <= Number(params.tFailMs)
  const wasNewer = ({ from, sentTick }: InFlightMessage): boolean => {
    let sent = entries[from]
    // The member writes its own stamp in the tick in which it sends it.
    while (sent?.previous && sent.tick >= sentTick + Number(from === member)) sent = sent.previous
    return sent?.belief === LIVE && sent.stamp > held && isFresh(sent.stamp)
  }
  const flight = messagesSentBetween(trace, rounds[0] ?? last, last).findLast((one) => {
    const isLostInTime = one.loss !== null && one.loss.reason !== GONE && one.dueTick < timeout.tick
    return one.to === timeout.node && isLostInTime && carriesStamp(one) && wasNewer(one)
  })
  if (!flight) return undefined
  const hop: Hop = { ...messageOf(flight), content: 'stamp', isLost: true }
  return { kind: 'lost', tick: flight.sentTick, node: flight.from, hops: [hop] }
}
