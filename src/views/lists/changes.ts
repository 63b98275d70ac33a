/** Which rows of the member lists have changed, and which entries of a message are new to its receiver. */

import type { OpeningMessages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/belief.ts'
import type { MessageEntry } from '../../sim/core/round-details.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { presenterFor } from '../presenters/registry.ts'
import type { MessageRow } from './member-lists.ts'
import { type MemberListRow, type MemberLists, readMemberLists } from './rows.ts'

export type { MessageRow }

/** Returns the row as it was before, or null if it has not changed. */
export type RowChanges = (observer: number, member: number) => MemberListRow | null

export const NO_CHANGES: RowChanges = () => null

/** A node's own row changes in every round without any merge, so it counts only when `ownRow` says so. */
export function changesBetween(before: MemberLists, now: MemberLists, ownRow = false): RowChanges {
  const [old, current] = [before.frame, now.frame]
  return (observer, member) => {
    const pair = observer * current.nodes + member
    const isSame = now.table
      ? `${Object.values(before.row(observer, member))}` === `${Object.values(now.row(observer, member))}`
      : old.stamps[pair] === current.stamps[pair] &&
        old.beliefs[pair] === current.beliefs[pair] &&
        // Redis's value column is a note.
        (now.drains || before.row(observer, member).value === now.row(observer, member).value)
    const isRestarted = old.sinceTick[observer] !== current.sinceTick[observer]
    return isSame || isRestarted || (observer === member && !ownRow && !now.table)
      ? null
      : before.row(observer, member)
  }
}

const roundStartFrame = createFrameReader()

/** What has changed in the round that is drawn; at the end of a round, in that whole round. */
export function changesInRound(run: Run, t: OpeningMessages, now: MemberLists): RowChanges {
  const { trace } = run
  const round = Math.ceil(now.frame.tick / trace.ticksPerRound) - 1
  if (round < 0 || trace.missing({ from: round, to: round + 1 }) !== null) return NO_CHANGES
  // A table gets its starting values in the first tick, which is no change worth showing.
  const start = Math.max(round * trace.ticksPerRound, now.table ? Math.min(1, now.frame.tick) : 0)
  const before = readMemberLists(run, t, roundStartFrame(trace, start))
  return changesBetween(before, now, presenterFor(run.protocol).marksOwnRow)
}

/** At the same stamp, a worse state overrides a better one. */
const SEVERITY: Readonly<Record<number, number>> = { [LIVE]: 0, [SUSPECT]: 1, [DEAD]: 2, [REMOVED]: 3 }

/** Whether an entry of a message is newer than what its receiver holds in a frame. */
export function isNewTo({ nodes, stamps, beliefs }: Frame, receiver: number, entry: MessageEntry): boolean {
  const { member, stamp, belief } = entry
  const pair = receiver * nodes + member
  const [heldStamp, heldBelief] = [stamps[pair] as number, beliefs[pair] as number]
  if (belief === UNKNOWN) return member !== receiver && stamp > heldStamp
  if (heldBelief === UNKNOWN) return true
  if (stamp !== ABSENT && stamp !== heldStamp)
    return stamp > heldStamp && (member !== receiver || belief !== LIVE)
  return (SEVERITY[belief] ?? 0) > (SEVERITY[heldBelief] ?? 0)
}

/** The rows of a message to `receiver`, by member. */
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
      // A node that is down has no list to which anything could be new.
      const isNew = lists.frame.up[receiver] === 1 && isNewTo(lists.frame, receiver, entry)
      return { member, text, isNew }
    })
    .sort((a, b) => a.member - b.member)
}
