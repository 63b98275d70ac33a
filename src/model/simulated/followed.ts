/** Computes the spread of the followed update, for the views to highlight. */

import type { Run } from '../../session/session.ts'
import type { Followed } from '../../session/topic/topic-reducer.ts'
import { ABSENT } from '../../sim/core/members/belief.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { spreadOf } from '../../sim/trace/queries/infection.ts'
import { messageKey } from '../../sim/trace/reader.ts'
import { capabilitiesOf } from '../capabilities.ts'

/**
 * Returns the `messageKey`s of the messages that bring the followed update to a node that lacks it. That includes
 * messages still in flight, whose outcome is known because the simulation runs ahead of the cursor.
 */
export function infectingMessagesOf(run: Run, { member, stamp }: Followed): ReadonlySet<number> {
  const { trace, frame } = run
  const { infections } = spreadOf(trace, member, stamp, frame.tick)
  const ahead = Math.floor(frame.tick / trace.ticksPerRound) + 1 + run.schedule.flightRounds
  const upcoming = spreadOf(trace, member, stamp, Math.min(ahead, trace.rounds) * trace.ticksPerRound)
  const infectingMessages = new Set<number>()
  for (const infection of [...infections, ...upcoming.infections])
    if (infection && infection.from >= 0)
      infectingMessages.add(messageKey(frame.nodes, infection.from, infection.seq))
  return infectingMessages
}

/** Returns the update that a member creates next after a frame, or null while it is down. */
export function nextUpdateOf(run: Run, frame: Frame, member: number): Followed | null {
  if (capabilitiesOf(run).hasTrace) return nextStampOf(run, frame, member)
  const round = Math.floor(frame.tick / run.trace.ticksPerRound)
  return frame.up[member] === 1 ? { member, stamp: 0, next: true, round } : null
}

/** Returns the next stamp that a member will create, or null while it is down. */
function nextStampOf({ trace }: Run, frame: Frame, member: number): Followed | null {
  const ownIn = ({ stamps, nodes }: Frame): number => stamps[member * nodes + member] as number
  // No node has a stamp before the first tick. The first one depends on the protocol and on the node's clock.
  const stamp = frame.tick === 0 && trace.holds(0) ? ownIn(frameAt(trace, 1)) : ownIn(frame) + 1
  return stamp === ABSENT ? null : { member, stamp, next: true }
}
