/**
 * Decides which happenings are steps, and which of them are shown together. Steps follow the topic: a member that is
 * in trouble, a fault of the network, or a probe that the user chose. Without any of these, everything is a step.
 */
import { isSuspectedOrFailed, LIVE, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { believedSidesOf, NO_SIDE } from '../../sim/trace/queries/sides.ts'
import { originalSeq } from '../../sim/trace/reader.ts'
import type { Topic } from '../topic/topic.ts'
import {
  type Happening,
  isMessage,
  probeOf,
  type RoundHappenings,
  revives,
  type StepSource,
} from './happenings.ts'
import { faultEffectOn, networkFaultsAt } from './network-faults.ts'
import type { Probe } from './probes.ts'

/** Returns a function that must be given each of a round's happenings in order. It returns null for one that is no step. */
export function createFilter(
  source: StepSource,
  topic: Topic | null,
  start: Frame,
  { happenings, probes }: RoundHappenings,
): (happening: Happening) => Grouping | null {
  if (topic === null) return groupingOfAll
  const watch = watchMember(start, topic.member)
  const contacts = firstContacts(start, topic.member, happenings)
  const beliefs = start.beliefs.slice()
  return (happening) => {
    for (const { member, to } of happening.changes) beliefs[happening.node * start.nodes + member] = to
    const wasInTrouble = watch.isInTrouble()
    watch.apply(happening)
    const probe = probeOf(happening)
    if (probe && topic.kind !== 'update' && isChosen(source, probe))
      return groupingInProbe(happening, probe, happening.part?.role === 'ping')
    const subject = subjectOf(
      source,
      topic,
      happening.tick,
      wasInTrouble || watch.isInTrouble(),
      watch.isRunning(),
    )
    if (subject === 'network') return groupingUnderFault(source, happening, beliefs)
    if (subject === null || contacts.has(happening)) return groupingOfAll(happening)
    return groupingAbout(watch, happening, probes, source.trace.ticksPerRound)
  }
}

type Subject = 'member' | 'network' | null

/** What the steps from a frame onwards keep to. */
export function subjectAt(source: StepSource, topic: Topic, frame: Frame): Subject {
  return subjectOf(
    source,
    topic,
    frame.tick,
    isInTrouble(frame, topic.member),
    isRunning(frame, topic.member),
  )
}

/** A member in trouble comes before the network if it is the topic, or has stopped. */
function subjectOf(
  { schedule, protocol }: StepSource,
  { kind }: Topic,
  tick: number,
  isTroubled: boolean,
  runs: boolean,
): Subject {
  const hasFault = networkFaultsAt(schedule, tick, kind).length > 0
  if (isTroubled && detectsFailures(protocol) && (kind === 'member' || !runs || !hasFault)) return 'member'
  return hasFault ? 'network' : null
}

function isChosen({ schedule }: StepSource, { prober, target, startTick }: Probe): boolean {
  return schedule.calls.some(
    ({ node, to, from, until }) => node === prober && to === target && from <= startTick && startTick < until,
  )
}

/** Whether a running member is suspected or given up, or one that is not running is still listed. Stepping then follows it. */
export function isInTrouble(frame: Frame, member: number): boolean {
  return watchMember(frame, member).isInTrouble()
}

/** Tracks who is running and what each believes about a member, from a frame onwards. */
function watchMember(frame: Frame, member: number) {
  const running = Array.from(frame.up, (_, node) => isRunning(frame, node))
  const beliefs = running.map((_, node) => frame.beliefs[node * frame.nodes + member] as number)
  const isListed = (belief: number): boolean => belief === LIVE || belief === SUSPECT || belief === STALE
  const check = (): boolean => {
    const counts = running[member] ? isSuspectedOrFailed : isListed
    return beliefs.some((belief, node) => node !== member && running[node] && counts(belief))
  }
  let isInTrouble = check()
  return {
    member,
    isInTrouble: (): boolean => isInTrouble,
    isRunning: (): boolean => running[member] === true,
    /** Whether the member is running and the node believes so. More proof of that is no news. */
    isTrustedBy: (node: number): boolean => running[member] === true && beliefs[node] === LIVE,
    apply({ kind, node, changes }: Happening): void {
      const wasRunning = running[node]
      const change = changes.find((each) => each.member === member)
      if (kind === 'up' || kind === 'resume') running[node] = true
      if (kind === 'down' || kind === 'freeze') running[node] = false
      if (kind === 'down') beliefs[node] = UNKNOWN
      if (change) beliefs[node] = change.to
      if (change || running[node] !== wasRunning) isInTrouble = check()
    },
  }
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

/** Returns null if the happening does not concern the member. */
function groupingAbout(
  { member, isTrustedBy }: ReturnType<typeof watchMember>,
  happening: Happening,
  probes: readonly Probe[],
  ticksPerRound: number,
): Grouping | null {
  const { kind, node, from, changes, learned, retries, part, flight, after } = happening
  // Several nodes may probe the member in one round. One such story is enough.
  const isShown = (probe: Probe): boolean => {
    if (isTrustedBy(probe.prober) && Number.isFinite(probe.ackedAt)) return false
    const roundOf = ({ startTick }: Probe): number => Math.floor(startTick / ticksPerRound)
    const isStillWaiting = (other: Probe): boolean =>
      other.target === member && roundOf(other) === roundOf(probe) && other.ackedAt > after
    return probe.target === member && !probes.slice(0, probes.indexOf(probe)).some(isStillWaiting)
  }
  if (changes.some((change) => change.member === member))
    return isMessage(happening) && !part ? withSameChanges(happening) : groupingOfAll(happening)
  if (!isMessage(happening)) {
    // A nack's own step says why it was sent.
    const concerns = retries.some((retry) =>
      retry.part ? retry.kind !== 'nack' && isShown(retry.part.probe) : retry.flight.to === member,
    )
    return concerns ? ALONE : null
  }
  // The member raises its own stamp on a message only to refute it.
  if (learned.includes(member) && node === member) return ALONE
  if (part?.probe.target === member) {
    const { probe, role } = part
    // A message that waits at a paused node and is read later is two steps.
    return isShown(probe) ? together('probe', probes.indexOf(probe), role, kind === 'wait') : null
  }
  if (learned.includes(member)) return isTrustedBy(node) ? null : together('newer stamp')
  const isUnread = kind !== 'deliver' && (node === member || from === member)
  return isUnread ? together(kind, node === member, flight?.kind, part?.role) : null
}

/** Returns null unless a fault affects the message, or the happening is a change of belief or follows in its probe. */
function groupingUnderFault(
  source: StepSource,
  happening: Happening,
  beliefs: Frame['beliefs'],
): Grouping | null {
  const { flight, changes, tick, after } = happening
  const probe = probeOf(happening)
  const first = probe?.flights.find((each) => faultEffectOn(source, each) !== null)
  if (probe && first && (flight ? flight.sentTick >= first.sentTick : tick > first.sentTick)) {
    // The timeout may come before a late message does.
    const isFirstSign = flight ? flight === first : first.loss === null
    // A probe of a member that is already suspected decides nothing.
    const isUndecided =
      after <= probe.ackedAt && beliefs[probe.prober * source.trace.nodes + probe.target] === LIVE
    return groupingInProbe(happening, probe, isFirstSign && isUndecided)
  }
  // Learning of a member is no consequence of a fault.
  if (changes.some(({ from }) => from !== UNKNOWN)) return probe ? ALONE : withSameChanges(happening)
  const effect = flight && faultEffectOn(source, flight)
  if (!effect) return null
  return effect === 'lost' && !probe ? together(effect, flight.kind) : ALONE
}

/** The messages of a probe that have the same role are one step. */
function groupingInProbe(happening: Happening, probe: Probe, isOpening: boolean): Grouping | null {
  const { kind, node, part, changes, learned, retries, seq } = happening
  const changesBelief = changes.length > 0
  // A nack's own step says why it was sent.
  if (!part && !changesBelief && retries.every((retry) => retry.kind === 'nack')) return null
  const isDirectAck = part?.role === 'ack' && node === probe.prober
  const isAlone = !part || isDirectAck || changesBelief || learned.length > 0 || seq !== originalSeq(seq)
  const grouping = isAlone ? ALONE : together(probe.prober, probe.startTick, part.role, kind === 'wait')
  return { ...grouping, probe, isSequel: !isOpening && !changesBelief }
}
