/** Follows missing news one hop, to a node that could have brought it. */

import { distinct } from '../../../sim/core/lists.ts'
import { ABSENT } from '../../../sim/core/members/belief.ts'
import type { LoggedCall } from './entry-log.ts'
import {
  isStale,
  type MissingPlot,
  spreadTicks,
  type ToldMissing,
  tellMissing,
  tickOf,
} from './missing-member.ts'
import {
  type Case,
  type Course,
  changesEntry,
  isDrop,
  type Moment,
  momentOf,
  returnsIn,
  sendingOf,
} from './moments.ts'
import { isListed } from './settled.ts'
import { isKilled } from './test-run.ts'

/** What `node` did about `member`, which is the story's node or the story's member. */
export type Cause = { readonly node: number; readonly member: number } & (
  | MissingPlot
  /** Every message from the member has had the same value for itself. */
  | { readonly kind: 'same-value'; readonly value: number; readonly messages: number }
  /** It listed the member while it sent these messages. `named` is who was in the last, if they held member lists. */
  | { readonly kind: 'left-out'; readonly messages: number; readonly named: readonly number[] | null }
  /** It had dropped the member and still sent its entry, so that `receiver` took an old value back. */
  | { readonly kind: 'sent-dropped'; readonly receiver: number; readonly value: number }
  /** It lists the story's node, and has sent only to others. */
  | { readonly kind: 'never-called'; readonly sinceTick: number; readonly called: readonly number[] }
)

interface Followed {
  readonly cause: Cause
  readonly course: Course
}

/** Returns null if the node's own story holds the cause, or if no other node had the news and a way to pass it on. */
export function followCause(wrong: Case, told: ToldMissing): Followed | null {
  const { plot, course, start, hasLateNews } = told
  const stale = plot.kind !== 'never-told' && (sameValue(wrong) ?? sentDropped(wrong, course.deciding))
  if (stale) return stale
  if (course.line !== null || hasLateNews || (plot.kind === 'timed-out' && plot.missesUpdate)) return null
  const { node, member, tick } = wrong.entry
  if (plot.kind !== 'never-told' && plot.kind !== 'timed-out') return leftOut(wrong, member, start)
  const everyone = Array.from({ length: wrong.scenario.nodes }, (_, id) => id)
  const tellers = [...new Set([member, ...everyone])].filter(
    (id) => id !== node && !isKilled(wrong.scenario, id, tick),
  )
  const first = (follow: typeof lost, since: number): Followed | null => {
    for (const teller of tellers) {
      const followed = follow(wrong, teller, since)
      if (followed) return followed
    }
    return null
  }
  // Within one timeout, a random choice may well miss a node.
  return (
    first(leftOut, start) ?? first(lost, start) ?? first(neverCalled, plot.kind === 'timed-out' ? 0 : start)
  )
}

/** The member's heartbeat stands still, so its messages are no news to anyone. */
function sameValue(wrong: Case): Followed | null {
  const { member } = wrong.entry
  const drop = wrong.calls.findLast(isDrop)
  const reads = Array.from({ length: wrong.scenario.nodes }, (_, id) => wrong.callsOf(id, member))
    .flat()
    .filter(({ from, carried }) => from === member && carried.length > 0)
    .sort((a, b) => a.position - b.position)
  const [first, last] = [reads[0], reads.at(-1)]
  const value = first?.carried[0]
  if (!first || !last || value === undefined || last.tick - first.tick < spreadTicks(wrong) / 2) return null
  if (!reads.every(({ carried }) => carried.length === 1 && carried[0] === value)) return null
  // If such a message renews the entry all the same, the number is no heartbeat.
  const repeats = wrong.calls.filter(({ from }) => from === member).slice(1)
  if (repeats.some((read) => changesEntry(read) && isListed(read.after) && read.after.value !== value))
    return null
  return {
    cause: { kind: 'same-value', node: member, member, value, messages: reads.length },
    course: { deciding: sendingOf(last, value), line: null, others: [drop && momentOf('dropped', drop)] },
  }
}

