/** Reads the merge shown when stepping by message: the message, and the lists of its sender and receiver. */

import type { Messages } from '../../locales/index.ts'
import { kindName, shortKindName } from '../../locales/label.ts'
import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { createFrameReader } from '../../sim/trace/derived.ts'
import { sendingStep } from '../../sim/trace/queries/sent-messages.ts'
import { presenterFor } from '../presenters/registry.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { sendingFunctionOf } from '../simulated/relay.ts'
import { changesBetween, messageRows, NO_CHANGES } from './changes.ts'
import type { MemberLists, Merge } from './member-lists.ts'
import { readMemberLists } from './rows.ts'

const [unsentFrame, sentFrame] = [createFrameReader(), createFrameReader()]

/**
 * Whether the user is stepping message by message. A fractional cursor tick also counts, because it can only
 * come from such a step or from a link to one.
 */
export function isSteppingMessages({ player }: Pick<Run, 'player'>): boolean {
  const { lastMove, cursorTick, playing } = player.store.get()
  return !playing && (lastMove === 'message' || !Number.isInteger(cursorTick))
}

/** Timers are left out, because they run without the node learning anything. */
function hasListChanged(node: number, old: MemberLists, now: MemberLists): boolean {
  if (old.frame.up[node] !== now.frame.up[node]) return true
  return now.members.some((member) => {
    const [was, is] = [old.row(node, member), now.row(node, member)]
    return was.belief !== is.belief || was.value !== is.value || (now.table && was.detail !== is.detail)
  })
}

/**
 * Describes how a message changed the lists from `old` to `merged`. Returns null if it carries no entries.
 */
export function mergeOf(
  run: Run,
  t: Messages,
  { kind, flight, part, tick, after }: Happening,
  old: MemberLists,
  merged: MemberLists,
): Merge | null {
  if (flight === undefined) return null
  const { trace, protocol } = run
  const { from, to } = flight
  const isLost = kind === 'drop'
  // When a probe's message is lost, the step is about the loss, so its piggybacked updates are not shown.
  if (isLost && part) return null
  // A script's message may carry other data, so it is shown even if it has no entries.
  const isScripted = scriptForNode(run.schedule.scenario, from) !== undefined
  const entries = run.details.contentOf(flight, after)
  if (entries?.length === 0 && !isScripted && !merged.table) return null
  const { sendsFirst, retell } = presenterFor(protocol)
  const sending = sendingStep(trace, flight)
  const sent = sending && readMemberLists(run, t, sentFrame(trace, sending[sendsFirst ? 'before' : 'after']))
  const unsent = sending && merged.table && readMemberLists(run, t, unsentFrame(trace, sending.before))
  const isOutdated = sent !== null && hasListChanged(from, sent, merged)
  const ageMs = clockAt(tick, runTimeBase(run)) - clockAt(flight.sentTick, runTimeBase(run))
  const changes = isLost ? NO_CHANGES : changesBetween(old, merged, true)
  const label = part ? t.steps.piggybacked : sendingFunctionOf(run, flight)
  const merge: Merge = {
    flight,
    isLost,
    isScripted,
    before: old,
    merged,
    changes,
    kind: label ?? kindName(t.messageKinds, protocol.messageKinds[flight.kind]),
    shortKind: label ?? shortKindName(t, protocol.messageKinds[flight.kind]),
    sent,
    sentNote: isOutdated ? t.merge.sentAgo(t.format.exactSeconds(ageMs)) : '',
    sentChanges: sent && unsent && !isOutdated ? changesBetween(unsent, sent) : NO_CHANGES,
    rows: entries && messageRows(old, to, entries),
    changed: merged.members.filter((member) => changes(to, member) !== null),
  }
  return retell?.(merge, { run, t, frame: merged.frame }) ?? merge
}
