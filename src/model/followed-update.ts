/**
 * Describes the update that the user is following, as text and as a curve, from a full trace or round
 * samples.
 */

import { max } from 'd3'
import type { Messages } from '../locales/index.ts'
import type { RoundSamples } from '../session/samples/round-samples.ts'
import type { Run } from '../session/session.ts'
import { followedIn, spreadsRumour } from '../session/topic/followed.ts'
import type { Followed } from '../session/topic/topic-reducer.ts'
import { countUp } from '../sim/trace/frame.ts'
import { type Infection, spreadOf } from '../sim/trace/queries/infection.ts'
import { sampledSpread, spreadInSamples, theoryForSamples } from './sampled/spread.ts'
import { describeInfectionPath, describeSpread, nameUpdate } from './simulated/describe-spread.ts'
import { type MissedCalls, missedCalls } from './simulated/missed-calls.ts'
import { roundsToReachAll, type SpreadCurve, spreadCurve } from './simulated/spread-curve.ts'
import { type TheoryApplicability, theoryForSpread } from './simulated/spread-theory.ts'
import { tracedSpread } from './traced/spread.ts'

export interface FollowedUpdate {
  readonly heading: string
  /** Says who got the update in this round, and how many nodes have it. */
  readonly reach: string
  /** Describes the chain of nodes through which the update reached `node`; null if no chain is recorded. */
  path(node: number): string | null
  /** Returns the update's spread curve up to the cursor; null if it has not begun, or its start is not stored. */
  curve(): UpdateCurve | null
}

interface UpdateCurve extends Pick<SpreadCurve, 'counts' | 'now'> {
  /** The number of nodes that the update has to reach. */
  readonly nodes: number
  readonly applicability: TheoryApplicability
  /** How each node got the update, indexed by node; null if senders are not recorded. */
  readonly infections: readonly (Infection | null)[] | null
  /** Only for a rumour whose messages are recorded. */
  missedCalls?(): MissedCalls
}

/** Returns the description of an update, by default the followed one; null if there is none. */
export function readFollowedUpdate(run: Run, t: Messages, followed = followedIn(run)): FollowedUpdate | null {
  const { samples, trace, frame } = run
  if (followed === null) return null
  const { member, stamp } = followed
  const spread = samples ? spreadInSamples(run, followed) : tracedSpread(run, followed)
  return {
    heading: spread ? t.picture.following.holders(nameUpdate(run, spread, t)) : t.spread.heading,
    reach: spread ? describeSpread(run, spread, t) : t.largeCluster.outOfFocus(member),
    path: (node) =>
      samples ? null : describeInfectionPath(spreadOf(trace, member, stamp, frame.tick), node, t),
    curve: () => (samples ? sampledCurve(run, samples, followed) : tracedCurve(run, followed)),
  }
}

function tracedCurve(
  { trace, frame, events, schedule, protocol }: Run,
  followed: Followed,
): UpdateCurve | null {
  const curve = spreadCurve(trace, followed, frame.tick)
  if (curve === null) return null
  const { scenario, activeFaults } = schedule
  const up = countUp(frame)
  const full = roundsToReachAll(trace, curve, up)
  const reached = full === null ? undefined : curve.counts[full]
  const madeTick = curve.first.tick
  const tick = full === null ? frame.tick : Math.min(frame.tick, madeTick + full * trace.ticksPerRound)
  const applicability = theoryForSpread({ scenario, activeFaults, trace, events, madeTick, tick })
  return {
    ...curve,
    nodes: applicability.theory?.nodes ?? reached ?? Math.max(up, max(curve.counts) ?? 0),
    applicability,
    ...(spreadsRumour(protocol) && { missedCalls: () => missedCalls(trace, protocol.messageKinds, curve) }),
  }
}

function sampledCurve(
  { schedule, frame }: Run,
  samples: RoundSamples,
  followed: Followed,
): UpdateCurve | null {
  const spread = sampledSpread(samples, followed)
  if (spread === null) return null
  const { start, counts, full } = spread
  const now = { rounds: counts.length - 1, count: counts.at(-1) ?? 0 }
  return {
    counts,
    now,
    nodes: full === null ? Math.max(countUp(frame), max(counts) ?? 0) : (counts[full] as number),
    applicability: theoryForSamples(schedule, samples, start, full ?? now.rounds),
    infections: null,
  }
}