/** An old value came back to the node, directly or through others, from a node that had dropped the member too. */
export function sentDropped(wrong: Case, other: Moment | undefined): Followed | null {
  const { node, member } = wrong.entry
  const value = wrong.calls.findLast(isDrop)?.before.value ?? ABSENT
  const lastReturn = (calls: readonly LoggedCall[]): LoggedCall | undefined =>
    returnsIn(calls).findLast(({ drop, back }) => back.after.value === value && value <= drop.before.value)
      ?.back
  const own = lastReturn(wrong.calls)
  let read = own
  while (own && read?.sending && read.carried.includes(value)) {
    const { id, position, before, after } = read.sending
    const calls = wrong.callsOf(id.node, member)
    const earlier = calls.filter((call) => call.position <= position)
    const drop = earlier.findLast(isDrop)
    // A script may fill `memberList` only once a round.
    const round = calls.find((call) => call.from === null && call.position >= position)
    if (drop && round && ![before, after, round.after].some(isListed)) {
      const others = [momentOf('dropped', drop), momentOf('put-back', own), other]
      return {
        cause: { kind: 'sent-dropped', node: id.node, member, receiver: node, value },
        course: { deciding: sendingOf(read, value), line: null, others },
      }
    }
    read = lastReturn(earlier)
  }
  return null
}

/** The teller had news of the member and called the node, but no message brought the news. */
function leftOut(wrong: Case, teller: number, start: number): Followed | null {
  const { member } = wrong.entry
  const reads = wrong.calls.filter(({ from, sending }) => {
    if (from !== teller || !sending || sending.position <= start) return false
    return teller === member || hasNews(wrong, sending)
  })
  const last = reads.at(-1)
  if (!last || reads.some(({ carried }) => carried.length > 0)) return null
  const isRead = reads.every(({ offered }) => offered === ABSENT)
  // A message from the member is news of it, whatever it holds.
  if (teller === member && !isRead) return null
  return {
    cause: {
      kind: 'left-out',
      node: teller,
      member,
      messages: reads.length,
      named: isRead ? distinct(last.named) : null,
    },
    course: { deciding: sendingOf(last, null), line: null, others: [] },
  }
}

/** A line of the teller ignored or dropped the member, or the node that it would have called. */
function lost(wrong: Case, teller: number, start: number): Followed | null {
  const { node, member } = wrong.entry
  const callsAbout = (id: number): LoggedCall[] =>
    wrong.callsOf(teller, id).filter(({ position }) => position > start)
  const lists = (id: number): boolean => id === teller || callsAbout(id).some(({ after }) => isListed(after))
  const hasCalled = callsAbout(node).some(({ sentTo }) => sentTo.includes(node))
  const lostIds = [
    ...(teller !== member && (hasCalled || lists(node)) ? [member] : []),
    ...(!hasCalled && lists(member) ? [node] : []),
  ]
  for (const id of lostIds) {
    // A brief false positive does not explain a long silence.
    const rounds = callsAbout(id).filter(({ from }) => from === null)
    const lacking = rounds.filter(({ after }) => !isListed(after))
    const last = lacking.at(-1)
    if (!last || lacking.length <= rounds.length / 2) continue
    const calls = wrong.callsOf(teller, id).filter(({ position }) => position <= last.position)
    const tellers = { ...wrong, entry: { node: teller, member: id, tick: last.tick }, calls }
    const { plot, course } = tellMissing(tellers)
    if (course.line === null) continue
    return sentDropped(tellers, course.deciding) ?? { cause: { ...plot, node: teller, member: id }, course }
  }
  return null
}

/** The teller has news of the member and lists the node, but sends only to others. */
function neverCalled(wrong: Case, teller: number, start: number): Followed | null {
  const { node, member } = wrong.entry
  const calls = wrong.callsOf(teller, node).filter(({ position }) => position > start)
  const called = distinct(calls.flatMap(({ sentTo }) => sentTo))
  const lastSend = calls.findLast(({ sentTo }) => sentTo.length > 0)
  const latest = wrong.callsOf(teller, member).at(-1)
  if (!lastSend || !latest || called.includes(node) || !isListed(lastSend.after)) return null
  if (teller !== member && !hasNews(wrong, latest)) return null
  const deciding = { ...momentOf('sent', lastSend), to: lastSend.sentTo[0] ?? null, offered: null }
  return {
    cause: { kind: 'never-called', node: teller, member: node, sinceTick: tickOf(start), called },
    course: { deciding, line: null, others: [] },
  }
}

function hasNews(wrong: Case, { after, tick }: LoggedCall): boolean {
  return isListed(after) && !isStale(wrong, after.value, tick)
}
