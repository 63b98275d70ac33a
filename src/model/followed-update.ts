/** The update that the user follows, in words and as a curve, from a full trace or from round samples. */

import type { Messages } from '../locales/index.ts'
import type { RoundSamples } from '../session/samples/round-samples.ts'
import type { Run } from '../session/session.ts'
import type { Followed } from '../session/view-state.ts'
import { countUp } from '../sim/trace/frame.ts'
import { type Infection, spreadOf } from '../sim/trace/queries/infection.ts'
import { countHolders } from './sampled/counts.ts'
import { countUpIn, followedIn, followedStamp, sampledSpread, theoryForSamples } from './sampled/spread.ts'
import { describeFollowed, describeInfectionPath, describeSpread } from './simulated/describe-spread.ts'
import {
  describeAgainstTheory,
  describeCurve,
  roundsToReach,
  type SpreadCurve,
  spreadCurve,
} from './simulated/spread-curve.ts'
import { type TheoryApplicability, theoryForSpread } from './simulated/spread-theory.ts'

export interface FollowedUpdate {
  readonly heading: string
  /** How many nodes have it. */
  readonly reach: string
  /** Through which nodes it came to one; null if that is not recorded, or there is nothing to explain. */
  path(node: number): string | null
  /** Its curve up to the cursor, or a sentence that says why there is none. */
  curve(): UpdateCurve | string
}

interface UpdateCurve extends Pick<SpreadCurve, 'counts' | 'now'> {
  /** How many nodes there are to reach. */
  readonly nodes: number
  readonly applicability: TheoryApplicability
  readonly sentence: string
  /** By node; null if it is not recorded who told whom. */
  readonly infections: readonly (Infection | null)[] | null
}

/** Null if no update is followed. */
export function readFollowedUpdate(run: Run, t: Messages): FollowedUpdate | null {
  const { samples } = run
  const followed = samples ? followedIn(run) : run.viewState.get().followed
  if (followed === null) return null
  return samples ? sampledUpdate(run, samples, followed, t) : tracedUpdate(run, followed, t)
}

function tracedUpdate(run: Run, followed: Followed, t: Messages): FollowedUpdate {
  const { trace, frame, events } = run
  const spread = spreadOf(trace, followed.member, followed.stamp, frame.tick)
  return {
    heading: describeFollowed(run, followed, spread, t),
    reach: describeSpread(run, spread, t),
    path: (node) => describeInfectionPath(spread, node, t),
    curve() {
      const curve = spreadCurve(trace, followed, frame.tick)
      if (curve === null) return followed.next ? t.followed.notMade : t.followed.nobody
      const { scenario, activeFaults } = run.schedule
      const up = countUp(frame)
      const full = roundsToReach(curve, up)
      const madeTick = curve.first.tick
      const tick = full === null ? frame.tick : Math.min(frame.tick, madeTick + full * trace.ticksPerRound)
      const applicability = theoryForSpread({ scenario, activeFaults, trace, events, madeTick, tick })
      return {
        ...curve,
        nodes: applicability.theory?.nodes ?? Math.max(up, ...curve.counts),
        applicability,
        sentence: describeCurve(curve, up, frame.tick, trace.ticksPerRound, applicability, t),
      }
    },
  }
}

function sampledUpdate(run: Run, samples: RoundSamples, followed: Followed, t: Messages): FollowedUpdate {
  const stamp = followedStamp(samples, followed)
  const reach = describeSampledSpread(samples, followed, t)
  return {
    heading: describeFollowed(run, followed, { first: stamp === null ? null : { stamp } }, t),
    reach,
    path: () => null,
    curve() {
      const spread = sampledSpread(samples, followed)
      if (spread === null) return reach
      const { start, counts, full } = spread
      const now = { rounds: counts.length - 1, count: counts.at(-1) ?? 0 }
      const applicability = theoryForSamples(run.schedule, samples, start, full ?? now.rounds)
      const { theory } = applicability
      return {
        counts,
        now,
        nodes: full === null ? start.up.length : (counts[full] as number),
        applicability,
        sentence: theory ? describeAgainstTheory(spread, theory, t) : reach,
        infections: null,
      }
    },
  }
}

/** Says how many nodes have the followed stamp. It replays nothing unless `followed` names a round. */
function describeSampledSpread(samples: RoundSamples, followed: Followed, t: Messages): string {
  const stamp = followedStamp(samples, followed)
  const { current } = samples
  if (current !== null && current.member !== followed.member)
    return t.largeCluster.outOfFocus(followed.member)
  if (current === null || stamp === null) return t.followed.notMade
  const [holders, up] = [countHolders(current, stamp), countUpIn(current)]
  if (holders === 0) return t.followed.nobody
  const spread = followed.round === undefined ? null : sampledSpread(samples, followed)
  if (spread === null) return t.followed.some(holders, up)
  if (holders === up && spread.full !== null) return t.followed.all(up, spread.full)
  return t.followed.someAfter(holders, up, spread.counts.length - 1)
}
