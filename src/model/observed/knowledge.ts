/**
 * Takes from a trace what one node can know: its own list, its own steps, and the messages that it sent or received.
 */

import type { Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import { stepsOf } from '../../session/steps/steps.ts'
import { isFailed } from '../../sim/core/members/belief.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { emptyFrame, type Frame } from '../../sim/trace/frame.ts'
import { actsOf } from '../../sim/trace/queries/acts.ts'
import { verdictsAbout } from '../../sim/trace/queries/verdicts.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { Call } from '../cluster.ts'
import { isSteppingMessages } from '../lists/merge.ts'

/** Each trace has one buffer, because a frame of 256 nodes is too large to allocate on every paint. */
const buffersOf = perObject((_: Trace) => ({ observer: -1, frame: emptyFrame(0) }))

/**
 * Returns a frame that holds only the observer's list, and in which all others are running. A presenter that reads it
 * cannot give their real states away. The next call reuses it.
 */
export function ownFrame(trace: Trace, real: Frame, observer: number, tick: number): Frame {
  const { nodes } = real
  const buffer = buffersOf(trace)
  if (buffer.observer !== observer || buffer.frame.nodes !== nodes)
    Object.assign(buffer, { observer, frame: emptyFrame(nodes, real.notes.length) })
  const { frame } = buffer
  const [start, end] = [observer * nodes, (observer + 1) * nodes]
  frame.tick = tick
  frame.sinceTick[observer] = real.sinceTick[observer] as number
  for (const name of ['stamps', 'beliefs', 'learnedTicks'] as const)
    frame[name].set(real[name].subarray(start, end), start)
  for (const [note, values] of real.notes.entries())
    frame.notes[note]?.set(values.subarray(start, end), start)
  return frame
}

function ownHappenings(run: Run, observer: number, position: number): Happening[] {
  const round = Math.ceil(position / run.trace.ticksPerRound) - 1
  if (round < 0) return []
  return stepsOf(run, round, { kind: 'observer', member: observer }).flatMap(({ happenings }) => happenings)
}

/** Returns the observer's step that ends at the cursor; null unless the cursor got there by single-stepping. */
export function ownStep(run: Run, observer: number): Happening | null {
  const { cursorTick } = run.player.store.get()
  if (!isSteppingMessages(run) || run.shownTick !== cursorTick) return null
  return ownHappenings(run, observer, cursorTick).find(({ after }) => after === cursorTick) ?? null
}

/** Returns a whole tick, because the fraction would tell how many steps the other nodes have in it. */
export function ownTick({ frame }: Run, step: Happening | null): number {
  return step?.tick ?? Math.floor(frame.tick)
}

/** Returns the sender of the message that made the observer presume a member dead; null if a timer did, or that is not known. */
export function informantOf({ trace, frame }: Run, observer: number, member: number): number | null {
  const verdict = verdictsAbout(trace, member, 0, frame.tick).findLast((one) => one.observer === observer)
  if (!verdict) return null
  const act = actsOf(trace, verdict.round).find(
    ({ node, tick, changes }) =>
      node === observer &&
      tick === verdict.tick &&
      changes.some((one) => one.member === member && isFailed(one.to)),
  )
  return act && act.from >= 0 ? act.from : null
}

/** The fraction of its way at which a sent message is last seen. Its sender cannot know what becomes of it. */
const LAST_SEEN = 0.4
/** How long a sent message takes to get there. Its real latency is not known to its sender either. */
const LEAVING_ROUNDS = 0.2

/** Returns the messages that the observer received or sent in a step or, without one, in the round so far. */
export function ownMessages(run: Run, observer: number, step: Happening | null): Call[] {
  const { shownTick, trace, player } = run
  const happenings = step
    ? [step]
    : ownHappenings(run, observer, shownTick).filter(({ after }) => after <= shownTick)
  return happenings.flatMap(({ from, flight, sends, tick }) => {
    const ticks = player.isAnimating ? shownTick - tick : Number.POSITIVE_INFINITY
    const progress = LAST_SEEN * Math.min(1, ticks / (LEAVING_ROUNDS * trace.ticksPerRound))
    const sent = sends.map(({ to, kind }) => ({ from: observer, to, kind, progress, isLost: false }))
    return from < 0 ? sent : [{ from, to: observer, kind: flight?.kind, progress: 1, isLost: false }, ...sent]
  })
}
