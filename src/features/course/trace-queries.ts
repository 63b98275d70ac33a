/**
 * Trace queries that lessons and challenges share: when an event happened, who suspects whom, and how far a
 * rumour has spread.
 */
import { isSuspectedOrFailed } from '../../sim/core/members/belief.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import { type Act, actsOf } from '../../sim/trace/queries/acts.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { detectionCountsOf } from '../../sim/trace/queries/detection.ts'
import { clusterEventsOf } from '../../sim/trace/queries/event-log.ts'
import { infectionIntervalsOf } from '../../sim/trace/queries/infection.ts'
import { outagesAt } from '../../sim/trace/queries/outages.ts'
import { falsePositivesAt } from '../../sim/trace/queries/verdicts.ts'
import type { Figure, KeyStep, ScenarioTrace } from './lesson.ts'

/** Creates a `Question.end` that returns a fixed tick once the trace has reached it. */
export function endAtTick(tick: number): (played: ScenarioTrace) => number | null {
  return ({ trace }) => (trace.rounds * trace.ticksPerRound >= tick ? tick : null)
}

/** Returns the first event of this kind about `node`, or null if there is none yet. */
export function firstEvent(
  { trace }: ScenarioTrace,
  kind: ClusterEvent['kind'],
  node: number,
): ClusterEvent | null {
  return (
    clusterEventsOf(trace).find((item) => item.kind === kind && 'node' in item && item.node === node) ?? null
  )
}

/** Returns the tick just after that event. */
export function tickAfterEvent(
  played: ScenarioTrace,
  kind: ClusterEvent['kind'],
  node: number,
): number | null {
  const found = firstEvent(played, kind, node)
  return found ? found.tick + 1 : null
}

/** Returns the step of the first matching act from a tick on, or null if there is none yet. It gives `node` the focus. */
export function firstStep(
  { trace }: ScenarioTrace,
  fromTick: number,
  matches: (act: Act) => boolean,
  node?: number,
): KeyStep | null {
  for (let round = Math.floor(fromTick / trace.ticksPerRound); round < trace.rounds; round++) {
    const found = actsOf(trace, round).find((act) => act.tick >= fromTick && matches(act))
    if (found) return { tick: found.tick, position: found.after, node }
  }
  return null
}

/** Returns whether events of these kinds have happened to `node` before `tick`, in this order. */
export function hasGoneThrough(
  { trace }: ScenarioTrace,
  node: number,
  kinds: readonly ClusterEvent['kind'][],
  tick: number,
): boolean {
  let seen = 0
  for (const item of clusterEventsOf(trace))
    if (item.tick < tick && item.kind === kinds[seen] && 'node' in item && item.node === node) seen++
  return seen === kinds.length
}

/** Returns the tick just after the cluster first converged at or after `from`, or null if it has not yet. */
export function tickAfterConvergence({ trace }: ScenarioTrace, from: number): number | null {
  const found = clusterEventsOf(trace).find(({ kind, tick }) => kind === 'agreed' && tick >= from)
  return found ? found.tick + 1 : null
}

/** Counts the false positives in the tick range [from, to). */
export function countFalsePositivesBetween({ trace }: ScenarioTrace, from: number, to: number): number {
  const { rounds, ticksPerRound } = trace
  const countBefore = (tick: number): number => {
    const end = Math.min(tick, rounds * ticksPerRound)
    // Of a round that has been evicted, only the total at its start is left.
    const totals = falsePositivesAt(trace, end) ?? falsePositivesAt(trace, end - (end % ticksPerRound))
    return totals?.givenUp ?? 0
  }
  return Math.max(0, countBefore(to) - countBefore(from))
}

/** Returns the tick just after all had detected a crash of `node`, or null if they have not yet. */
export function tickAfterDetection({ trace }: ScenarioTrace, node: number): number | null {
  for (const outage of outagesAt(trace, trace.rounds * trace.ticksPerRound))
    if (outage.node === node && outage.kind === 'crash' && outage.detectedTick !== null)
      return outage.detectedTick + 1
  return null
}

/** Returns the virtual time between two ticks, in milliseconds. */
export function durationBetween({ scenario }: ScenarioTrace, from: number, to: number): Figure {
  return { value: clockAt(to, scenario.params) - clockAt(from, scenario.params), unit: 'ms' }
}

/** Counts the running nodes that suspect `subject` at `tick`, in the sense of `isSuspectedOrFailed`. */
export function countSuspecting({ trace }: ScenarioTrace, subject: number, tick: number): number {
  return detectionCountsOf(frameAt(trace, tick), subject).detected
}

/** Counts the members that `observer` suspects at `tick`. */
export function countSuspectedBy({ trace }: ScenarioTrace, observer: number, tick: number): number {
  const frame = frameAt(trace, tick)
  return frame.up.reduce(
    (count, _, subject) => count + Number(observer !== subject && suspects(frame, observer, subject)),
    0,
  )
}

function suspects(
  { nodes, beliefs }: { readonly nodes: number; readonly beliefs: Uint8Array },
  observer: number,
  subject: number,
): boolean {
  return isSuspectedOrFailed(beliefs[observer * nodes + subject] as number)
}

/** The update being followed: a member and its stamp. */
export interface FollowedUpdate {
  readonly member: number
  readonly stamp: number
}

/** Returns the ticks at which nodes received the update, in ascending order. */
function infectionTicks({ trace }: ScenarioTrace, { member, stamp }: FollowedUpdate): readonly number[] {
  const end = trace.rounds * trace.ticksPerRound
  return infectionIntervalsOf(trace, member, stamp, end)
    .map(({ infection }) => infection.tick)
    .sort((a, b) => a - b)
}

/** Returns the end of the round in which the last node received the update, or null if one still lacks it. */
export function tickWhenAllInformed(played: ScenarioTrace, followed: FollowedUpdate): number | null {
  const { nodes, ticksPerRound } = played.trace
  const last = infectionTicks(played, followed)[nodes - 1]
  return last === undefined ? null : (Math.floor(last / ticksPerRound) + 1) * ticksPerRound
}

/** Counts the informed nodes at the start of each round. The last entry is the count at `tick`. */
export function informedByRound(
  played: ScenarioTrace,
  followed: FollowedUpdate,
  tick: number,
): readonly number[] {
  const { ticksPerRound } = played.trace
  const ticks = infectionTicks(played, followed)
  return Array.from({ length: Math.ceil(tick / ticksPerRound) + 1 }, (_, round) => {
    const end = Math.min(tick, round * ticksPerRound)
    return Math.max(1, ticks.filter((at) => at < end).length)
  })
}
