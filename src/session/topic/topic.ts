/** The topic: what the caption, the side panel, the figures and the highlighted member are all about. */

import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { NOT_YET } from '../../sim/core/records/event.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { detectionCountsOf } from '../../sim/trace/queries/detection.ts'
import { falsePositivesAt } from '../../sim/trace/queries/verdicts.ts'
import type { Trace } from '../../sim/trace/trace.ts'
import type { RoundSamples } from '../samples/round-samples.ts'
import { type FollowedSource, followedIn } from './followed.ts'
import { explicitMember, type TopicKind, type TopicState } from './topic-reducer.ts'

export interface Topic {
  /**
   * `update` while one is followed, or else what the latest action concerned. `run` if there was none. Under
   * View as, the steps have the topic `observer`, whose member is that node.
   */
  readonly kind: 'update' | TopicKind | 'run' | 'observer'
  /** The focus member, whose entry is highlighted in every list. */
  readonly member: number
}

interface TopicSource extends FollowedSource {
  readonly samples: RoundSamples | null
  readonly schedule: FaultSchedule
}

/** Returns the reducer's result as it applies to the drawn frame. */
export function topicOf(run: TopicSource): Topic {
  const { frame, samples, schedule } = run
  const followed = followedIn(run)
  if (followed) return { kind: 'update', member: followed.member }
  const state = { ...run.viewState.get(), followed }
  const member =
    samples?.member ?? explicitMember(state, frame.nodes) ?? defaultMember(frame, schedule, state.accused)
  // The entries for a member that has stopped say nothing about the network.
  if (state.topic === 'network' && !isRunning(frame, member)) return { kind: 'member', member }
  return { kind: state.topic ?? 'run', member }
}

/** The node that a presenter's buttons act on. */
export function targetNode(run: TopicSource): number {
  return run.viewState.get().selected ?? topicOf(run).member
}

/**
 * The member that a large cluster is sampled for. Its default cannot depend on the frame, which is made of those
 * samples. It lies away from the drawing's edge and from the line between two halves.
 */
export function sampledMember(state: TopicState, nodes: number): number {
  return explicitMember(state, nodes) ?? Math.floor((7 * nodes) / 12)
}

/**
 * Whether the run is about a failure: a member has stopped, or has been wrongly accused. A recovery does not end
 * that, so the picture keeps its form during playback. A partition does not count, because it takes whole lists to show both sides.
 */
export function isAboutFailure(run: TopicSource & { readonly trace: Trace }): boolean {
  const { frame, schedule, trace } = run
  const { kind, member } = topicOf(run)
  if (kind === 'update') return false
  const hasFailed = failedMember(frame, schedule) !== null
  if (hasFailed && !isRunning(frame, member)) return true
  if (schedule.scenario.actions.some(({ at, kind }) => at < frame.tick && kind === 'partition')) return false
  const totals = falsePositivesAt(trace, frame.tick)
  return hasFailed || (totals !== null && totals.givenUp + totals.suspected > 0)
}

/** Accusations come and go within a round, so the picture would flicker if it forgot them at once. */
export const ACCUSATION_ROUNDS = 8

/** Whether a member is not running or is accused, or the last few rounds had a false positive. */
export function isTroubled(
  { frame, trace }: { readonly frame: Frame; readonly trace: Trace },
  member: number,
): boolean {
  if (!isRunning(frame, member) || detectionCountsOf(frame, member).detected > 0) return true
  const round = Math.floor(frame.tick / trace.ticksPerRound)
  const totalAt = (each: number): number => {
    const totals = falsePositivesAt(trace, Math.max(0, each) * trace.ticksPerRound)
    return totals ? totals.givenUp + totals.suspected : 0
  }
  return totalAt(round) > totalAt(round - ACCUSATION_ROUNDS)
}

function defaultMember(frame: Frame, schedule: FaultSchedule, accused: number | null): number {
  const node = failedMember(frame, schedule) ?? accused ?? 0
  return node < frame.nodes ? node : 0
}

/** Returns the member that failed last, even if it runs again; null if none has. */
export function failedMember(frame: Frame, schedule: FaultSchedule): number | null {
  return lastFailed(frame) ?? lastRecovered(schedule, frame)
}

function lastFailed(frame: Frame): number | null {
  const failedAt = (node: number): number =>
    (frame.up[node] === 1 ? frame.frozenTick : frame.sinceTick)[node] as number
  let last: number | null = null
  for (let node = 0; node < frame.nodes; node++) {
    if (isRunning(frame, node) || (frame.up[node] !== 1 && frame.reason[node] === NOT_YET)) continue
    if (last === null || failedAt(node) > failedAt(last)) last = node
  }
  return last
}

const STOPS = new Set(['kill', 'crash', 'freeze', 'leave'])

/** Whether the scenario stops a node at or after the drawn frame. */
export function stopsLater({ schedule, frame }: TopicSource, member: number): boolean {
  return schedule.scenario.actions.some(
    ({ at, kind, node }) => at >= frame.tick && node === member && STOPS.has(kind),
  )
}

/** A node that runs again keeps the focus, because how the others take it back is the rest of its story. */
function lastRecovered({ scenario }: FaultSchedule, { tick }: Frame): number | null {
  const node = scenario.actions.filter(({ at, kind }) => at < tick && STOPS.has(kind)).at(-1)?.node
  return typeof node === 'number' ? node : null
}
