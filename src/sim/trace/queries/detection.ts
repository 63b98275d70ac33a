/**
 * Defines failure detection: how the running nodes' beliefs about a node compare with its actual state. An
 * observer either has never known the node, believes it live, suspects it, or has declared it dead or removed
 * it. The last two count as detection if the node is in fact down or paused.
 */
import {
  BELIEFS,
  isDeadOrRemoved,
  isSuspectedOrFailed,
  LIVE,
  SUSPECT,
  UNKNOWN,
} from '../../core/members/belief.ts'
import { type Correctness, classifyBelief, type Truth } from '../../core/members/truth.ts'
import { NOT_YET } from '../../core/records/event.ts'
import { type Frame, isRunning, truthOf } from '../frame.ts'

/** Counts of the other running nodes' beliefs about one node. */
export interface DetectionCounts {
  readonly node: number
  readonly truth: Truth
  /** All other running nodes. */
  readonly observers: number
  readonly unaware: number
  readonly believers: number
  /** Those that suspect it, mark it stale, or have declared it dead or removed it. */
  readonly detected: number
  /** Those whose belief is exactly `suspect`, which does not include stale. */
  readonly suspicious: number
  readonly declaredDead: number
}

/** The part of a frame with the actual states and the beliefs. */
export type BeliefState = Pick<Frame, 'nodes' | 'up' | 'frozen' | 'beliefs'>

/** Counts the other running nodes that hold each belief about a member, by index into BELIEFS. */
export function beliefCountsOf(frame: BeliefState, subject: number): number[] {
  const counts: number[] = BELIEFS.map(() => 0)
  for (let observer = 0; observer < frame.nodes; observer++)
    if (observer !== subject && isRunning(frame, observer)) {
      const belief = frame.beliefs[observer * frame.nodes + subject] as number
      counts[belief] = (counts[belief] as number) + 1
    }
  return counts
}

/** Returns the detection counts for a node. */
export function detectionCountsOf(frame: BeliefState, node: number): DetectionCounts {
  return detectionFromCounts(beliefCountsOf(frame, node), node, truthOf(frame, node))
}

/** Like `detectionCountsOf`, from beliefs that are already counted. */
export function detectionFromCounts(
  opinions: ArrayLike<number>,
  node: number,
  truth: Truth,
): DetectionCounts {
  const count = (fits: (belief: number) => boolean): number =>
    BELIEFS.reduce((sum, _, belief) => sum + (fits(belief) ? (opinions[belief] as number) : 0), 0)
  return {
    node,
    truth,
    observers: count(() => true),
    unaware: opinions[UNKNOWN] as number,
    believers: opinions[LIVE] as number,
    detected: count(isSuspectedOrFailed),
    suspicious: opinions[SUSPECT] as number,
    declaredDead: count(isDeadOrRemoved),
  }
}

/** Counts the observers that hold a verdict on the node, and do not merely suspect it. */
export function countGivenUp({ detected, suspicious }: DetectionCounts): number {
  return detected - suspicious
}

/** Counts the observers that know the node. One that never heard of it has nothing to detect. */
export function countAware({ observers, unaware }: DetectionCounts): number {
  return observers - unaware
}

export function isDetectedByAll(counts: DetectionCounts): boolean {
  return countAware(counts) > 0 && countGivenUp(counts) === countAware(counts)
}

/** Compares an observer's belief about a node with its actual state. */
function verdictOf(frame: BeliefState, observer: number, subject: number): Correctness {
  return classifyBelief(truthOf(frame, subject), frame.beliefs[observer * frame.nodes + subject] as number)
}

/**
 * Whether some node is running, none is paused, and every running node is correct about every other. Nobody
 * can know whether a paused node will resume.
 */
export function isConverged(frame: BeliefState): boolean {
  if (frame.frozen.includes(1)) return false
  const running = Array.from(frame.up.keys()).filter((node) => isRunning(frame, node))
  return (
    running.length > 0 &&
    running.every((observer) =>
      frame.up.every((_, subject) => {
        const verdict = observer === subject ? 'right' : verdictOf(frame, observer, subject)
        return verdict === 'right' || verdict === 'none'
      }),
    )
  )
}

/** Counts the nodes that have joined, whether or not they are still up. */
export function countJoined(frame: Pick<Frame, 'up' | 'reason'>): number {
  return frame.up.filter((_, node) => !hasNotJoined(frame, node)).length
}

/** Whether a node is down only because it has not joined yet. */
export function hasNotJoined({ up, reason }: Pick<Frame, 'up' | 'reason'>, node: number): boolean {
  return up[node] !== 1 && reason[node] === NOT_YET
}
