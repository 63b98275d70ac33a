/** Tells how a wrong entry came about. It reads only the member lists and the messages, never the script. */
import { ABSENT } from '../../sim/core/members/belief.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import type { EntryLog, LoggedCall } from './entry-log.ts'
import { isListed, SETTLED_SECONDS } from './settled.ts'
import { type Entry, isKilled, TICKS_PER_SECOND } from './test-run.ts'

/** A fault, or a call of the story's node. Its values are null where there is none, or none is known. */
interface Moment {
  readonly kind:
    | 'killed'
    | 'restarted'
    | 'node-restarted'
    | 'split'
    | 'healed'
    | 'changed'
    | 'repeated'
    | 'dropped'
    | 'put-back'
    | 'ignored'
    | 'last-sent'
    | 'last-round'
  readonly tick: number
  /** The position just after it. */
  readonly position: number
  /** The sender of the message that the node read. */
  readonly from: number | null
  /** That message's value for the member. */
  readonly offered: number | null
  /** The entry's value before and after the call. */
  readonly before: number | null
  readonly after: number | null
}

type Plot =
  /** Counts the entry's changes since the member died, and the messages that repeated its last value. */
  | { readonly kind: 'kept'; readonly changes: number; readonly repeats: number }
  | { readonly kind: 'taken-back'; readonly times: number }
  | { readonly kind: 'set-back' }
  /** For how long the entry had not changed, and how many messages repeated its value meanwhile. */
  | { readonly kind: 'timed-out'; readonly silentTicks: number; readonly repeats: number }
  /** With `wasListed`, the messages came before the drop. */
  | { readonly kind: 'ignored'; readonly messages: number; readonly wasListed: boolean }
  | {
      readonly kind: 'never-told'
      readonly sinceTick: number
      /** Whether every message since then was a member list. */
      readonly isAllRead: boolean
      /** Who has read a message of the node, and of the member, since then. Null if it has sent none. */
      readonly nodeReached: readonly number[] | null
      readonly memberReached: readonly number[] | null
    }

export type Story = Plot & {
  readonly node: number
  readonly member: number
  /** In order of time. */
  readonly moments: readonly Moment[]
  /** The index of the moment that decided it. */
  readonly deciding: number
}

/** An entry that has been missing for longer than this lacks news, whatever made the node drop it. */
const RECENT_TICKS = SETTLED_SECONDS * TICKS_PER_SECOND

interface Case extends EntryLog {
  readonly scenario: Scenario
  readonly entry: Pick<Entry, 'node' | 'member' | 'tick'>
}

/** Returns null unless the log ends with a dead member listed, or a running one missing. */
export function tellStory(scenario: Scenario, entry: Case['entry'], log: EntryLog): Story | null {
  const last = log.calls.at(-1)
  const isDead = isKilled(scenario, entry.member, entry.tick)
  if (!last || isListed(last.after) !== isDead) return null
  const wrong = { ...log, scenario, entry }
  return isDead ? (takenBack(wrong) ?? kept(wrong)) : missing(wrong)
}

function takenBack(wrong: Case): Story | null {
  const death = lastFault(wrong, 'killed')
  const drops = wrong.calls.filter((call) => isDrop(call) && call.position > (death?.position ?? 0))
  const returns = drops.flatMap((drop) => {
    const back = wrong.calls.find((call) => call.position > drop.position && isListed(call.after))
    return back ? { drop, back } : []
  })
  // A last update that was still on its way is a good reason to take a member back.
  const shown = returns.find(({ drop, back }) => back.after.value <= drop.before.value) ?? returns[0]
  if (!shown) return null
  const plot = { kind: 'taken-back', times: returns.length } as const
  return storyOf(wrong, plot, momentOf('put-back', shown.back), [death, momentOf('dropped', shown.drop)])
}

function kept(wrong: Case): Story {
  const { calls } = wrong
  const death = lastFault(wrong, 'killed')
  const change = calls.findLast(changesEntry) as LoggedCall
  const changes = calls.filter((call) => changesEntry(call) && call.position > (death?.position ?? 0)).length
  const repeats = calls.filter((call) => call.position > change.position && repeatsValue(call))
  const lastRepeat = repeats.at(-1)
  return storyOf(wrong, { kind: 'kept', changes, repeats: repeats.length }, lastRound(wrong), [
    death,
    momentOf('changed', change),
    lastRepeat && momentOf('repeated', lastRepeat),
  ])
}

function missing(wrong: Case): Story {
  const { calls, entry } = wrong
  const drop = calls.findLast(isDrop)
  const dropped = drop && momentOf('dropped', drop)
  const faults = [lastFault(wrong, 'restarted'), lastFault(wrong, 'node-restarted'), ...partitionOf(wrong)]
  const held = drop?.before.value ?? ABSENT
  const newsAfter = (position: number): LoggedCall[] =>
    calls.filter(
      (call) => call.position > position && (call.from === entry.member || (call.offered ?? ABSENT) > held),
    )
  // While the member was down or cut off, what the others still said of it was no reason to list it.
  const start = Math.max(0, ...[dropped, ...faults].map((moment) => moment?.position ?? 0))
  const news = newsAfter(start)
  if (news[0]) {
    const plot = { kind: 'ignored', messages: news.length, wasListed: false } as const
    return storyOf(wrong, plot, momentOf('ignored', news[0]), [dropped, ...faults])
  }
  if (drop && entry.tick - drop.tick <= RECENT_TICKS) return recentlyDropped(wrong, drop)

  const isSilentSinceDrop = drop !== undefined && newsAfter(drop.position).length === 0
  const since = isSilentSinceDrop ? drop.position : start
  const later = calls.filter(({ position }) => position > since)
  const sinceTick = Math.max(0, Math.ceil(since) - 1)
  const plot = {
    kind: 'never-told',
    sinceTick,
    isAllRead: later.every(({ from, offered }) => from === null || offered !== null),
    nodeReached: reachedBy(wrong, entry.node, since),
    memberReached: reachedBy(wrong, entry.member, since),
  } as const
  const lastSend = calls.findLast(({ sentTo }) => sentTo.length > 0)
  const hasFallenSilent = lastSend && entry.tick - lastSend.tick > RECENT_TICKS
  return storyOf(wrong, plot, lastRound(wrong), [
    dropped,
    ...faults,
    hasFallenSilent ? momentOf('last-sent', lastSend) : undefined,
  ])
}

