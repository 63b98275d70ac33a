/** Explains a large cluster's state: how the focus member's failure was detected, and what divides the nodes. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import { CONVERGED_FRACTION, type RoundSamples } from '../../session/samples/round-samples.ts'
import { timeoutRoundsOf } from '../../session/samples/scale-up.ts'
import type { Run } from '../../session/session.ts'
import { spreadsRumour } from '../../session/topic/followed.ts'
import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import { affectsTransport } from '../../sim/core/actions/fault.ts'
import type { FaultSchedule } from '../../sim/core/actions/schedule.ts'
import { isFailed, LIVE, SUSPECT } from '../../sim/core/members/belief.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import { roundOf } from '../../sim/core/time/clock.ts'
import { countAware, countGivenUp, isDetectedByAll } from '../../sim/trace/queries/detection.ts'
import { presenterFor } from '../presenters/registry.ts'
import { isTimestamp } from '../presenters/stamps.ts'
import { countHolders, newestStamp, sampleCounts } from './counts.ts'
import { observerCounts, outagesIn, type SampledRun } from './failures.ts'
import { countUpIn, hasDiedOut } from './spread.ts'

/** Longer lists of nodes are shown as a count. */
const MAX_NAMED = 3

/** How the focus member's failure was detected. */
interface FailureDetection {
  /** The round in which the member went down. */
  readonly round: number
  /** The number of nodes that had already given the member up when it went down. */
  readonly falsePositives: number
  /** The first nodes to detect the failure, and the round; null until one does. */
  readonly first: { readonly round: number; readonly nodes: readonly number[] } | null
}

/**
 * Finds when the focus member failed and who detected it first, or else who first held a belief that `matches`.
 * Null if it is up, or that round is not stored.
 */
export function detectionIn(
  samples: Pick<RoundSamples, 'at'>,
  now: RoundSample,
  matches = isFailed,
): FailureDetection | null {
  const since: RoundSample[] = []
  let last: RoundSample | null = now
  for (; last?.member === now.member && last.up[now.member] === 0; last = samples.at(last.round - 1))
    since.push(last)
  if (last === null || last === now || last.member !== now.member) return null
  const beliefsAtKill = since.at(-1)?.beliefsAtKill
  if (beliefsAtKill) last = { ...last, beliefs: beliefsAtKill }
  const failure = { round: last.round, falsePositives: countGivenUp(sampleCounts(last)) }
  // A node that had given the member up before the failure has not detected anything, unless a last update from the
  // member makes it take that back first. A verdict that is taken back later does not count either, so the rounds
  // are read from the latest to the earliest.
  const retracted = new Set<number>()
  let first: FailureDetection['first'] = null
  for (const [index, sample] of since.entries()) {
    const changes = changesBetween(since[index + 1] ?? last, sample)
    const nodes = changes
      .filter(({ node, from, to }) => matches(to) && !matches(from) && !retracted.has(node))
      .map(({ node }) => node)
    if (nodes.length > 0) first = { round: sample.round - 1, nodes }
    for (const { node, to } of changes) if (to === LIVE) retracted.add(node)
  }
  return { ...failure, first }
}

type Changes = readonly { readonly node: number; readonly from: number; readonly to: number }[]

const knownChanges = new WeakMap<RoundSample, Changes>()

function changesBetween(before: RoundSample, sample: RoundSample): Changes {
  const changes =
    knownChanges.get(sample) ??
    [...sample.beliefs.keys()]
      .filter((node) => sample.beliefs[node] !== before.beliefs[node])
      .map((node) => ({ node, from: before.beliefs[node] as number, to: sample.beliefs[node] as number }))
  knownChanges.set(sample, changes)
  return changes
}

interface PartitionStatus {
  /**
   * `cut`: the partition is active. `apart`: it has healed, but the sides have not rejoined. `healed`: they
   * have.
   */
  readonly kind: 'cut' | 'apart' | 'healed'
  readonly partition: ActiveFault
}

/** Returns the state of the latest partition that blocks both datagrams and streams; null if none has begun. */
export function partitionStatus(schedule: FaultSchedule, sample: RoundSample): PartitionStatus | null {
  const tick = sample.round * schedule.timeBase.ticksPerRound
  const begun = schedule.activeFaults.filter(
    ({ fault, action, from }) =>
      fault.kind === 'partition' &&
      from <= tick &&
      affectsTransport(action, 'datagram') &&
      affectsTransport(action, 'stream'),
  )
  const partition = begun.findLast(({ until }) => tick < until) ?? begun.at(-1)
  if (partition === undefined) return null
  if (tick < partition.until) return { kind: 'cut', partition }
  return { kind: isApart(partition, sample) ? 'apart' : 'healed', partition }
}

/**
 * The sides count as apart if the fraction of nodes that consider the focus member failed is higher on the
 * far side of the partition than on the member's own side, by more than this.
 */
const APART_THRESHOLD = 0.2

/**
 * Whether the sides of a healed partition are still apart. It compares the two sides, so that a member that
 * has just restarted, which both consider failed, does not count. Suspicions are ignored, because a suspect
 * is still probed.
 */
