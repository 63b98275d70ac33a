/** The words of a cluster viewed as one node. Only `truthOf` reads the facts. */

import { greatest, groups } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import {
  ABSENT,
  isFailed,
  isSuspectedOrFailed,
  LIVE,
  REMOVED,
  SUSPECT,
} from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { type StanceKind, stanceKindOf } from '../cards/stance.ts'
import type { Call } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { isTimestamp, stampName } from '../presenters/stamps.ts'
import type { Fact } from '../viewpoint.ts'

/** What a running observer knows. */
export interface Knowledge {
  readonly protocol: Run['protocol']
  readonly observer: number
  /** The other nodes. */
  readonly others: readonly number[]
  readonly lists: MemberLists
  readonly clockMs: number
  /** If a message made the observer presume a member dead, returns its sender. */
  informantOf(member: number): number | null
  /** If a message has told the observer that a member has left, returns its sender. */
  goodbyeOf(member: number): number | null
  /** The timeout against which a stamp's age is measured, if the protocol has that rule. */
  readonly timeoutMs: number | null
  readonly t: Messages
}

const MAX_NAMED = 3

function namesOf(members: readonly number[], { format, observer }: Messages): string {
  if (members.length <= MAX_NAMED) return format.list(members.map(nodeName))
  return observer.andOthers(members.slice(0, MAX_NAMED - 1).map(nodeName), members.length - MAX_NAMED + 1)
}

/** Says what the observer believes about one member, and on what evidence. */
export function describeEntry(knowledge: Knowledge, member: number): string {
  const { protocol, observer, lists, t } = knowledge
  const belief = lists.belief(observer, member)
  const name = nodeName(member)
  if (!detectsFailures(protocol))
    return t.observer.sentence(t.observer.lists(observer, name, lists.capacity === null || belief === LIVE))
  const claim = t.observer.claims[stanceKindOf(belief)](observer, name, 1)
  return t.observer.sentence(claim, evidenceOf(knowledge, member))
}

function evidenceOf(
  { protocol, observer, lists, informantOf, goodbyeOf, t }: Knowledge,
  member: number,
): string | undefined {
  const { evidence } = t.observer
  const row = lists.row(observer, member)
  const informant = goodbyeOf(member)
  if (informant !== null) return informant === member ? evidence.goodbye(member) : evidence.toldBy(informant)
  if (row.belief === REMOVED) return evidence.removed
  // Heartbeats are judged by a timer. A verdict that came in a message is that of a monitor or a neighbour.
  const watcher = protocol.stamp === 'heartbeat' ? informantOf(member) : null
  if (watcher !== null) return evidence.toldBy(watcher)
  const ageMs = lists.ageMs?.(observer, member) ?? null
  if (ageMs !== null && ageMs < 0) return evidence.future(t.format.exactSeconds(-ageMs))
  if (ageMs !== null) {
    const age = t.format.exactSeconds(ageMs)
    return isTimestamp(protocol) ? evidence.timestamp(age) : evidence.heartbeat(age)
  }
  if (!isSuspectedOrFailed(row.belief)) return undefined
  const { onset, reason } = lists.summary(observer, row, true)
  if (!onset) return reason
  return onset.informant === null ? evidence.ownProbe : evidence.toldBy(onset.informant)
}

/** Explains an entry, and why the observer calls its member if it presumes that member dead. */
export function explainEntry(knowledge: Knowledge, member: number, calls: readonly Call[]): string {
  const { observer, lists, goodbyeOf, t } = knowledge
  // No timer has decided this entry.
  if (goodbyeOf(member) !== null) return ''
  const isRetried = isFailed(lists.belief(observer, member)) && calls.some(({ to }) => to === member)
  const retry = isRetried ? t.observer.retries(observer, member) : ''
  return [ruleFor(knowledge, member), retry].filter(Boolean).join(t.steps.space)
}

/** Returns the subtraction behind a timestamp's age or, for other entries, the protocol's rule. */
function ruleFor(knowledge: Knowledge, member: number): string {
  const { protocol, observer, lists, clockMs, timeoutMs, t } = knowledge
  const stamp = lists.stamp(observer, member)
  if (!isTimestamp(protocol) || timeoutMs === null || stamp === ABSENT) return lists.explanation ?? ''
  const ageMs = clockMs - stamp
  const [now, then, age] = [clockMs, stamp, ageMs].map((ms) => t.format.exactSeconds(ms))
  const timeout = t.format.exactSeconds(timeoutMs)
  const isOver = ageMs > timeoutMs
  // The node compares them only when it next wakes up, so they can disagree with its belief for a moment.
  const agrees = isOver === isFailed(lists.belief(observer, member))
  return t.observer.subtraction(member, `${now} − ${then} = ${age}`, agrees ? { isOver, timeout } : null)
}

