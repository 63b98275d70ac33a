/** Which rows of the member lists have changed, and which rows of a message are new to its receiver. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, UNKNOWN } from '../../sim/core/members/belief.ts'
import { hasStamps } from '../../sim/core/members/holding.ts'
import type { MessageEntry } from '../../sim/core/records/round-details.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { presenterFor } from '../presenters/registry.ts'
import type { MemberListRow, MemberLists, MessageRow, RowChanges } from './member-lists.ts'
import { readMemberLists } from './rows.ts'

export const NO_CHANGES: RowChanges = () => null

/**
 * Returns a lookup of the rows that differ between two snapshots of the lists. A node's row for itself is
 * ignored unless `ownRow` is set, because in most protocols it changes every round without any merge.
 */
export function changesBetween(before: MemberLists, now: MemberLists, ownRow = false): RowChanges {
  const [old, current] = [before.frame, now.frame]
  const isSame = (observer: number, member: number): boolean => {
    const rowIn = (lists: MemberLists): MemberListRow => lists.row(observer, member)
    if (now.table)
      return rowIn(before).value === rowIn(now).value && rowIn(before).detail === rowIn(now).detail
    const pair = observer * current.nodes + member
    if (observer === member && !ownRow) return true
    if (old.beliefs[pair] !== current.beliefs[pair]) return false
    // A partial view's values are ages, which all grow at once, so they do not count.
    if (now.drains || now.capacity !== null) return old.stamps[pair] === current.stamps[pair]
    // The displayed value may not be the stamp: Redis shows its count of failure reports.
    return rowIn(before).value === rowIn(now).value
  }
  return (observer, member) => {
    const isRestarted = old.sinceTick[observer] !== current.sinceTick[observer]
    return isRestarted || isSame(observer, member) ? null : before.row(observer, member)
  }
}

const roundStartFrame = createFrameReader()

/**
 * Returns the rows changed so far in the round being drawn. On a round boundary, uses the round that just
 * ended.
 */
export function changesInRound(run: Run, t: Messages, now: MemberLists): RowChanges {
  const { trace } = run
  const round = Math.ceil(now.frame.tick / trace.ticksPerRound) - 1
  if (round < 0 || trace.missing({ from: round, to: round + 1 }) !== null) return NO_CHANGES
  // Tables and partial views get their initial values in the first tick. Skip it, so that they do not show as
  // changes.
  const firstTick = hasStamps(run.protocol) ? 0 : Math.min(1, now.frame.tick)
  const start = Math.max(round * trace.ticksPerRound, firstTick)
  const before = readMemberLists(run, t, roundStartFrame(trace, start))
  return changesBetween(before, now, presenterFor(run.protocol).marksOwnRow)
}

/**
 * Converts a message's entries to display rows, sorted by member, and flags those that are new to `receiver`.
 */
export function messageRows(
  lists: MemberLists,
  receiver: number,
  entries: readonly MessageEntry[],
): MessageRow[] {
  if (lists.table) return lists.table.messageRows(receiver, entries)
  return entries
    .map((entry) => {
      const { member, stamp, belief } = entry
      const state = belief === UNKNOWN ? '' : lists.stateText(belief)
      const text = `${state} ${stamp === ABSENT ? '' : lists.stampText(stamp)}`.trim()
      // A receiver that is down has no list to compare with, so nothing is flagged as new.
      const isNew = lists.frame.up[receiver] === 1 && lists.isNew(receiver, entry)
      const isAgreed = !isNew && belief !== UNKNOWN && belief === lists.belief(receiver, member)
      return {
        member,
        text,
        isNew,
        ...(isAgreed && { isAgreed }),
        ...(lists.capacity !== null && { isLowerNewer: true as const }),
      }
    })
    .sort((a, b) => a.member - b.member)
}
