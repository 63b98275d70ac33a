/**
 * Divides a round into the steps of the Next step button. A step is a message that arrives, or a timer that changes
 * a belief or makes a node send. While a member that is in trouble is followed, only what concerns it is a step,
 * and messages that belong together are one.
 */
import { isSuspectedOrFailed, LIVE, STALE, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { type Act, actsOf } from '../../sim/trace/queries/acts.ts'
import { believedSidesOf, NO_SIDE } from '../../sim/trace/queries/sides.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import { frameAtStart, type Happening, happeningsOf, type StepSource } from './happenings.ts'
import type { Probe } from './probes.ts'

export interface Step {
  /** The position from which the step is shown to start, and the one at which the cursor stops. */
  readonly before: number
  readonly after: number
  /** Either all are messages, or none is. */
  readonly happenings: readonly [Happening, ...Happening[]]
}

export function isMessage({ from }: Happening): boolean {
  return from >= 0
}

/** Whether the node takes back a member that it had suspected or given up. */
export function revives({ changes }: Happening): boolean {
  return changes.some(({ from, to }) => isSuspectedOrFailed(from) && to === LIVE)
}

interface CachedSteps {
  /** A round that is computed again has new words. */
  readonly words: Uint32Array
  readonly member: number | null
  readonly steps: readonly Step[]
}

/** The picture asks for the step at the cursor on every frame. */
const cache = new WeakMap<Trace, readonly CachedSteps[]>()
const MAX_CACHED = 4

/** Returns a round's steps in order. `member` is followed whenever it is in trouble; null lets everything through. */
export function stepsOf(source: StepSource, round: number, member: number | null): readonly Step[] {
  const { trace } = source
  if (!trace.holds(round)) return []
  const words = trace.wordsOf(round)
  const cached = cache.get(trace) ?? []
  const known = cached.find((each) => each.words === words && each.member === member)
  if (known) return known.steps
  const steps = readSteps(source, round, detectsFailures(source.protocol) ? member : null)
  cache.set(trace, [{ words, member, steps }, ...cached].slice(0, MAX_CACHED))
  return steps
}

/** Returns the step that ends at a position. A link, or a change of focus, may lead to one that is not followed. */
export function stepAt(source: StepSource, position: number, member: number | null): Step | null {
  const round = Math.ceil(position / source.trace.ticksPerRound) - 1
  const find = (followed: number | null) =>
    stepsOf(source, round, followed).find(({ after }) => after === position)
  return round < 0 ? null : (find(member) ?? find(null) ?? scriptWakeAt(source, round, position))
}

/** Next step skips a round that changes no belief, but a script's mistake may be just what that round leaves undone. */
function scriptWakeAt(source: StepSource, round: number, position: number): Step | null {
  if (!source.schedule.scenario.code || !source.trace.holds(round)) return null
  const wake = actsOf(source.trace, round).find(({ kind, after }) => kind === 'wake' && after === position)
  return wake ? { before: wake.before, after: wake.after, happenings: [{ ...wake, retries: [] }] } : null
}

/** The tick in which an observer changed its belief about a node. If either is left out, any will do. */
export interface BeliefMoment {
  readonly tick: number
  readonly node?: number
  readonly observer?: number
  /** The new belief, since one can change twice in a tick. */
  readonly to?: number | null
}

/** Returns the last step that makes such a change, while that node is followed. */
export function stepOfChange(source: StepSource, { tick, node, observer, to }: BeliefMoment): Step | null {
  const makesChange = (happening: Happening): boolean =>
    happening.tick === tick &&
    happening.node === (observer ?? happening.node) &&
    happening.changes.some(
      (change) => change.member === (node ?? change.member) && change.to === (to ?? change.to),
    )
  const steps = stepsOf(source, Math.floor(tick / source.trace.ticksPerRound), node ?? null)
  return steps.findLast(({ happenings }) => happenings.some(makesChange)) ?? null
}

/**
 * Returns the position at which an action has taken effect, but none of the steps after it has. That is the end of
 * its tick, unless the tick has steps, as when a resumed node reads the messages that have waited.
 */
export function positionAfterAction(source: StepSource, tick: number, member: number | null): number {
  const round = Math.floor(tick / source.trace.ticksPerRound)
  const acts = actsOf(source.trace, round).filter((act) => act.tick === tick)
  const action = acts.findLast(({ kind }) => PROCESS_ACTS.has(kind))
  const start = action?.after ?? tick
  const next = stepsOf(source, round, member).find(({ after }) => after > start)
  if (!next || next.after > tick + 1) return tick + 1
  // A fault of the network has no act of its own, and is drawn only once its tick has begun.
  return action ? start : (tick + Math.min(next.after, acts[0]?.after ?? next.after)) / 2
}

const PROCESS_ACTS: ReadonlySet<Act['kind']> = new Set(['up', 'down', 'freeze', 'resume'])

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
interface Grouping {
  readonly key: string
  readonly adjacent: boolean
}

type Group = [Happening, ...Happening[]]

function readSteps(source: StepSource, round: number, member: number | null): Step[] {
  const { trace } = source
  const { happenings, probes } = happeningsOf(source, round)
  const start = frameAtStart(trace, round * trace.ticksPerRound)
  const watch = member === null ? null : watchMember(start, member)
  const contacts = member === null ? null : firstContacts(start, member, happenings)
  const groups: Group[] = []
  const byKey = new Map<string, Group>()
  let latest: Group | null = null
  for (const happening of happenings) {
    // Only a failure detector's timers reach verdicts. The other protocols' stories are in their messages.
    if (!isMessage(happening) && !detectsFailures(source.protocol)) continue
    const wasInTrouble = watch?.isInTrouble()
    watch?.apply(happening)
    const isFollowed = watch !== null && (wasInTrouble || watch.isInTrouble()) && !contacts?.has(happening)
    const grouping = isFollowed
      ? groupingAbout(watch, happening, probes, trace.ticksPerRound)
      : groupingOfAll(happening)
    if (grouping === null) continue
    let group = grouping === ALONE ? undefined : byKey.get(grouping.key)
    if (group && (!grouping.adjacent || group === latest)) group.push(happening)
    else {
      group = [happening]
      groups.push(group)
      byKey.set(grouping.key, group)
    }
    latest = group
  }
  const endOf = (group: readonly Happening[]): number => (group.at(-1) as Happening).after
  groups.sort((a, b) => endOf(a) - endOf(b))
  // A step never starts before the previous one ends, or the picture would jump back.
  return groups.map((group, i) => ({
    before: Math.max(group[0].before, i === 0 ? 0 : endOf(groups[i - 1] as Happening[])),
    after: endOf(group),
    happenings: group,
  }))
}

/** A step of its own. */
const ALONE: Grouping = { key: '', adjacent: true }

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
  const together = (...key: readonly unknown[]): Grouping => ({ key: key.join(' '), adjacent: false })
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
