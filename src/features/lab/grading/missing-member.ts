/** The stories of a running member that is not listed, as far as the node's own calls tell them. */

import { distinct } from '../../../sim/core/lists.ts'
import { ABSENT } from '../../../sim/core/members/belief.ts'
import {
  findBan,
  findChange,
  findDrop,
  findRefusal,
  findTimeout,
  readsValue,
  storesOnly,
} from '../../../sim/script/explain/deciding-line.ts'
import type { LoggedCall } from './entry-log.ts'
import {
  type Case,
  type Course,
  changesEntry,
  isDrop,
  lastFault,
  lastRound,
  type Moment,
  momentOf,
  partitionOf,
  repeatsValue,
  staysSplit,
} from './moments.ts'
import { type OldValuePlot, oldValueTest, tellOldValue } from './old-value.ts'
import { isListed, SETTLED_SECONDS } from './settled.ts'
import { TICKS_PER_SECOND } from './test-run.ts'

/** What a node sent during a silence. A story that 1.6.0 stored has none. */
export interface Traffic {
  readonly messages: number
  readonly called: readonly number[]
  /** Who has read one of its messages. */
  readonly reached: readonly number[]
}

export type MissingPlot =
  | OldValuePlot
  | { readonly kind: 'set-back' }
  /** For how long the entry had not changed, and how many messages repeated its value meanwhile. */
  | {
      readonly kind: 'timed-out'
      readonly silentTicks: number
      readonly repeats: number
      /** Whether the drop took no notice of that change. */
      readonly missesUpdate: boolean
      readonly ofMember?: Traffic
    }
  | {
      readonly kind: 'ignored'
      readonly messages: number
      /** Whether the messages came before the drop. */
      readonly wasListed: boolean
      /** Whether they held no list, and got no reply. */
      readonly isUnanswered: boolean
    }
  | {
      readonly kind: 'never-told'
      readonly sinceTick: number
      /** Whether every message since then held a member list. */
      readonly isAllRead: boolean
      /** Whether nobody has called across a healed partition. */
      readonly staysSplit: boolean
      readonly ofNode?: Traffic
      readonly ofMember?: Traffic
    }

export interface ToldMissing {
  readonly plot: MissingPlot
  readonly course: Course
  /** The position after which the node should have had news. */
  readonly start: number
  /** Whether a newer value came just before the drop, so that no other node is at fault. */
  readonly hasLateNews?: boolean
}

/** An entry that has been missing for longer than this lacks news, whatever made the node drop it. */
const RECENT_TICKS = SETTLED_SECONDS * TICKS_PER_SECOND

/** Random gossip nearly always delivers a value within this time: 3 s among 6 nodes, and 5 s among 24. */
export function spreadTicks({ scenario }: Case): number {
  return Math.ceil(Math.log2(scenario.nodes)) * TICKS_PER_SECOND
}

/**
 * Whether a value for the member is so old that a script is right to reject it. Its age counts from when the member
 * first had it, or else from `fallbackTick`.
 */
export function isStale(wrong: Case, value: number | null, tick: number, fallbackTick = tick): boolean {
  const { member } = wrong.entry
  const own = wrong.callsOf(member, member)
  // A value that never changes, such as an incarnation number, has no age.
  const hasMovedOn = own.at(-1)?.after.value !== value
  const made = hasMovedOn ? own.find(({ after }) => after.value === value) : undefined
  return tick - (made?.tick ?? fallbackTick) >= spreadTicks(wrong)
}

export function tellMissing(wrong: Case): ToldMissing {
  const { calls, entry } = wrong
  const drop = calls.findLast(isDrop)
  const dropped = drop && momentOf('dropped', drop)
  const faults = [lastFault(wrong, 'restarted'), lastFault(wrong, 'node-restarted'), ...partitionOf(wrong)]
  const held = drop?.before.value ?? ABSENT
  const isOld = oldValueTest(wrong)
  const isNews = ({ from, offered, position }: LoggedCall): boolean =>
    from === entry.member || ((offered ?? ABSENT) > held && !isOld(offered, position))
  const newsAfter = (position: number): LoggedCall[] =>
    calls.filter((call) => call.position > position && isNews(call))
  // While the member was down or cut off, what the others still said of it was no reason to list it.
  const start = Math.max(0, ...[dropped, ...faults].map((moment) => moment?.position ?? 0))
  const beaten = tellOldValue(wrong)
  if (beaten) return { ...beaten, start }
  const news = newsAfter(start)
  if (news.length > 0) return { ...ignored(wrong, news, [dropped, ...faults]), start }
  if (drop && entry.tick - drop.tick <= RECENT_TICKS) return recentlyDropped(wrong, drop)

  const isSilentSinceDrop = drop !== undefined && newsAfter(drop.position).length === 0
  const since = isSilentSinceDrop ? drop.position : start
  const later = calls.filter(({ position }) => position > since)
  const plot = {
    kind: 'never-told',
    sinceTick: tickOf(since),
    isAllRead: later.every(({ from, offered }) => from === null || offered !== null),
    staysSplit: staysSplit(wrong),
    ofNode: trafficOf(wrong, entry.node, since),
    ofMember: trafficOf(wrong, entry.member, since),
  } as const
  const lastSend = calls.findLast(({ sentTo }) => sentTo.length > 0)
  const hasFallenSilent = lastSend && entry.tick - lastSend.tick > RECENT_TICKS
  const others = [dropped, ...faults, hasFallenSilent ? momentOf('last-sent', lastSend) : undefined]
  return { plot, course: { deciding: momentOf('last-round', lastRound(wrong)), line: null, others }, start }
}

