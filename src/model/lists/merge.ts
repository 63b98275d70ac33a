/** Reads the merge shown when stepping by message: the message, and the lists of its sender and receiver. */

import type { OpeningMessages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { Run } from '../../session/session.ts'
import { scriptForNode } from '../../sim/core/custom-protocol.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { arrivalAt, messagesSentBetween, sendingStep } from '../../sim/trace/queries/sent-messages.ts'
import { presenterFor } from '../presenters/registry.ts'
import { changesBetween, messageRows, NO_CHANGES } from './changes.ts'
import type { Merge } from './member-lists.ts'
import { readMemberLists } from './rows.ts'

const [unsentFrame, sentFrame] = [createFrameReader(), createFrameReader()]
const [frameBefore, frameAfter] = [createFrameReader(), createFrameReader()]

/** Whether the cursor was stepped by message. A link to such a position is the only other way into a tick. */
export function isSteppingMessages({ player }: Pick<Run, 'player'>): boolean {
  const { lastMove, cursorTick, playing } = player.store.get()
  return !playing && (lastMove === 'message' || !Number.isInteger(cursorTick))
}

/** The merge that the cursor stands right after; null unless it was stepped there by message. */
export function mergeOf(run: Run, t: OpeningMessages): Merge | null {
  const { trace, protocol } = run
  const arrival = isSteppingMessages(run) ? arrivalAt(trace, run.player.store.get().cursorTick) : null
  if (arrival === null) return null
  const { from, seq, to, isLost, before, after } = arrival
  const round = Math.floor(before / trace.ticksPerRound)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  // A frozen node reads its messages later than they were due.
  const firstRound = Math.min(round, waitingSince(run, before, to)) - run.schedule.flightRounds
  const flight = messagesSentBetween(trace, firstRound, round).find(
    (one) => one.from === from && one.seq === seq,
  )
  if (flight === undefined) return null

  const old = readMemberLists(run, t, frameBefore(trace, before))
  const merged = readMemberLists(run, t, frameAfter(trace, after))
  const { sendsFirst, retell } = presenterFor(protocol)
  const sending = sendingStep(trace, flight)
  const sent = sending && readMemberLists(run, t, sentFrame(trace, sending[sendsFirst ? 'before' : 'after']))
  const unsent = sending && merged.table && readMemberLists(run, t, unsentFrame(trace, sending.before))
  const entries = run.details.contentOf(flight, after)
  const changes = isLost ? NO_CHANGES : changesBetween(old, merged, true)
  const merge: Merge = {
    flight,
    position: after / trace.ticksPerRound,
    isLost,
    isScripted: scriptForNode(run.schedule.scenario, from) !== undefined,
    before: old,
    merged,
    changes,
    kind: kindName(t.messageKinds, protocol.messageKinds[flight.kind]),
    sent,
    sentChanges: sent && unsent ? changesBetween(unsent, sent) : NO_CHANGES,
    rows: entries && messageRows(old, to, entries),
    changed: merged.members.filter((member) => changes(to, member) !== null),
  }
  return retell?.(merge, t) ?? merge
}

/** The round in which a node's latest pause began, if that pause ends in this tick. */
function waitingSince({ trace }: Run, position: number, node: number): number {
  const { frozen, frozenTick } = frameBefore(trace, Math.floor(position))
  return Math.floor((frozen[node] === 1 ? (frozenTick[node] as number) : position) / trace.ticksPerRound)
}
