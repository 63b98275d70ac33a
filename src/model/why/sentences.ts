/** Turns the causes of one node's belief into numbered sentences, and gives their messages the same numbers. */
import type { Stop } from '../../locales/en/why.ts'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, isFailed, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { Outage } from '../../sim/trace/queries/outages.ts'
import type { Hop, NumberedHop } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { presenterFor } from '../presenters/registry.ts'
import { isTimestamp, stampName } from '../presenters/stamps.ts'
import { skewMsAt, skewMsOfStamp } from '../simulated/clock-skew.ts'
import type { Cause, Question } from './cause.ts'
import { describeSkewedAge, driftOf } from './clocks.ts'
import { causesOf, watches } from './path.ts'
import { isStranded } from './stranded.ts'
import { describeTimeout } from './timeout.ts'

export interface Sentence {
  readonly text: string
  /** When the cause happened; null for a closing sentence about the present. */
  readonly time: string | null
  /** The last of the messages that are labelled with this sentence's number; null if the sentence mentions none. */
  readonly hop: NumberedHop | null
}

export interface Why {
  /** Names the observer, the member and the belief. */
  readonly heading: string
  /** In order of time. The last one gives the deciding cause, or says what the observer is waiting for. */
  readonly sentences: readonly Sentence[]
}

/** Returns each cause's hops. The causes that have hops are numbered from 1, and each hop has its cause's number. */
export function numberedHops(causes: readonly Cause[]): NumberedHop[][] {
  let count = 0
  return causes.map(({ hops }) => {
    if (hops.length > 0) count++
    return hops.map((hop) => ({ ...hop, number: count }))
  })
}

/** Returns the explanation of an observer's belief about a member at the drawn position. */
export function readWhy(run: Run, lists: MemberLists, observer: number, member: number, t: Messages): Why {
  const belief = lists.belief(observer, member)
  const causes = causesOf(run, observer, member)
  const [written = null] = causes.flatMap((cause) =>
    cause.kind === 'wrote' && isTimestamp(run.protocol)
      ? { member, stamp: cause.stamp, writtenTick: cause.tick }
      : [],
  )
  const source = { run, t, observer, member, written }
  const hops = numberedHops(causes)
  const sentences: Sentence[] = causes.map((cause, index) => ({
    text: describeCause(source, cause, isFailed(belief) && index === causes.length - 1),
    time: t.format.seconds(clockAt(cause.tick, run.schedule.timeBase)),
    hop: hops[index]?.at(-1) ?? null,
  }))
  const present =
    describeStranding(source, belief) ??
    (isFailed(belief) && causes.length > 0 ? null : describePresent(source, lists))
  if (present !== null) sentences.push({ text: present, time: null, hop: null })
  return { heading: headingOf(source, lists, causes.at(-1)), sentences }
}

function headingOf({ run, t, observer, member }: Question, lists: MemberLists, last?: Cause): string {
  const { headings } = t.why
  const belief = lists.belief(observer, member)
  if (belief === LIVE) return headings[run.frame.up[member] === 1 ? 'alive' : 'stillAlive'](observer, member)
  if (belief === SUSPECT) return headings.suspects(observer, member)
  if (!isFailed(belief)) return headings.unknown(observer, member)
  if (lists.checkVerdict(observer, member, belief)) return headings.wronglyDead(observer, member)
  const isGoodbye = last?.kind === 'reached' && last.content === 'gone'
  return headings[isGoodbye ? 'gone' : 'dead'](observer, member)
}

function describeCause(source: Question, cause: Cause, isDecisive: boolean): string {
  const { run, t, member } = source
  const { why, format } = t
  const { protocol, schedule } = run
  const { node, hops } = cause
  const receiver = (): number => (hops[0] as Hop).to
  const stamp = stampName(protocol, t)
  const msAt = (tick: number): number => clockAt(tick, schedule.timeBase)
  const sendingAt = (sentTick: number | null): string => {
    if (sentTick === null) return why.sending.afterwards
    return sentTick === cause.tick ? '' : why.sending.at(format.seconds(msAt(sentTick)))
  }
  switch (cause.kind) {
    case 'wrote':
      return why.wrote(member, stamp, receiver(), sendingAt(cause.sentTick), cause.isAtStart)
    case 'refuted':
      return why.refuted(member, receiver(), sendingAt(cause.sentTick))
    case 'said-goodbye':
      return why.saidGoodbye(member, receiver(), sendingAt(cause.sentTick))
    case 'suspected':
      return why.suspected(node, member, cause.informant)
    case 'resumed':
    case 'restarted':
      return why[cause.kind](node)
    case 'removed':
      return why.removed(node, member)
    case 'remembered':
      return why.remembered(node, cause.belief === SUSPECT)
    case 'lost':
      return why.lost(node, receiver(), stamp)
    case 'stopped':
      return describeStop(source, cause)
    case 'reached': {
      const update =
        cause.content === 'stamp' ? why.stampOf(member, stamp) : why.updates[cause.content](member)
      const clause = cause.hasReturned
        ? why.returned(update, node, cause.through)
        : why.reached(update, node, cause.through, cause.from)
      if (!isDecisive) return why.end(clause)
      return cause.content === 'gone' ? why.soGone(clause, node, member) : why.so(clause, node, member, false)
    }
    case 'pinged':
      return why.pinged[cause.lost ?? 'unanswered'](node, member)
    case 'probe-failed': {
      const helper = hops[0]?.to
      const { paused, helped, unanswered } = why.probeFailed
      const unpaused = helper === undefined ? unanswered : helped(helper, cause.helpers - 1)
      return why.so(cause.wasPaused ? paused(node) : unpaused, node, member, cause.belief === SUSPECT)
    }
    case 'timed-out':
      return why.so(describeTimeout(source, cause), node, member, cause.belief === SUSPECT)
    case 'unrefuted':
      return why.so(why.reasons.unrefuted(member), node, member, false)
    case 'counted':
      return why.so(why.reasons.counted, node, member, false)
    case 'ran-script':
      return why.ranScript(node, member, cause.belief === SUSPECT)
  }
}