function reachedBy({ acts }: Case, sender: number, since: number): number[] | null {
  const later = acts.filter(({ after }) => after > since)
  const deliveries = later.filter(({ kind, from }) => kind === 'deliver' && from === sender)
  const hasSent = later.some(({ node, sent }) => node === sender && sent.length > 0)
  return hasSent || deliveries.length > 0 ? distinct(deliveries.map(({ node }) => node)) : null
}

function recentlyDropped(wrong: Case, drop: LoggedCall): Story {
  const earlier = wrong.calls.filter(({ position }) => position < drop.position)
  const listed = earlier.slice(earlier.findLastIndex(({ after }) => !isListed(after)) + 1)
  const held = drop.before.value
  const dropped = momentOf('dropped', drop)
  const lowering = listed.findLast(
    ({ from, before, after }) =>
      from !== null && isListed(before) && before.value > Math.max(held, after.value),
  )
  if (lowering) return storyOf(wrong, { kind: 'set-back' }, momentOf('changed', lowering), [dropped])

  const change = listed.findLast(changesEntry) as LoggedCall
  const changed = momentOf('changed', change)
  const silence = listed.filter(({ position }) => position > change.position)
  const newer = silence.filter(({ offered }) => (offered ?? ABSENT) > held)
  if (newer[0]) {
    const plot = { kind: 'ignored', messages: newer.length, wasListed: true } as const
    return storyOf(wrong, plot, momentOf('ignored', newer[0]), [changed, dropped])
  }
  const repeats = silence.filter(repeatsValue)
  const lastFromMember = silence.findLast(({ from }) => from === wrong.entry.member)
  const plot = { kind: 'timed-out', silentTicks: drop.tick - change.tick, repeats: repeats.length } as const
  return storyOf(wrong, plot, dropped, [changed, lastFromMember && momentOf('ignored', lastFromMember)])
}

function storyOf(
  { entry: { node, member } }: Case,
  plot: Plot,
  deciding: Moment,
  others: readonly (Moment | undefined)[],
): Story {
  const moments = [deciding, ...others.filter((moment) => moment !== undefined)]
  moments.sort((a, b) => a.position - b.position)
  return { ...plot, node, member, moments, deciding: moments.indexOf(deciding) }
}

function isDrop({ before, after }: LoggedCall): boolean {
  return isListed(before) && !isListed(after)
}

function changesEntry({ before, after }: LoggedCall): boolean {
  return before.value !== after.value || isListed(before) !== isListed(after)
}

function repeatsValue({ offered, before }: LoggedCall): boolean {
  return offered !== ABSENT && offered === before.value
}

function momentOf(
  kind: Moment['kind'],
  { tick, position, from, offered, before, after }: LoggedCall,
): Moment {
  const known = (value: number | null): number | null => (value === ABSENT ? null : value)
  return {
    kind,
    tick,
    position,
    from,
    offered: known(offered),
    before: known(before.value),
    after: known(after.value),
  }
}

function faultMoment(kind: Moment['kind'], tick: number, position: number): Moment {
  return { kind, tick, position, from: null, offered: null, before: null, after: null }
}

/** A node's first call is its start, so there is always one that read no message. */
function lastRound({ calls }: Case): Moment {
  return momentOf('last-round', calls.findLast(({ from }) => from === null) as LoggedCall)
}

function lastFault(
  { acts, entry }: Case,
  kind: 'killed' | 'restarted' | 'node-restarted',
): Moment | undefined {
  const node = kind === 'node-restarted' ? entry.node : entry.member
  const own = acts.filter((act) => act.node === node)
  const down = own.findLast((act) => act.kind === 'down')
  const act = kind === 'killed' ? down : down && own.findLast((one) => one.kind === 'up')
  return act && faultMoment(kind, act.tick, act.after)
}

/** Returns the start and the end of the last partition between the node and the member. */
function partitionOf({ scenario, entry: { node, member, tick } }: Case): Moment[] {
  const split = scenario.actions.findLast(
    ({ kind, at, members }) =>
      kind === 'partition' &&
      at <= tick &&
      inMemberSet(String(members), node) !== inMemberSet(String(members), member),
  )
  if (!split) return []
  const end = split.at + Number(split.forTicks)
  const begins = faultMoment('split', split.at, split.at + 1)
  return end <= tick ? [begins, faultMoment('healed', end, end + 1)] : [begins]
}

function distinct(nodes: readonly number[]): number[] {
  return [...new Set(nodes)].sort((a, b) => a - b)
}
