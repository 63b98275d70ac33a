/** Finds the crash or update that a race times, and measures each run's progress on it. */
import type { Run } from '../../session/session.ts'
import { followedIn, spreadsRumour } from '../../session/topic/followed.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { explicitMember, type Followed } from '../../session/topic/topic-reducer.ts'
import { type Declaration, detectsFailures } from '../../sim/core/protocol.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import { countUp } from '../../sim/trace/frame.ts'
import { beliefHistoryOf } from '../../sim/trace/queries/belief-history.ts'
import { countAware, countGivenUp } from '../../sim/trace/queries/detection.ts'
import { latestCrashAt } from '../../sim/trace/queries/outages.ts'
import { runTimeBase } from '../simulated/actual-state.ts'
import { hasDiedOutAt } from '../simulated/rumour-end.ts'
import { roundsToReachAll, spreadCurve } from '../simulated/spread-curve.ts'
import { latestDetection } from '../trade-off.ts'

/** A failure detector detects a crash. Partial views have no verdicts, and only forget the node. */
export type CrashGoal = 'detect' | 'forget'

/** The crash or update that a race times. `node` is the node that crashed or wrote the update. */
export type Subject =
  | { readonly goal: CrashGoal; readonly node: number }
  | { readonly goal: 'spread'; readonly node: number; readonly update: Followed }

export interface Progress {
  /** `count` of `total` nodes have detected the crash, forgotten the node or received the update. */
  readonly count: number
  readonly total: number
  /** The time until all nodes were done; null until then. For an update, it is a multiple of the round's length. */
  readonly ms: number | null
  /** Whether the run can no longer finish, because the node has restarted or the rumour has died out. */
  readonly isAbandoned: boolean
  /** Set while a rumour is still being sent, so that its traffic is not yet known. */
  readonly isStillSent?: boolean
  /** When the node crashed or wrote its update, and how long ago that is. */
  readonly startTick: number
  readonly elapsedMs: number
}

/** Returns the goal on which the protocols can race after a crash; null if they share none. */
export function crashGoalOf(protocols: readonly Declaration[]): CrashGoal | null {
  if (protocols.every(detectsFailures)) return 'detect'
  return protocols.every(({ holds }) => holds.kind === 'partial-view') ? 'forget' : null
}

/**
 * Returns the followed update, or else a crash that both runs have had. Null if there is neither, or while the topic
 * is the network.
 */
export function subjectOf(
  run: Run,
  other: Run,
  [here, there]: readonly [number, number] = [run.frame.tick, other.frame.tick],
): Subject | null {
  const update = followedIn(run)
  // An update is identified by its stamp, so both protocols must use the same kind of stamp.
  if (update && run.protocol.stamp === other.protocol.stamp && followedIn(other))
    return { goal: 'spread', node: update.member, update }
  const goal = crashGoalOf([run.protocol, other.protocol])
  const node = crashedNodeOf(run, here)
  if (goal === null || node === null || topicOf(run).kind === 'network') return null
  return latestCrashAt(other.trace, there, node) && { goal, node }
}

/**
 * Returns the followed, highlighted or selected member if it has crashed, or else the node that crashed last. The
 * fallback keeps the race going when the user selects a running node.
 */
export function crashedNodeOf(run: Run, position = run.frame.tick): number | null {
  const chosen = explicitMember(run.viewState.get())
  const crash = chosen === null ? null : latestCrashAt(run.trace, position, chosen)
  return (crash ?? latestCrashAt(run.trace, position))?.node ?? null
}

/** Returns a run's progress at a position; null until the node has crashed or written its update. */
export function progressOf(run: Run, subject: Subject, position = run.frame.tick): Progress | null {
  if (subject.goal === 'spread') return spreadProgress(run, subject.update, position)
  if (subject.goal === 'detect') return detectionProgress(run, subject.node, position)
  return forgettingProgress(run, subject.node, position)
}

/** Whether the run has finished, or can no longer finish. */
export function isOver(progress: Progress | null): boolean {
  return progress !== null && (progress.ms !== null || progress.isAbandoned)
}

/** Whether the run is over and its cost is final. A rumour is still sent for a while after all nodes have it. */
export function isSettled(progress: Progress | null): boolean {
  return isOver(progress) && !progress?.isStillSent
}

function detectionProgress(run: Run, node: number, position: number): Progress | null {
  const detection = latestDetection(run, node, position)
  const crash = latestCrashAt(run.trace, position, node)
  if (!crash || !detection?.counts) return null
  const { counts, ms, hasRestarted } = detection
  return {
    count: countGivenUp(counts),
    total: countAware(counts),
    ms,
    isAbandoned: hasRestarted && ms === null,
    ...since(run, crash.tick, position),
  }
}

function forgettingProgress(run: Run, node: number, position: number): Progress | null {
  const crash = latestCrashAt(run.trace, position, node)
  const history = crash && beliefHistoryOf(run.trace, node, crash.tick, crash.endTick ?? position)
  const last = history?.at(-1)
  if (!crash || !history || !last) return null
  const { unaware, observers } = last.counts
  // A message in flight can put the node back into a view, so use the last time that any view had the node.
  const forgotten = history[history.findLastIndex(({ counts }) => countAware(counts) > 0) + 1]
  const timeBase = runTimeBase(run)
  const ms = forgotten ? clockAt(forgotten.tick, timeBase) - clockAt(crash.tick, timeBase) : null
  return {
    count: unaware,
    total: observers,
    ms,
    isAbandoned: crash.endTick !== null && ms === null,
    ...since(run, crash.tick, position),
  }
}

function spreadProgress(run: Run, update: Followed, position: number): Progress | null {
  const { trace } = run
  const curve = spreadCurve(trace, update, position)
  if (curve === null) return null
  const total = countUp(frameAt(trace, position))
  const rounds = roundsToReachAll(trace, curve, total)
  const ms = rounds === null ? null : rounds * runTimeBase(run).roundMs
  const isRumourDead = hasDiedOutAt(run, position)
  return {
    count: curve.now.count,
    total,
    ms,
    isAbandoned: ms === null && isRumourDead,
    isStillSent: spreadsRumour(run.protocol) && !isRumourDead,
    ...since(run, curve.first.tick, position),
  }
}

function since(run: Run, startTick: number, position: number): Pick<Progress, 'startTick' | 'elapsedMs'> {
  const timeBase = runTimeBase(run)
  return { startTick, elapsedMs: clockAt(position, timeBase) - clockAt(startTick, timeBase) }
}