function isApart({ action }: ActiveFault, { up, member, beliefs }: RoundSample): boolean {
  if (up[member] === 0) return false
  const isInside = (node: number): boolean => inMemberSet(String(action.members), node)
  const [own, other] = [
    { nodes: 0, silent: 0 },
    { nodes: 0, silent: 0 },
  ]
  beliefs.forEach((belief, node) => {
    if (up[node] === 0) return
    const side = isInside(node) === isInside(member) ? own : other
    side.nodes++
    if (isFailed(belief)) side.silent++
  })
  return other.silent / Math.max(other.nodes, 1) - own.silent / own.nodes > APART_THRESHOLD
}

/**
 * Whether the cluster is still forming: no fault has begun, and the nodes have not all learned of each other.
 */
function isJoining({ activeFaults, timeBase }: FaultSchedule, sample: RoundSample): boolean {
  const isUndisturbed = activeFaults.every(({ from }) => from >= sample.round * timeBase.ticksPerRound)
  return isUndisturbed && sample.live < CONVERGED_FRACTION && sampleCounts(sample).detected === 0
}

type Source = SampledRun & Pick<Run, 'protocol' | 'frame'>

/**
 * Returns sentences that explain what the graph cannot show. They change seldom, so a screen reader can
 * announce them.
 */
export function describeStatus(source: Source, now: RoundSample, t: Messages): readonly string[] {
  const { schedule, protocol, samples } = source
  const { largeCluster } = t
  if (spreadsRumour(protocol))
    return hasDiedOut(samples, now, schedule)
      ? [largeCluster.diedOut(countUpIn(now) - countHolders(now, newestStamp(now)))]
      : []
  if (isJoining(schedule, now)) return [largeCluster.joining]
  return [...describeDetection(source, now, t), ...describePartition(source, now, t)]
}

function describeDetection(source: Source, now: RoundSample, t: Messages): string[] {
  const { schedule, protocol, samples } = source
  const { largeCluster, format } = t
  const outages = outagesIn(source, now)
  const outage = outages.at(-1)
  if (outage === undefined) return []
  if (outage.endTick !== null)
    return [largeCluster.back(now.member, roundOf(outage.endTick, schedule.timeBase))]
  // A leave is no failure. The caption says who has heard of it.
  if (outage.kind === 'leave') return []
  const counts = observerCounts(source, now)
  if (countAware(sampleCounts(now)) === 0) return [largeCluster.neverKnown(now.member)]
  const detection = detectionIn(samples, now)
  if (detection === null) return []
  const { round, falsePositives, first } = detection
  // After an earlier outage, those verdicts may only have been out of date.
  const lines = falsePositives > 0 ? [largeCluster.givenUpBefore(falsePositives, outages.length === 1)] : []
  if (first === null) {
    const timeout = timeoutRoundsOf(schedule.scenario)
    if (timeout !== null && counts.believers > 0)
      lines.push(largeCluster.willDetect(timeout, Math.ceil(round + timeout)))
    return [...lines, ...describeSuspicion(source, now, t)]
  }
  // Without the beliefs at the kill, a verdict in the same round may have come before it.
  const isMidRound = outage.tick > round * schedule.timeBase.ticksPerRound
  if (first.round === round && isMidRound && !samples.at(round + 1)?.beliefsAtKill) return lines
  const { nodes } = first
  if (nodes.length === counts.observers)
    lines.push(largeCluster[isTimestamp(protocol) ? 'allByTimestamp' : 'allAtOnce'](first.round))
  else if (nodes.length > MAX_NAMED) lines.push(largeCluster.firstMany(nodes.length, first.round))
  else lines.push(largeCluster.first(format.list(nodes.map(nodeName)), first.round))
  if (protocol.beliefs.includes(SUSPECT) && isDetectedByAll(counts)) lines.push(largeCluster.allDeclaredDead)
  return lines
}

function describeSuspicion(
  { samples }: Source,
  now: RoundSample,
  { largeCluster, format }: Messages,
): string[] {
  const first = detectionIn(samples, now, (belief) => belief === SUSPECT)?.first
  if (!first) return []
  const { nodes, round } = first
  const who =
    nodes.length > MAX_NAMED
      ? largeCluster.suspectedFirstMany(nodes.length, round)
      : largeCluster.suspectedFirst(format.list(nodes.map(nodeName)), round)
  return countGivenUp(sampleCounts(now)) === 0 ? [who, largeCluster.onlySuspected] : [who]
}

function describePartition({ schedule, protocol, frame }: Source, now: RoundSample, t: Messages): string[] {
  const { largeCluster } = t
  const { params } = schedule.scenario
  const status = partitionStatus(schedule, now)
  if (status === null) return []
  const { kind, partition } = status
  if (kind === 'cut') return [largeCluster.partitioned]
  if (kind === 'healed') {
    // If the focus member was already down when the partition healed, it sends no updates and the graph shows
    // no change. Say so, or the heal would seem to have failed.
    const wasDown = now.up[now.member] === 0 && (frame.sinceTick[now.member] as number) <= partition.until
    return wasDown ? [largeCluster.healedUnseen(now.member)] : []
  }
  const apart = presenterFor(protocol).describeApart({ params, cutTick: partition.from, round: now.round }, t)
  return apart === null ? [] : [apart]
}