/** Returns the tick of the call that ends at a position. */
export function tickOf(position: number): number {
  return Math.max(0, Math.ceil(position) - 1)
}

function ignored(
  wrong: Case,
  news: readonly LoggedCall[],
  others: readonly (Moment | undefined)[],
): Omit<ToldMissing, 'start'> {
  const fresh = news.filter(({ offered, tick }) => !isStale(wrong, offered, tick))
  const withValue = fresh.find(({ offered, carried }) => offered !== ABSENT && carried.length > 0)
  const call = (withValue ?? fresh[0] ?? news[0]) as LoggedCall
  const values = call.offered === null ? call.carried : [call.offered]
  const findLine: typeof findBan = withValue
    ? (target, member) => findRefusal(target, member, values)
    : findBan
  const line = fresh.length === 0 ? null : wrong.replay(call, findLine)
  const isUnanswered = news.every(
    ({ offered, named, sentTo }) => offered === null && named.length === 0 && sentTo.length === 0,
  )
  const plot = {
    kind: 'ignored',
    messages: news.length,
    wasListed: isListed(call.before),
    isUnanswered,
  } as const
  const read = momentOf('ignored', call)

  // A script that fills `memberList` once a round may give a new member up before it is ever listed.
  const round = wrong.calls.find(({ from, position }) => from === null && position > call.position)
  const isNew = withValue && !wrong.calls.some(({ after }) => isListed(after))
  const timeout = !line && isNew && round && wrong.replay(round, findTimeout)
  if (!timeout) return { plot, course: { deciding: read, line, others } }
  return {
    plot,
    course: { deciding: momentOf('not-listed', round), line: timeout, others: [...others, read] },
  }
}

function recentlyDropped(wrong: Case, drop: LoggedCall): ToldMissing {
  const earlier = wrong.calls.filter(({ position }) => position < drop.position)
  const listed = earlier.slice(earlier.findLastIndex(({ after }) => !isListed(after)) + 1)
  const held = drop.before.value
  const dropped = momentOf('dropped', drop)
  const change = listed.findLast(changesEntry) as LoggedCall
  const start = change.position
  const lowering = listed.findLast(
    ({ from, before, after }) =>
      from !== null && isListed(before) && before.value > Math.max(held, after.value),
  )
  if (lowering) {
    const line = wrong.replay(lowering, findChange)
    const course = { deciding: momentOf('changed', lowering), line, others: [dropped] }
    return { plot: { kind: 'set-back' }, course, start }
  }

  const changed = momentOf('changed', change)
  const silence = listed.filter(({ position }) => position > start)
  const isOld = oldValueTest(wrong)
  const newer = silence.filter(
    ({ offered, position }) => (offered ?? ABSENT) > held && !isOld(offered, position),
  )
  const silent = { silentTicks: drop.tick - change.tick, repeats: silence.filter(repeatsValue).length }
  if (newer[0]) {
    const told = ignored(wrong, newer, [changed, dropped])
    if (told.course.line || drop.tick - newer[0].tick > lagTicks(wrong, change)) return { ...told, start }
    // The script may have stored the newer value, so the story tells only what its list did.
    const plot = { kind: 'timed-out', missesUpdate: false, ...silent } as const
    return { plot, course: { deciding: dropped, line: null, others: [changed] }, start, hasLateNews: true }
  }
  const lastFromMember = silence.findLast(({ from }) => from === wrong.entry.member)
  // After a long silence, the timeout was right, and the news is what is missing.
  const timeout = isStale(wrong, held, drop.tick, change.tick) ? null : wrong.replay(drop, findDrop)
  // It was also right if the last update set no timer, and the drop did not look at the updated value.
  const update = listed.find(
    ({ carried, before }) => carried.includes(held) && isListed(before) && before.value < held,
  )
  const missesUpdate = Boolean(
    timeout &&
      update &&
      !wrong.replay(drop, (target, member) => readsValue(target, member, held, timeout)) &&
      wrong.replay(update, (target, member) => storesOnly(target, member, held)),
  )
  const line = missesUpdate ? null : timeout
  const plot = {
    kind: 'timed-out',
    missesUpdate,
    ...silent,
    ofMember: trafficOf(wrong, wrong.entry.member, start, drop.position),
  } as const
  const others = [changed, lastFromMember && momentOf('ignored', lastFromMember)]
  return { plot, course: { deciding: dropped, line, others }, start }
}

/**
 * How long `memberList` may lag behind a script's own records. Such a script usually copies them once a round. If the
 * entry's last change was an update, the script does take newer values, and may just copy them less often.
 */
function lagTicks({ scenario }: Case, lastChange: LoggedCall): number {
  return isListed(lastChange.before) ? TICKS_PER_SECOND : scenario.params.ticksPerRound
}

function trafficOf(wrong: Case, sender: number, since: number, until = Infinity): Traffic {
  const isWithin = (position: number): boolean => position > since && position <= until
  const calls = wrong.callsOf(sender, wrong.entry.member).filter(({ position }) => isWithin(position))
  const sentTo = calls.flatMap((call) => call.sentTo)
  const reads = wrong.acts.filter(
    ({ kind, from, after }) => kind === 'deliver' && from === sender && isWithin(after),
  )
  return {
    messages: sentTo.length,
    called: distinct(sentTo),
    reached: distinct(reads.map(({ node }) => node)),
  }
}
