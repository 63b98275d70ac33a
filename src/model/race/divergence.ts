/** Finds and describes the point where a run and its comparison run diverge. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import { msPerTick } from '../../session/comparison/comparison.ts'
import type { Run } from '../../session/session.ts'
import { BELIEFS, beliefName } from '../../sim/core/members/belief.ts'
import {
  findTraceDivergence,
  type PlainEvent,
  type TraceDivergence,
} from '../../sim/trace/queries/divergence.ts'
import { withTies } from '../../sim/trace/queries/event-log.ts'
import { hasSent } from '../../sim/trace/queries/shared-messages.ts'
import type { ComparedRun } from '../compared-run.ts'
import { runTimeBase } from '../simulated/actual-state.ts'

/** Whether both runs show the same time. The comparison run may still be catching up. */
export function areInSync(run: Run, otherRun: Run): boolean {
  const timeOf = ({ frame, store }: Run): number => frame.tick * msPerTick(store.get().scenario)
  return Math.abs(timeOf(otherRun) - timeOf(run)) < msPerTick(run.store.get().scenario)
}

/** Whether both runs have the same tick length, so that their events can be compared. */
function haveSameTimeBase(run: Run, otherRun: Run): boolean {
  const [here, there] = [run.store.get().scenario.params, otherRun.store.get().scenario.params]
  return here.roundMs === there.roundMs && here.ticksPerRound === there.ticksPerRound
}

/** Returns what a view of `run` needs in order to mark the messages that `other` did not send. */
export function createComparedRun(run: Run, other: Run): ComparedRun {
  return {
    run: other,
    lacks(message) {
      const { trace } = other
      const isKnown =
        haveSameTimeBase(run, other) && trace.holds(Math.floor(message.sentTick / trace.ticksPerRound))
      return isKnown && !hasSent(trace, message)
    },
  }
}

/** Returns the first event that the runs do not share, up to the cursor, or null. */
export function currentDivergence(run: Run, otherRun: Run): TraceDivergence | null {
  return haveSameTimeBase(run, otherRun)
    ? findTraceDivergence(run.trace, otherRun.trace, Math.min(run.frame.tick, otherRun.frame.tick))
    : null
}

/** Says where the runs diverge, or why there is no such point. */
export function summarizeDivergence(run: Run, otherRun: Run, messages: Messages): string {
  const divergence = currentDivergence(run, otherRun)
  if (divergence) return describeDivergence(run, otherRun, divergence, messages)
  return haveSameTimeBase(run, otherRun) ? messages.compare.alike : messages.compare.otherPeriod
}

/** Describes when the runs diverge and by which event. */
export function describeDivergence(
  run: Run,
  otherRun: Run,
  divergence: TraceDivergence,
  messages: Messages,
): string {
  const { compare } = messages
  const { tick, first, second } = divergence
  const timeBase = runTimeBase(run)
  const when =
    tick === 0
      ? compare.atOnce
      : compare.part(messages.time.moment(tick / timeBase.ticksPerRound, timeBase.roundMs))
  const here = describeTieOnlyIn(run, otherRun, first, messages)
  const there = describeTieOnlyIn(otherRun, run, second, messages)
  if (here !== null) return `${when} ${compare.onlyHere(here)}`
  if (there !== null) return `${when} ${compare.onlyThere(there)}`
  return `${when} ${describeFirstDifference(first, second, messages)}`.trim()
}

/**
 * Describes an event as a tie if several observers were first to detect a failure in its tick. Null if there is no
 * tie, or if the other run detects the failure in the same tick.
 */
function describeTieOnlyIn(
  run: Run,
  other: Run,
  event: PlainEvent | null,
  messages: Messages,
): string | null {
  if (event?.kind !== 'judge') return null
  const detectionIn = ({ trace, events }: Run) =>
    withTies(trace, events)
      .filter((item) => item.kind === 'first-noticed' || item.kind === 'declared')
      .find(({ tick, node, to }) => tick === event.tick && node === event.other && to === event.detail)
  const tied = detectionIn(run)?.tied
  return tied && !detectionIn(other)
    ? messages.happened.tie(tied.length, event.other, beliefName(event.detail))
    : null
}

function describeFirstDifference(
  here: PlainEvent | null,
  there: PlainEvent | null,
  messages: Messages,
): string {
  const { compare } = messages
  if (here === null) return there === null ? '' : compare.onlyThere(describePlainEvent(there, messages))
  if (there === null) return compare.onlyHere(describePlainEvent(here, messages))
  const [one, other] = [describePlainEvent(here, messages), describePlainEvent(there, messages)]
  const isCall = here.kind === 'send' && there.kind === 'send' && here.node === there.node
  if (!isCall) return one === other ? compare.otherwise(one) : compare.each(one, other)
  const node = nodeName(here.node)
  const called = nodeName(there.other)
  const instead = nodeName(here.other)
  if (called !== instead) return compare.instead(node, called, instead)
  if (here.detail === there.detail) return compare.otherwise(one)
  return compare.takes(node, called, there.detail > here.detail)
}

/** Describes an event in a few words. */
export function describePlainEvent(
  { kind, node, other, detail }: PlainEvent,
  { compare, views }: Messages,
): string {
  return kind === 'judge'
    ? views.believes[BELIEFS[detail] ?? 'unknown'](node, other)
    : compare.events[kind](nodeName(node), nodeName(other))
}