function describeStop(
  { run, t, observer, member, written }: Question,
  { outage, next }: Cause & { kind: 'stopped' },
): string {
  const { why, format } = t
  const { scenario, timeBase } = run.schedule
  const howOf = ({ kind, tick }: Outage): Stop => {
    if (kind === 'pause' || kind === 'leave') return kind
    const isKill = scenario.actions.some(
      (one) => one.kind === 'kill' && one.node === member && one.at === tick,
    )
    return isKill ? 'kill' : 'crash'
  }
  const { tick, endTick } = outage
  if (endTick !== null) {
    const time = format.seconds(clockAt(endTick, timeBase))
    return next ? why.pausedUntil(member, howOf(next), time) : why.stoppedUntil(member, howOf(outage), time)
  }
  const stop = why.stopped(member, howOf(outage))
  if (!written || written.writtenTick >= tick) return stop
  const age =
    describeSkewedAge(run, written, { observer, tick, tense: 'past' }, t) ??
    why.age(format.exactSeconds(run.schedule.clockOf(observer).at(tick) - written.stamp))
  const aheadMs = skewMsAt(run, member, tick)
  const isHeldBack =
    aheadMs < 0 &&
    skewMsOfStamp(run, member, written.stamp, tick - 1) < skewMsAt(run, member, written.writtenTick)
  return [stop, isHeldBack && why.heldBack({ node: member, aheadMs }), why.end(age)]
    .filter(Boolean)
    .join(t.steps.space)
}

/** Says that one of two running nodes cannot find the other, if the observer does not list the member as alive. */
function describeStranding({ run, t, observer, member }: Question, belief: number): string | null {
  const { frame } = run
  if (belief === LIVE || belief === SUSPECT || !isRunning(frame, member)) return null
  const stranded = [member, observer].find((node) => isStranded({ run, frame, t }, node))
  return stranded === undefined ? null : t.why.open.stranded(stranded)
}

/** A shorter time would be rounded to "0.00 s". */
const MIN_SHOWN_MS = 5

/** Says what the observer is waiting for, or that the trace does not show the cause of its verdict. */
function describePresent(source: Question, lists: MemberLists): string {
  const { run, t, observer, member } = source
  const { open } = t.why
  const { protocol, schedule } = run
  const { code } = schedule.scenario
  const { belief, leftMs } = lists.row(observer, member)
  if (belief !== LIVE && belief !== SUSPECT)
    return isFailed(belief) ? open.noCause : open.unheard(observer, member)
  if (code) return open.script(observer)
  const { suspicionOf, countsReports } = presenterFor(protocol)
  // A timer that has run out fires in the next tick, and "in 0.00 s" would be wrong.
  const left = leftMs === null || leftMs < MIN_SHOWN_MS ? null : t.format.seconds(leftMs)
  if (belief === SUSPECT) {
    if (countsReports) return describeVote(source, lists)
    return open.refutation(observer, member, left)
  }
  if (watches(run, observer, member)) return describeCountdown(source, lists, left)
  if (countsReports) return open.pong(observer, member, left)
  return suspicionOf ? open.probe(observer, member) : open.told(observer, member)
}

function describeCountdown(source: Question, lists: MemberLists, left: string | null): string {
  const { run, t, observer, member, written } = source
  const { protocol, frame, trace } = run
  const tick = Math.floor(frame.tick)
  // A timer of the ring protocol is in true time. The others count on the observer's clock.
  const drift = protocol.monitorsSubset ? null : driftOf(run, observer, tick, tick + trace.ticksPerRound)
  const wait = left !== null && drift ? t.why.onClock(left, observer, drift) : left
  const countdown = t.why.open.newer(stampName(protocol, t), observer, member, wait)
  if (!isTimestamp(protocol)) return countdown
  const held = written ?? { member, stamp: lists.stamp(observer, member), writtenTick: null }
  const age = describeSkewedAge(run, held, { observer, tick: frame.tick, tense: 'present' }, t)
  return age === null ? countdown : t.why.end(age) + t.steps.space + countdown
}

/** Promises Redis's verdict only while enough nodes are up to report the suspicion. */
function describeVote({ run, t, observer, member }: Question, lists: MemberLists): string {
  const isMaster = (node: number): boolean =>
    node === observer ||
    (![UNKNOWN, REMOVED].includes(lists.belief(observer, node)) && lists.stamp(observer, node) !== ABSENT)
  const known = lists.members.filter(isMaster)
  const voters = known.filter((node) => node !== member && run.frame.up[node] === 1).length
  const needed = Math.floor(known.length / 2) + 1
  const { open } = t.why
  return voters < needed ? open.noMajority(needed, voters) : open.majority(observer, member)
}