/** Sums up the observer's list: whom it accuses or, if nobody, how many members it believes alive. */
export function describeList(knowledge: Knowledge): string {
  const { protocol, observer, others, lists, t } = knowledge
  const believed = (test: (belief: number) => boolean) =>
    others.filter((one) => test(lists.belief(observer, one)))
  const [only, ...more] = believed(isSuspectedOrFailed)
  const alive = believed((belief) => belief === LIVE).length
  if (!detectsFailures(protocol))
    return lists.capacity === null ? t.observer.noVerdicts(observer) : t.observer.knows(observer, alive)
  if (only === undefined) return t.observer.allAlive(observer, alive)
  if (more.length === 0) return describeEntry(knowledge, only)
  const claim = (kind: StanceKind, members: readonly number[]): string[] =>
    members.length === 0
      ? []
      : [t.observer.sentence(t.observer.claims[kind](observer, namesOf(members, t), members.length))]
  const suspects = believed((belief) => belief === SUSPECT)
  return [...claim('failed', believed(isFailed)), ...claim('suspect', suspects)].join(t.steps.space)
}

/** Asks what the observer cannot tell about the members that it accuses. Without any, it explains the arrows. */
export function questionOf(
  { observer, others, lists, goodbyeOf, t }: Knowledge,
  selected: number | null,
): string {
  const { hints } = t.observer
  const members = selected === null ? others : [selected]
  const [only, ...more] = members.filter(
    (member) => isSuspectedOrFailed(lists.belief(observer, member)) && goodbyeOf(member) === null,
  )
  if (only === undefined) return hints.key(observer)
  return more.length === 0 ? hints.cannotTell(observer, only) : hints.cannotTellMany(observer)
}

/** Tells one of the observer's steps: what woke it, what that changed in its list, and what it sent. */
export function describeStep({ protocol, observer, t }: Knowledge, step: Happening): string {
  const words = t.observer.steps
  const nameOf = (kind = -1): string => kindName(t.messageKinds, protocol.messageKinds[kind])
  const { from, flight, changes, failedProbe } = step
  const sentences = []
  if (from >= 0) sentences.push(words.receives(observer, nameOf(flight?.kind), from))
  else if (failedProbe) sentences.push(words.probeFails(observer, failedProbe.target))
  else if (step.kind === 'wake' && changes.length + step.retries.length > 0)
    sentences.push(words.timer(observer))
  const changeOf = ({ from: old, to }: (typeof changes)[number]) => {
    if (to === LIVE) return isSuspectedOrFailed(old) ? 'back' : 'added'
    if (to === SUSPECT) return 'suspect'
    return to === REMOVED || !isFailed(to) ? 'removed' : 'failed'
  }
  const others = changes.filter(({ member }) => member !== observer)
  for (const [change, alike] of groups(others, changeOf)) {
    const members = alike.map(({ member }) => member)
    sentences.push(words.changes[change](namesOf(members, t)))
  }
  const updated = step.learned.filter(
    (one) => one !== observer && !changes.some(({ member }) => member === one),
  )
  if (updated.length > 0 && from >= 0)
    sentences.push(words.updates(stampName(protocol, t), namesOf(updated, t)))
  for (const [kind, alike] of groups(step.sends, (message) => message.kind)) {
    const receivers = namesOf([...new Set(alike.map(({ to }) => to))], t)
    sentences.push(words.sends(sentences.length === 0 ? observer : null, nameOf(kind), receivers))
  }
  return sentences.join(t.steps.space)
}

/** Says what is true of the selected member or, without one, of the members that were affected last. */
export function truthOf(
  { observer, others, lists, t }: Knowledge,
  facts: ReadonlyMap<number, Fact>,
  selected: number | null,
): { readonly text: string; readonly hint: string } {
  const words = t.observer.truth
  const notable = others.flatMap((member) => {
    const fact = facts.get(member)
    return fact && (fact.finding !== null || fact.state !== 'running') ? { member, ...fact } : []
  })
  const main =
    selected === null
      ? greatest(notable, ({ sinceTick }) => sinceTick ?? -1)
      : notable.find(({ member }) => member === selected)
  if (!main && selected === null) return { text: words.allRunning, hint: '' }
  if (!main) {
    const finding = lists.belief(observer, selected as number) === LIVE ? 'right' : 'none'
    return {
      text: words.findings[finding](observer, words.states.running(nodeName(selected as number), 1)),
      hint: '',
    }
  }
  const { state, finding } = main
  const alike =
    selected === null ? notable.filter((one) => one.state === state && one.finding === finding) : [main]
  const members = alike.map(({ member }) => member)
  const text = words.findings[finding ?? 'none'](
    observer,
    words.states[state](namesOf(members, t), members.length, observer),
  )
  const alsoWrong = notable.filter((one) => one.finding === 'wrong' && !alike.includes(one))
  const wrongAbout = alsoWrong.map(({ member }) => member)
  if (wrongAbout.length > 0) return { text, hint: words.wrongAbout(observer, namesOf(wrongAbout, t)) }
  const isSilent = state === 'killed' || state === 'paused' || state === 'cutOff'
  return { text, hint: (isSilent ? words.silence : words.evidence)(observer) }
}
