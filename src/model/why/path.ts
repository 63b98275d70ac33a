/**
 * Reconstructs from a trace why one node holds its belief about a member: the events that led to the belief, and the
 * messages that carried it. Causes that the trace does not show are left out, so a path may be incomplete.
 */
import { range, sort } from 'd3'
import type { Run } from '../../session/session.ts'
import { ABSENT, isFailed, isSuspectedOrFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import { entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { originalSeq } from '../../sim/trace/reader.ts'
import type { Hop } from '../cluster.ts'
import { presenterFor } from '../presenters/registry.ts'
import { hasMeaningfulAge } from '../presenters/stamps.ts'
import { mayHaveSaidGoodbye } from '../presenters/summary.ts'
import { type Cause, happeningOf, MAX_ROUNDS_BACK, type Source, type Update } from './cause.ts'
import { obstacleBefore } from './obstacles.ts'
import { causesOfProbe } from './probe.ts'

const MAX_CAUSES = 5

/** Returns the causes of an observer's belief at the drawn position, in order of time. */
export function causesOf(run: Run, observer: number, member: number): Cause[] {
  const source = { run, member, entries: entriesAt(run.trace, member, run.frame.tick) }
  const entry = source.entries[observer]
  if (!entry) return []
  const isAccusing = isSuspectedOrFailed(entry.belief)
  const own = isAccusing ? causesOfAccusation(source, entry) : causesOfLiveBelief(source, entry)
  if (isAccusing && own.length === 0) return []
  const stop = stopOf(source, own, isAccusing)
  const all = sort([...(stop ? [stop] : []), ...own], ({ tick }) => tick)
  // Unless the belief is a verdict, reserve one sentence for what the observer is waiting for.
  const maxCauses = isFailed(entry.belief) ? MAX_CAUSES : MAX_CAUSES - 1
  return all.length > maxCauses ? all.filter(({ kind }) => kind !== 'lost') : all
}

/** Whether a node times a member out by itself, as opposed to probing it or waiting to be told. */
export function watches(run: Run, observer: number, member: number): boolean {
  const { protocol, frame } = run
  return presenterFor(protocol).watches?.({ run, frame }, observer, member) ?? hasMeaningfulAge(protocol)
}

/** Explains why a node lists the member as alive: by its latest stamp, or by the update that cleared an accusation. */
function causesOfLiveBelief(source: Source, entry: EntryChange): Cause[] {
  const { run, member } = source
  if (entry.belief !== LIVE) return []
  if (watches(run, entry.node, member))
    return isFromBeforeWatching(run, entry, run.frame.tick) ? [] : causesOfStamp(source, entry)
  // Report the revival only while the member runs. It does not explain why a stopped member is still listed.
  const revival = findChange(entry, (_, previous) => previous.belief !== LIVE)
  const isRevival = revival?.message && isSuspectedOrFailed(revival.previous?.belief ?? LIVE)
  if (!revival || !isRevival || !isRunning(run.frame, member) || run.schedule.scenario.code) return []
  const { hops, origin, sentTick } = followBack(source, revival, 'alive', ({ belief, stamp }) => {
    return belief === LIVE && stamp === revival.stamp
  })
  const hasRefuted =
    origin?.node === member && origin.cause === 'deliver' && presenterFor(run.protocol).suspicionOf
  return hasRefuted
    ? [
        {
          kind: 'refuted',
          tick: origin.tick,
          node: member,
          stamp: origin.stamp,
          sentTick,
          hops: hops.slice(0, 1),
        },
        arrivalCause(source, revival, hops, 1),
      ]
    : [arrivalCause(source, revival, hops, 0)]
}

/** Follows the timestamp or heartbeat of an entry back to the member that wrote it. */
function causesOfStamp(source: Source, entry: EntryChange): Cause[] {
  const { stamp } = entry
  const taken = findChange(entry, (_, previous) => previous.stamp !== stamp)
  if (!taken?.message || stamp === ABSENT) return []
  const { hops, origin, sentTick } = followBack(source, taken, 'stamp', (change) => change.stamp === stamp)
  const writing = origin ?? (hops[0]?.from === source.member ? startWith(source, stamp, sentTick) : undefined)
  if (writing?.node !== source.member) return [arrivalCause(source, taken, hops, 0)]
  const { tick, node, cause } = writing
  return [
    { kind: 'wrote', tick, node, stamp, sentTick, isAtStart: cause === 'up', hops: hops.slice(0, 1) },
    arrivalCause(source, taken, hops, 1),
  ]
}

/** Returns the start of the member's process that sent a stamp, if it wrote that stamp as it started. */
function startWith(
  { entries, member }: Source,
  stamp: number,
  sentTick: number | null,
): EntryChange | undefined {
  let own: EntryChange | null | undefined = entries[member]
  while (own && (own.tick > (sentTick ?? -1) || own.cause !== 'up')) own = own.previous
  return own?.stamp === stamp && own.tick === sentTick ? own : undefined
}

/** Explains why a node suspects the member or holds a verdict on it. */
function causesOfAccusation(source: Source, entry: EntryChange): Cause[] {
  const { run, member } = source
  // A suspicion of a later incarnation replaces the first.
  const isSame = ({ belief, stamp }: EntryChange): boolean =>
    entry.belief === SUSPECT ? belief === SUSPECT && stamp === entry.stamp : isFailed(belief)
  const onset = findChange(entry, (_, previous) => !isSame(previous))
  if (!onset) return causesOfMemory(run, entry)
  const { tick, node, belief } = onset
  if (run.schedule.scenario.code) {
    const held = watches(run, node, member) && onset.previous ? causesOfStamp(source, onset.previous) : []
    return [...held, { kind: 'ran-script', tick, node, belief, hops: [] }]
  }
  if (!onset.message || isOwnCount(run, onset)) return causesOfDecision(source, onset, true)

  const hasLeft = isFailed(belief) && mayHaveSaidGoodbye({ run, frame: run.frame }, member)
  const failedContent = hasLeft ? 'gone' : 'failed'
  const content = belief === SUSPECT ? 'suspect' : failedContent
  const { hops, origin, sentTick } = followBack(source, onset, content, isSame)
  if (hasLeft && hops[0]?.from === member) {
    const leave = outagesAt(run.trace, run.frame.tick).findLast((outage) => outage.node === member)
    if (leave && leave.tick <= tick)
      return [
        {
          kind: 'said-goodbye',
          tick: leave.tick,
          node: member,
          stamp: onset.stamp,
          sentTick,
          hops: hops.slice(0, 1),
        },
        arrivalCause(source, onset, hops, 1),
      ]
  }
  const decision = origin ? causesOfDecision(source, origin, false) : []
  const received = arrivalCause(source, onset, hops, 0)
  // The first sender is the node that made the decision, so do not list it as a relay too.
  const namesDecider = decision.length > 0 && !received.hasReturned
  return [...decision, namesDecider ? { ...received, through: received.through.slice(1) } : received]
}

/** Explains an accusation that a node has held since it restarted. A script may start with any list. */
function causesOfMemory({ schedule }: Run, entry: EntryChange): Cause[] {
  let start: EntryChange | null = entry
  while (start && start.cause !== 'up') start = start.previous
  if (!start || schedule.scenario.code) return []
  return [{ kind: 'remembered', tick: start.tick, node: start.node, belief: start.belief, hops: [] }]
}

/**
 * Explains a belief that a node reached by itself, and not from a message's update. The stamp or suspicion before it
 * is traced only if `isObserver`, so that a path follows a single update.
 */
function causesOfDecision(source: Source, change: EntryChange, isObserver: boolean): Cause[] {
  const { run, member } = source
  const { tick, node, belief, previous } = change
  const decision = { tick, node, belief, hops: [] }
  if (change.message) return isOwnCount(run, change) ? [{ ...decision, kind: 'counted' }] : []
  if (change.cause !== 'wake' || !previous) return []
  const isOrdered = run.schedule.scenario.actions.some(
    (one) => one.kind === 'remove' && one.at === tick && one.by === node && one.node === member,
  )
  if (isOrdered && isFailed(belief)) return [{ ...decision, kind: 'removed' }]
  if (presenterFor(run.protocol).suspicionOf) {
    if (previous.belief === SUSPECT && isFailed(belief))
      return [
        ...(isObserver ? causesOfAccusation : causesOfSuspicion)(source, previous),
        { ...decision, kind: 'unrefuted' },
      ]
    return causesOfProbe(run, member, change)
  }
  const obstacle = obstacleBefore(source, change)
  const wasPaused = obstacle?.kind === 'resumed'
  const { stamp, heardTick } = previous
  const hasStamp = stamp !== ABSENT && obstacle?.kind !== 'restarted'
  // In a ring, another node's announcement raises the counter without restarting the timer.
  const isRelayed =
    run.protocol.monitorsSubset && heldMs(run, previous, tick) <= Number(run.schedule.scenario.params.tFailMs)
  const isSinceStamp = hasStamp && !isRelayed && (wasPaused || !isFromBeforeWatching(run, previous, tick))
  const showsStamp = isObserver && isSinceStamp && run.protocol.stamp !== 'incarnation'
  return [
    ...(showsStamp ? causesOfStamp(source, previous) : []),
    ...(obstacle ? [obstacle] : []),
    { ...decision, kind: 'timed-out', wasPaused, isSinceStamp, stamp, heardTick },
  ]
}

/** Says how a node came to suspect the member, without the messages that brought the suspicion. */
function causesOfSuspicion({ run, member }: Source, entry: EntryChange): Cause[] {
  const onset = findChange(entry, (_, { belief, stamp }) => belief !== SUSPECT || stamp !== entry.stamp)
  if (!onset) return causesOfMemory(run, entry)
  const { tick, node, message } = onset
  if (!message && causesOfProbe(run, member, onset).length === 0) return []
  return [{ kind: 'suspected', tick, node, informant: message?.from ?? null, hops: [] }]
}

/**
 * Whether the entry's heartbeat is too old to have started the node's current timer. In a ring, a node starts a new
 * timer when it begins to monitor a member.
 */
function isFromBeforeWatching(run: Run, entry: EntryChange, tick: number): boolean {
  const { tFailMs, roundMs } = run.schedule.scenario.params
  return run.protocol.monitorsSubset === true && heldMs(run, entry, tick) > Number(tFailMs) + roundMs
}

/** For how long a node has held an entry's stamp, by its own clock. */
function heldMs({ schedule }: Run, { node, heardTick }: EntryChange, tick: number): number {
  const clock = schedule.monotonicOf(node)
  return clock.at(Math.floor(tick)) - clock.at(heardTick)
}

/**
 * Traces an update back from the change that it caused, sender by sender. `origin` is the change that created the
 * update; undefined if the trace does not lead that far. `sentTick` is when the first hop left, if that is known.
 */
function followBack(
  { run, member, entries }: Source,
  last: EntryChange,
  content: Update,
  holdsUpdate: (change: EntryChange) => boolean,
): {
  readonly hops: readonly Hop[]
  readonly origin: EntryChange | undefined
  readonly sentTick: number | null
} {
  const hops: Hop[] = []
  let sentTick: number | null = null
  let change: EntryChange | undefined = last
  while (change?.message && change.node !== member && (change === last || !isOwnCount(run, change))) {
    const { from, seq }: Pick<Hop, 'from' | 'seq'> = change.message
    const flight = flightOf(run, change)
    hops.unshift({ from, to: change.node, seq, kind: flight?.kind, content, isLost: false })
    sentTick = flight?.sentTick ?? null
    change =
      flight || from === member ? changeAtSender(entries[from], change, flight, holdsUpdate) : undefined
  }
  return { hops, origin: change, sentTick }
}

/**
 * Returns the change in which a message's sender got the update; undefined if it did not hold the update when it
 * sent.
 */
function changeAtSender(
  sender: EntryChange | undefined,
  delivery: EntryChange,
  flight: InFlightMessage | undefined,
  holdsUpdate: (change: EntryChange) => boolean,
): EntryChange | undefined {
  const sentTick = flight?.sentTick ?? delivery.tick
  // The trace does not say which of the sender's changes in the tick of the message came before it.
  const mayBeLater = (change: EntryChange): boolean => !flight || change.tick === sentTick
  let held = sender
  while (held?.previous) {
    const isLater = held.tick > sentTick || held.position > delivery.position
    if (!isLater && (holdsUpdate(held) || !mayBeLater(held))) break
    held = held.previous
  }
  if (!held || !holdsUpdate(held)) return undefined
  return findChange(held, (_, previous) => !holdsUpdate(previous))
}

/** Builds the `reached` cause of an update. `first` is 1 if the previous cause has already mentioned the first hop. */
function arrivalCause(
  { member }: Source,
  { tick, node }: EntryChange,
  hops: readonly Hop[],
  first: 0 | 1,
): Cause & { kind: 'reached' } {
  const content = hops[0]?.content as Update
  const senders = hops.slice(first).map(({ from }) => from)
  const hasReturned = senders.includes(node)
  const namesSource = !hasReturned && first === 0 && (hops.length === 1 || senders[0] === member)
  const from = namesSource ? (senders[0] as number) : null
  const through = senders.slice(namesSource ? 1 : senders.lastIndexOf(node) + 1)
  return { kind: 'reached', tick, node, content, from, through, hasReturned, hops: hops.slice(first) }
}

/** Finds the message that caused a change; undefined if it is too old, or its round is evicted or flooded. */
function flightOf({ trace }: Run, { tick, message }: EntryChange): InFlightMessage | undefined {
  const last = Math.floor(tick / trace.ticksPerRound)
  for (const round of range(last, Math.max(-1, last - MAX_ROUNDS_BACK), -1)) {
    if (!message || !trace.holds(round) || isFlooded(trace, round)) return undefined
    const found = messagesSentBetween(trace, round, round).find(
      ({ from, seq }) => from === message.from && seq === originalSeq(message.seq),
    )
    if (found) return found
  }
  return undefined
}

/**
 * Returns the member's outage as a cause, if it still lasts or it explains the accusation. An outage that began after
 * the accusation is ignored.
 */
function stopOf({ run, member }: Source, causes: readonly Cause[], isAccusing: boolean): Cause | undefined {
  const { trace, frame } = run
  const [first, last] = [causes[0], causes.at(-1)]
  if (first?.kind === 'said-goodbye') return undefined
  const outages = outagesAt(trace, frame.tick).filter(({ node }) => node === member)
  const outage = outages.findLast(({ tick }) => !isAccusing || tick <= (last?.tick ?? 0))
  if (!outage) return undefined
  const explainsAccusation = isAccusing && (outage.endTick ?? 0) > (first?.tick ?? 0)
  if (outage.endTick !== null && !explainsAccusation) return undefined
  const next = outage.kind === 'pause' ? outages.find(({ tick }) => tick === outage.endTick) : undefined
  return { kind: 'stopped', tick: outage.tick, node: member, outage, next, hops: [] }
}

/**
 * Whether a node reached its verdict by counting failure reports, as in Redis Cluster. The message that completed the
 * count is then not the verdict's source, because its sender may only have suspected the member.
 */
export function isOwnCount(run: Run, change: EntryChange): boolean {
  const becameFailed = change.previous?.belief === SUSPECT && isFailed(change.belief)
  if (!presenterFor(run.protocol).countsReports || !becameFailed) return false
  const kind = happeningOf(run, change)?.flight?.kind
  return run.protocol.messageKinds[kind ?? -1]?.name !== 'fail'
}
