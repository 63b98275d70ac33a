/**
 * Finds in a trace how one node came by its belief about a member: the events that led to it, and the messages that
 * carried it. Where the trace does not show a cause, the events begin later or are left out.
 */
import { range, sort } from 'd3'
import type { Run } from '../../session/session.ts'
import { happeningsOf } from '../../session/steps/happenings.ts'
import { wasPausedDuring } from '../../session/steps/probes.ts'
import { ABSENT, isFailed, isSuspectedOrFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { GONE } from '../../sim/core/records/event.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { EntryChange } from '../../sim/trace/queries/entry-changes.ts'
import { entriesAt, findChange } from '../../sim/trace/queries/entry-history.ts'
import { dueAt, type InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { type Outage, outagesAt } from '../../sim/trace/queries/outages.ts'
import { isFlooded, messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import { originalSeq } from '../../sim/trace/reader.ts'
import type { Hop } from '../cluster.ts'
import { presenterFor } from '../presenters/registry.ts'
import { hasMeaningfulAge } from '../presenters/stamps.ts'
import { mayHaveSaidGoodbye } from '../presenters/summary.ts'

/** What nodes pass on to each other. */
type Update = Exclude<Hop['content'], 'probe' | 'helper' | 'any'>

/** One event on the way to a belief, with the messages that it names. */
export type Cause = { readonly tick: number; readonly node: number; readonly hops: readonly Hop[] } & (
  | { readonly kind: 'wrote' | 'refuted' | 'said-goodbye' | 'resumed' | 'restarted' | 'lost' }
  /** The member stopped. `sinceTick` is when it had written the timestamp on the path. */
  | { readonly kind: 'stopped'; readonly outage: Outage; readonly sinceTick: number | null }
  /** An update arrived. It came `from` its only sender or from the member, and `through` those that passed it on. */
  | {
      readonly kind: 'reached'
      readonly content: Update
      readonly from: number | null
      readonly through: readonly number[]
    }
  | { readonly kind: 'pinged'; readonly lost: 'ping' | 'ack' | null }
  | {
      readonly kind: 'probe-failed'
      readonly belief: number
      readonly helpers: number
      readonly wasPaused: boolean
    }
  /** The node changed its belief by itself. */
  | { readonly kind: 'unrefuted' | 'counted' | 'ran-script'; readonly belief: number }
  | {
      readonly kind: 'timed-out'
      readonly belief: number
      readonly wasPaused: boolean
      /** Whether the wait began with a stamp, and not with the node's start or its turn to watch the member. */
      readonly isSinceStamp: boolean
    }
)

interface Source {
  readonly run: Run
  readonly member: number
  /** Each node's entry for the member, with its earlier values. */
  readonly entries: readonly EntryChange[]
}

/** The rounds to search for a message. One that was longer on its way is still drawn, but not followed further. */
const MAX_ROUNDS_BACK = 12
const MAX_CAUSES = 5

/** Returns the causes of an observer's belief at the drawn position, in order of time. */
export function causesOf(run: Run, observer: number, member: number): Cause[] {
  const source = { run, member, entries: entriesAt(run.trace, member, run.frame.tick) }
  const entry = source.entries[observer]
  if (!entry) return []
  const isAccusing = isSuspectedOrFailed(entry.belief)
  const own = isAccusing ? causesOfAccusation(source, entry) : causesOfTrust(source, entry)
  if (isAccusing && own.length === 0) return []
  const stop = stopOf(source, own, isAccusing)
  const all = sort([...(stop ? [stop] : []), ...own], ({ tick }) => tick)
  // A belief that is no verdict has one more sentence, about what is still open.
  const room = isFailed(entry.belief) ? MAX_CAUSES : MAX_CAUSES - 1
  return all.length > room ? all.filter(({ kind }) => kind !== 'lost') : all
}

/** Whether a node times a member out by itself, as opposed to probing it or waiting to be told. */
export function watches(run: Run, observer: number, member: number): boolean {
  const { protocol, frame } = run
  return presenterFor(protocol).watches?.({ run, frame }, observer, member) ?? hasMeaningfulAge(protocol)
}

function causesOfTrust(source: Source, entry: EntryChange): Cause[] {
  const { run, member } = source
  if (entry.belief !== LIVE) return []
  if (watches(run, entry.node, member))
    return isFromBeforeWatching(run, entry, run.frame.tick) ? [] : causesOfStamp(source, entry)
  // A refutation does not explain why a member that has stopped since is still listed.
  const revival = findChange(entry, (_, previous) => previous.belief !== LIVE)
  const isRevival = revival?.message && isSuspectedOrFailed(revival.previous?.belief ?? LIVE)
  if (!revival || !isRevival || !isRunning(run.frame, member) || run.schedule.scenario.code) return []
  const { hops, origin } = followBack(source, revival, 'alive', ({ belief, stamp }) => {
    return belief === LIVE && stamp === revival.stamp
  })
  const hasRefuted =
    origin?.node === member && origin.cause === 'deliver' && presenterFor(run.protocol).suspicionOf
  return hasRefuted
    ? [
        { kind: 'refuted', tick: origin.tick, node: member, hops: hops.slice(0, 1) },
        arrival(source, revival, hops, 1),
      ]
    : [arrival(source, revival, hops, 0)]
}

/** Follows the timestamp or heartbeat of an entry back to the member that wrote it. */
function causesOfStamp(source: Source, entry: EntryChange): Cause[] {
  const { stamp } = entry
  const taken = findChange(entry, (_, previous) => previous.stamp !== stamp)
  if (!taken?.message || stamp === ABSENT) return []
  const { hops, origin } = followBack(source, taken, 'stamp', (change) => change.stamp === stamp)
  if (origin?.node !== source.member) return [arrival(source, taken, hops, 0)]
  return [
    { kind: 'wrote', tick: origin.tick, node: origin.node, hops: hops.slice(0, 1) },
    arrival(source, taken, hops, 1),
  ]
}

function causesOfAccusation(source: Source, entry: EntryChange): Cause[] {
  const { run, member } = source
  // A suspicion of a later incarnation replaces the first.
  const isSame = ({ belief, stamp }: EntryChange): boolean =>
    entry.belief === SUSPECT ? belief === SUSPECT && stamp === entry.stamp : isFailed(belief)
  const onset = findChange(entry, (_, previous) => !isSame(previous))
  if (!onset) return []
  const { tick, node, belief } = onset
  if (run.schedule.scenario.code) {
    const held = watches(run, node, member) && onset.previous ? causesOfStamp(source, onset.previous) : []
    return [...held, { kind: 'ran-script', tick, node, belief, hops: [] }]
  }
  if (!onset.message || isOwnCount(run, onset)) return causesOfDecision(source, onset, true)

  const hasLeft = isFailed(belief) && mayHaveSaidGoodbye({ run, frame: run.frame }, member)
  const verdict = hasLeft ? 'gone' : 'failed'
  const content = belief === SUSPECT ? 'suspect' : verdict
  const { hops, origin } = followBack(source, onset, content, isSame)
  if (hasLeft && hops[0]?.from === member) {
    const leave = outagesAt(run.trace, run.frame.tick).findLast((outage) => outage.node === member)
    if (leave && leave.tick <= tick)
      return [
        { kind: 'said-goodbye', tick: leave.tick, node: member, hops: hops.slice(0, 1) },
        arrival(source, onset, hops, 1),
      ]
  }
  const decision = origin ? causesOfDecision(source, origin, false) : []
  const told = arrival(source, onset, hops, 0)
  // The node that decided is no relay.
  return [...decision, decision.length > 0 ? { ...told, through: told.through.slice(1) } : told]
}

/**
 * Explains a belief that a node reached by itself. Only the observer's own is followed further back, so that the rest of
 * a path carries a single update.
 */
function causesOfDecision(source: Source, change: EntryChange, isObserver: boolean): Cause[] {
  const { run, member } = source
  const { tick, node, belief, previous } = change
  const decision = { tick, node, belief, hops: [] }
  if (change.message) return isOwnCount(run, change) ? [{ ...decision, kind: 'counted' }] : []
  if (change.cause !== 'wake' || !previous) return []
  if (presenterFor(run.protocol).suspicionOf) {
    if (previous.belief === SUSPECT && isFailed(belief))
      return [...(isObserver ? causesOfAccusation(source, previous) : []), { ...decision, kind: 'unrefuted' }]
    return causesOfProbe(run, member, change)
  }
  const hindrance = pauseBefore(run, change) ?? restartBefore(run, change) ?? lossBefore(source, change)
  const wasPaused = hindrance?.kind === 'resumed'
  const hasStamp = previous.stamp !== ABSENT && hindrance?.kind !== 'restarted'
  const isSinceStamp = hasStamp && (wasPaused || !isFromBeforeWatching(run, previous, tick))
  const showsStamp = isObserver && isSinceStamp && run.protocol.stamp !== 'incarnation'
  return [
    ...(showsStamp ? causesOfStamp(source, previous) : []),
    ...(hindrance ? [hindrance] : []),
    { ...decision, kind: 'timed-out', wasPaused, isSinceStamp },
  ]
}

/** In a ring, a node that takes over watching a member starts a new timer, so an older heartbeat explains nothing. */
function isFromBeforeWatching({ protocol, schedule }: Run, entry: EntryChange, tick: number): boolean {
  const { tFailMs, roundMs } = schedule.scenario.params
  const clock = schedule.monotonicOf(entry.node)
  const ageMs = clock.at(Math.floor(tick)) - clock.at(entry.heardTick)
  return protocol.monitorsSubset === true && ageMs > Number(tFailMs) + roundMs
}

/**
 * Follows an update from the change that it caused, sender by sender. `origin` is the change in which a node came by
 * the update without being told; it is missing if the trace does not lead that far.
 */
function followBack(
  { run, member, entries }: Source,
  last: EntryChange,
  content: Update,
  holdsUpdate: (change: EntryChange) => boolean,
): { readonly hops: readonly Hop[]; readonly origin: EntryChange | undefined } {
  const hops: Hop[] = []
  let change: EntryChange | undefined = last
  while (change?.message && change.node !== member && (change === last || !isOwnCount(run, change))) {
    const { from, seq }: Pick<Hop, 'from' | 'seq'> = change.message
    const flight = flightOf(run, change)
    hops.unshift({ from, to: change.node, seq, kind: flight?.kind, content, isLost: false })
    change = flight || from === member ? takenBySender(entries[from], change, flight, holdsUpdate) : undefined
  }
  return { hops, origin: change }
}

/** Returns the change with which a message's sender had come by the update; undefined if it did not hold that. */
function takenBySender(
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

/** The arrival of an update. It names the hops from `first` on, because the cause before it may have named one. */
function arrival(
  { member }: Source,
  { tick, node }: EntryChange,
  hops: readonly Hop[],
  first: 0 | 1,
): Cause & { kind: 'reached' } {
  const content = hops[0]?.content as Update
  const senders = hops.slice(first).map(({ from }) => from)
  const namesSource = first === 0 && (hops.length === 1 || senders[0] === member)
  const from = namesSource ? (senders[0] as number) : null
  const through = namesSource ? senders.slice(1) : senders
  return { kind: 'reached', tick, node, content, from, through, hops: hops.slice(first) }
}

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

/** Returns the ping and the failure of the probe that caused a change, if one did. */
export function causesOfProbe(run: Run, member: number, change: EntryChange): Cause[] {
  const { tick, node, belief, cause } = change
  const { ack, nack, request } = run.protocol.probeKinds ?? {}
  const probe = cause === 'wake' && request !== undefined ? happeningOf(run, change)?.failedProbe : undefined
  if (probe?.target !== member) return []
  const isLost = ({ loss }: InFlightMessage): boolean => loss !== null && loss.reason !== GONE
  // Of the replies, only a lost one is part of the failure.
  const shown = probe.flights.filter((flight) => {
    const endTick = flight.loss?.tick ?? dueAt(flight, tick)
    return endTick <= tick && flight.kind !== nack && (flight.kind !== ack || isLost(flight))
  })
  const hopsWith = (content: Hop['content'], isPart: (flight: InFlightMessage) => boolean): Hop[] =>
    shown.filter(isPart).map((flight) => ({ ...messageOf(flight), content, isLost: isLost(flight) }))

  // memberlist pings again over a stream, which would lie on the first ping.
  const ping = probe.flights[0] as InFlightMessage
  const direct = hopsWith('probe', (flight) => {
    const isDirectAck =
      flight.from === probe.target && flight.to === node && flight.isStream === ping.isStream
    return flight === ping || isDirectAck
  })
  const lostKind = direct.find((hop) => hop.isLost)?.kind
  const lost = lostKind === ack ? 'ack' : 'ping'
  const helpers = probe.flights.filter((flight) => flight.kind === request && flight.sentTick < tick)
  const helper = (helpers.find((flight) => !flight.loss) ?? helpers[0])?.to
  const indirect = hopsWith('helper', ({ from, to }) => from === helper || to === helper)
  const wasPaused = wasPausedDuring(run.frame, probe) && (run.frame.frozenTick[node] as number) <= tick
  return [
    { kind: 'pinged', tick: probe.startTick, node, lost: lostKind === undefined ? null : lost, hops: direct },
    { kind: 'probe-failed', tick, node, belief, helpers: helpers.length, wasPaused, hops: indirect },
  ]
}

function messageOf({ from, to, seq, kind }: InFlightMessage) {
  return { from, to, seq, kind }
}

/** A node that resumes runs its timers before it reads the messages that have waited. */
function pauseBefore({ trace, frame }: Run, { node, tick }: EntryChange): Cause | undefined {
  const isEnding = (outage: Outage): boolean =>
    outage.node === node && outage.kind === 'pause' && outage.endTick === tick
  return outagesAt(trace, frame.tick).some(isEnding) ? { kind: 'resumed', tick, node, hops: [] } : undefined
}

/** Returns a node's restart, if it has taken no stamp between that and a timeout. */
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
  const wasNewer = ({ from, sentTick }: InFlightMessage): boolean => {
    let sent = entries[from]
    // The member writes its own stamp in the tick in which it sends it.
    while (sent?.previous && sent.tick >= sentTick + Number(from === member)) sent = sent.previous
    return sent?.belief === LIVE && sent.stamp > held
  }
  const flight = messagesSentBetween(trace, rounds[0] ?? last, last).findLast((one) => {
    const isLostInTime = one.loss !== null && one.loss.reason !== GONE && one.dueTick < timeout.tick
    return one.to === timeout.node && isLostInTime && carriesStamp(one) && wasNewer(one)
  })
  if (!flight) return undefined
  const hop: Hop = { ...messageOf(flight), content: 'stamp', isLost: true }
  return { kind: 'lost', tick: flight.sentTick, node: flight.from, hops: [hop] }
}

/** Returns the member's outage if it still lasts, or else if it is behind an accusation. None begins after a verdict. */
function stopOf({ run, member }: Source, causes: readonly Cause[], isAccusing: boolean): Cause | undefined {
  const { trace, frame, protocol } = run
  const [first, last] = [causes[0], causes.at(-1)]
  if (first?.kind === 'said-goodbye') return undefined
  const outage = outagesAt(trace, frame.tick).findLast(
    ({ node, kind, tick }) =>
      node === member && kind !== 'absence' && (!isAccusing || tick <= (last?.tick ?? 0)),
  )
  if (!outage) return undefined
  const isBehindIt = isAccusing && (outage.endTick ?? 0) > (first?.tick ?? 0)
  if (outage.endTick !== null && !isBehindIt) return undefined
  const isWrittenBefore =
    protocol.stamp === 'timestamp' && first?.kind === 'wrote' && first.tick < outage.tick
  const sinceTick = isWrittenBefore ? first.tick : null
  return { kind: 'stopped', tick: outage.tick, node: member, outage, sinceTick, hops: [] }
}

/** Whether a node reached its verdict by counting reports. The last report's sender may only have had a suspicion. */
export function isOwnCount(run: Run, change: EntryChange): boolean {
  const hasConvicted = change.previous?.belief === SUSPECT && isFailed(change.belief)
  if (!presenterFor(run.protocol).countsReports || !hasConvicted) return false
  const kind = happeningOf(run, change)?.flight?.kind
  return run.protocol.messageKinds[kind ?? -1]?.name !== 'fail'
}

function happeningOf(run: Run, { tick, position }: EntryChange) {
  const { happenings } = happeningsOf(run, Math.floor(tick / run.trace.ticksPerRound))
  return happenings.find(({ after }) => after === position)
}
