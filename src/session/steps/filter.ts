/**
 * Decides which happenings are steps, and which of them are shown together. Steps follow the topic: a member that is
 * in trouble along with the other victims of faults, a fault of the network, a probe that the user chose or broke, or
 * what is new among relayed lists. Without any of these, everything is a step.
 */
import { isFailed, LIVE, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { believedSidesOf, NO_SIDE } from '../../sim/trace/queries/sides.ts'
import { originalSeq } from '../../sim/trace/reader.ts'
import type { Topic } from '../topic/topic.ts'
import { isChosenLoss } from './chosen-losses.ts'
import {
  callsUnderWay,
  type Happening,
  isMessage,
  probeOf,
  type RoundHappenings,
  revives,
  type StepSource,
} from './happenings.ts'
import { faultEffectOn, networkFaultsAt } from './network-faults.ts'
import type { Probe, ProbePart } from './probes.ts'
import { type ClusterWatch, watchCluster } from './victims.ts'

/** Returns a function that must be given each of a round's happenings in order. It returns null for one that is no step. */
export function createFilter(
  source: StepSource,
  topic: Topic | null,
  start: Frame,
  { happenings, probes }: RoundHappenings,
): (happening: Happening) => Grouping | null {
  if (topic === null) return groupingOfAll
  if (topic.kind === 'observer') return (happening) => (isKnownTo(topic.member, happening) ? ALONE : null)
  const watch = watchCluster(source.schedule, start)
  const contacts = firstContacts(start, topic.member, happenings)
  const groupingInTopic = (happening: Happening): Grouping | null => {
    const wasInTrouble = hasTrouble(watch, topic.member)
    const earlierVictims = watch.victims()
    watch.apply(happening)
    const chosenProbe = topic.kind === 'update' ? undefined : chosenProbeOf(source, happening)
    if (chosenProbe) return groupingInProbe(happening, chosenProbe, happening.part?.role === 'ping')
    const isTroubled = wasInTrouble || hasTrouble(watch, topic.member)
    const subject = subjectOf(source, topic, happening.tick, isTroubled, watch.isRunning(topic.member))
    if (subject === 'network') return groupingUnderFault(source, happening, watch)
    if (subject === 'relay' && isMessage(happening) && happening.learned.length === 0) return null
    if (subject !== 'member') return groupingAfterLoss(happening, topic)
    if (contacts.has(happening)) return groupingOfAll(happening)
    const trouble = { watch, member: topic.member, probes, ticksPerRound: source.trace.ticksPerRound }
    // A happening may begin a victim's trouble, or end it.
    const victims = watch.victims()
    const others = victims === earlierVictims ? victims : [...earlierVictims, ...victims]
    return groupingAmong(trouble, others, happening)
  }
  return (happening) => {
    const grouping = groupingInTopic(happening)
    const isLoss = happening.kind === 'drop' && isChosenLoss(happening.flight)
    // A loss that the user chose is always shown, and stays in its step if that has other messages of a probe.
    return isLoss && !(grouping && happening.part) ? ALONE : grouping
  }
}

/** Whether the member is in trouble or, once it has stopped, another victim still is. */
function hasTrouble(watch: ClusterWatch, member: number): boolean {
  return watch.isInTrouble(member) || (!watch.isRunning(member) && watch.victims().length > 0)
}

/** Whether a node reads a message, changes a belief or sends. It never learns of a message that is lost or waiting. */
function isKnownTo(observer: number, { node, kind, changes, sends }: Happening): boolean {
  if (node !== observer || kind === 'drop' || kind === 'wait') return false
  return kind === 'deliver' || changes.length > 0 || sends.length > 0
}

type Subject = 'member' | 'network' | 'relay' | null

/** What the steps from a frame onwards keep to. */
export function subjectAt(source: StepSource, topic: Topic, frame: Frame): Subject {
  const watch = watchCluster(source.schedule, frame)
  return subjectOf(source, topic, frame.tick, hasTrouble(watch, topic.member), watch.isRunning(topic.member))
}

/** A member in trouble comes before the network if it is the topic, or has stopped. */
function subjectOf(
  source: StepSource,
  { kind }: Topic,
  tick: number,
  isTroubled: boolean,
  runs: boolean,
): Subject {
  const { schedule, protocol } = source
  const { params, code } = schedule.scenario
  const hasFault = networkFaultsAt(schedule, tick, kind).length > 0
  const comesFirst = !hasFault || kind === 'member' || !runs
  if (isTroubled && detectsFailures(protocol) && comesFirst) return 'member'
  if (hasFault) return 'network'
  // Most relayed lists repeat what their receiver has heard, and would bury a round's gossip. A chosen call is
  // shown even if it brings nothing.
  return params.spread === 'relay' && !code && callsUnderWay(source, tick).length === 0 ? 'relay' : null
}

/** Returns the happening's probe, if the user chose its target. */
function chosenProbeOf(source: StepSource, happening: Happening): Probe | undefined {
  const probe = probeOf(happening)
  return probe && isChosen(source, probe) ? probe : undefined
}

function isChosen({ schedule }: StepSource, { prober, target, startTick }: Probe): boolean {
  return schedule.calls.some(
    ({ node, to, from, until }) => node === prober && to === target && from <= startTick && startTick < until,
  )
}

/** Everything is a step, but from a loss that the user chose, Next step follows its probe. */
function groupingAfterLoss(happening: Happening, { kind }: Topic): Grouping | null {
  const probe = probeOf(happening)
  const lost = kind === 'update' ? undefined : probe?.flights.find(isChosenLoss)
  return probe && lost && isAtOrAfter(happening, lost)
    ? groupingInProbe(happening, probe, happening.flight?.sentTick === lost.sentTick)
    : groupingOfAll(happening)
}

/**
 * Returns the round's messages between the member's side and another, until they have reunited. Sides that have
 * given each other up can meet through any two nodes, so these concern the member although they may not name it.
 */
function firstContacts(start: Frame, member: number, happenings: readonly Happening[]): Set<Happening> {
  const sides = believedSidesOf(start)
  const contacts = new Set<Happening>()
  for (const happening of happenings) {
    const [from, to] = [sides[happening.from], sides[happening.node]]
    if (happening.kind !== 'deliver' || from === to || from === NO_SIDE || to === NO_SIDE) continue
    if (from !== sides[member] && to !== sides[member]) continue
    contacts.add(happening)
    if (revives(happening)) break
  }
  return contacts
}

/**
 * Happenings with the same key are one step. If they change beliefs, they must also be `adjacent`, or a step between
 * them would show a change that has had no caption yet.
 */
export interface Grouping {
  /** Null for a step of its own. */
  readonly key: string | null
  readonly adjacent: boolean
  /** The probe that Next step follows to its end from here. */
  readonly probe?: Probe
  /** Whether it makes sense only after an earlier step of that probe. */
  readonly isSequel?: boolean
}

const ALONE: Grouping = { key: null, adjacent: true }

/** If one of these is lost, a later message may bring the stamp instead. That must not repeat the earlier ones. */
const NEWER_STAMP: Grouping = { key: 'newer stamp', adjacent: true }

function together(...key: readonly unknown[]): Grouping {
  return { key: key.join(' '), adjacent: false }
}

/** Happenings of one instant that have the same effect on the same members. */
function withSameChanges({ kind, tick, changes, flight }: Happening): Grouping {
  return { key: JSON.stringify([kind, tick, changes, flight?.from, flight?.kind]), adjacent: true }
}

function groupingOfAll(happening: Happening): Grouping | null {
  const { changes, retries, failedProbe } = happening
  // Each failed probe has its own story.
  if (isMessage(happening) || retries.length > 0 || failedProbe) return ALONE
  return changes.length === 0 ? null : withSameChanges(happening)
}

/** A member in trouble, and the probes of the round. */
interface Trouble {
  readonly watch: ClusterWatch
  readonly member: number
  readonly probes: readonly Probe[]
  readonly ticksPerRound: number
}

/** Whether the member is running and the node believes so. More proof of that is no news. */
function isTrustedBy({ watch, member }: Trouble, node: number): boolean {
  return watch.isRunning(member) && watch.belief(node, member) === LIVE
}

/** Returns null if the happening concerns neither the focus member nor one of the victims. */
function groupingAmong(focus: Trouble, victims: readonly number[], happening: Happening): Grouping | null {
  const { member } = focus
  const { node, from, changes, learned, retries, part } = happening
  if (changes.some((change) => change.member === member || victims.includes(change.member)))
    return groupingOfChange(happening)
  const retried = retries.map((retry) => retry.part?.probe.target ?? retry.flight.to)
  const involved = victims.filter((one) => [node, from, part?.probe.target, ...retried].includes(one))
  for (const each of [member, ...involved]) {
    const grouping = groupingAbout({ ...focus, member: each }, happening)
    if (grouping) return grouping
  }
  // The lists highlight only the focus member's stamp.
  const isNews = isMessage(happening) && learned.includes(member) && part?.probe.target !== member
  return isNews && !isTrustedBy(focus, node) ? NEWER_STAMP : null
}

/** Returns null unless the happening tries to reach the member, or is the member's attempt to be heard. */
function groupingAbout(trouble: Trouble, happening: Happening): Grouping | null {
  const { member, watch } = trouble
  const { kind, node, from, learned, part } = happening
  if (!isMessage(happening)) return retriesMember(trouble, happening) ? ALONE : null
  // The member raises its own stamp on a message only to refute it.
  if (node === member && learned.includes(member)) return ALONE
  if (part?.probe.target === member) return groupingInProbeOfMember(trouble, happening, part)
  const isIgnored =
    kind === 'deliver' && from === member && watch.isRunning(member) && isFailed(watch.belief(node, member))
  return isIgnored ? ALONE : groupingOfUnread(member, happening)
}

/** Copies of one node's gossip that arrive together, and change the same beliefs, are one step. */
function groupingOfChange(happening: Happening): Grouping | null {
  const isGossip = isMessage(happening) && !happening.part
  return isGossip ? withSameChanges(happening) : groupingOfAll(happening)
}

/** Whether a timeout makes a node try the member again. A nack's own step says why it was sent. */
function retriesMember(trouble: Trouble, { retries, after }: Happening): boolean {
  return retries.some(({ kind, part, flight }) =>
    part ? kind !== 'nack' && isShown(trouble, part.probe, after) : flight.to === trouble.member,
  )
}

function groupingInProbeOfMember(
  trouble: Trouble,
  { kind, after }: Happening,
  { probe, role }: ProbePart,
): Grouping | null {
  if (!isShown(trouble, probe, after)) return null
  // A message that waits at a paused node and is read later is two steps.
  return together('probe', trouble.probes.indexOf(probe), role, kind === 'wait')
}

/**
 * Whether a probe of the member has steps at a position. It has none if it only confirms that a trusted member runs.
 * Several nodes may probe the member in one round, but one such story is enough.
 */
function isShown(trouble: Trouble, probe: Probe, position: number): boolean {
  const { member, probes, ticksPerRound } = trouble
  const isRoutine =
    isTrustedBy(trouble, probe.prober) && Number.isFinite(probe.ackedAt) && !probe.flights.some(isChosenLoss)
  if (probe.target !== member || isRoutine) return false
  const roundOf = ({ startTick }: Probe): number => Math.floor(startTick / ticksPerRound)
  const isStillWaiting = (other: Probe): boolean =>
    other.target === member && roundOf(other) === roundOf(probe) && other.ackedAt > position
  const earlier = probes.slice(0, probes.indexOf(probe))
  return !earlier.some(isStillWaiting)
}

/** Messages to or from the member that are lost, or wait, in the same way are one step. */
function groupingOfUnread(member: number, { kind, node, from, flight, part }: Happening): Grouping | null {
  const isUnread = kind !== 'deliver' && (node === member || from === member)
  return isUnread ? together(kind, node === member, flight?.kind, part?.role) : null
}

/** Returns null unless a fault affects the message, or the happening is a change of belief or follows in its probe. */
function groupingUnderFault(source: StepSource, happening: Happening, watch: ClusterWatch): Grouping | null {
  const probe = probeOf(happening)
  const firstAffected = probe?.flights.find((flight) => faultEffectOn(source, flight) !== null)
  // Learning of a member is no consequence of a fault.
  const changesBelief = happening.changes.some(({ from }) => from !== UNKNOWN)

  if (probe && firstAffected && isAtOrAfter(happening, firstAffected)) {
    const belief = watch.belief(probe.prober, probe.target)
    // A probe of a member that is already suspected decides nothing.
    const isUndecided = happening.after <= probe.ackedAt && belief === LIVE
    return groupingInProbe(happening, probe, isUndecided && isFirstSign(happening, firstAffected))
  }
  if (changesBelief) return probe ? ALONE : withSameChanges(happening)
  return groupingOfAffected(source, happening)
}

/** Whether the happening's message was sent no earlier than `sent`, or its timer ran out after that. */
function isAtOrAfter({ flight, tick }: Happening, sent: InFlightMessage): boolean {
  return flight ? flight.sentTick >= sent.sentTick : tick > sent.sentTick
}

/** Whether the happening is the first to show that a message was affected. The timeout may come before a late message does. */
function isFirstSign({ flight }: Happening, affected: InFlightMessage): boolean {
  return flight ? flight === affected : affected.loss === null
}

/** Lost gossip of one kind is one step. Any other message that a fault affects is a step of its own. */
function groupingOfAffected(source: StepSource, happening: Happening): Grouping | null {
  const { flight } = happening
  const effect = flight && faultEffectOn(source, flight)
  if (!effect) return null
  const isLostGossip = effect === 'lost' && !probeOf(happening)
  return isLostGossip ? together(effect, flight.kind) : ALONE
}

/** The messages of a probe that have the same role are one step, unless one has a story of its own. */
function groupingInProbe(happening: Happening, probe: Probe, isOpening: boolean): Grouping | null {
  const { kind, node, part, changes, learned, retries, seq } = happening
  const changesBelief = changes.length > 0
  const inProbe = { probe, isSequel: !isOpening && !changesBelief }
  if (!part) {
    // A nack's own step says why it was sent.
    const sendsOnlyNacks = retries.every((retry) => retry.kind === 'nack')
    return sendsOnlyNacks && !changesBelief ? null : { ...ALONE, ...inProbe }
  }
  const isDirectAck = part.role === 'ack' && node === probe.prober
  const bringsNews = changesBelief || learned.length > 0
  const isDuplicate = seq !== originalSeq(seq)
  if (isDirectAck || bringsNews || isDuplicate) return { ...ALONE, ...inProbe }
  return { ...together(probe.prober, probe.startTick, part.role, kind === 'wait'), ...inProbe }
}
