/**
 * Summarises a large cluster at the round on screen: the focus member's state, its detection, and any
 * partition.
 */

import { CONVERGED_FRACTION, type CrowdState, type RoundSample } from '../../../session/crowd/crowd.ts'
import type { ActiveFault } from '../../../sim/core/active-fault.ts'
import { isSuspectedOrFailed, SUSPECT } from '../../../sim/core/belief.ts'
import { affectsTransport } from '../../../sim/core/fault.ts'
import { inMemberSet } from '../../../sim/core/member-set.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { scheduleOf } from '../../../sim/core/schedule.ts'
import type { SpreadTheory } from '../../../sim/core/spread-theory.ts'
import { NETWORK_FAULT_TYPES } from '../../../sim/faults/network.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { newestStamp, type SampleCounts, sampleCountsOf, suspectersIn } from './counts.ts'
import { type DisplayMode, displayModeOf } from './display-mode.ts'
import { timeoutRoundsOf } from './timeouts.ts'

/** One round's counts; `rounds` is the time since the last action. */
export interface CountsPoint extends SampleCounts {
  readonly rounds: number
}

/** Longer lists are shown as a count. */
export const MAX_NAMED = 3

/** How the focus member's failure was detected. */
export interface FailureDetection {
  /** The last round at whose end the member was up. */
  readonly round: number
  /** How many nodes already suspected it then. */
  readonly doubts: number
  /** The first nodes to detect the failure, and the round; null until one does. */
  readonly first: { readonly round: number; readonly nodes: readonly number[] } | null
}

export interface CrowdSummary {
  readonly mode: DisplayMode
  readonly condition: MemberCondition
  /** The active faults that `division` and `condition` do not already describe. */
  readonly faults: readonly ActiveFault[]
  readonly since: CurveStart
  /** The stamp whose spread is followed. */
  readonly stamp: number
  readonly counts: SampleCounts
  readonly points: readonly CountsPoint[]
  /** The expected spread; null where no theory applies. */
  readonly theory: SpreadTheory | null
  readonly division: NetworkDivision | null
  /**
   * Rounds from the last action to the end of the last partition; null if none ended since, or one remains.
   */
  readonly healing: number | null
  /** Whether any network fault is active. */
  readonly hasFault: boolean
  /** Whether an undisturbed rumour has stopped spreading. */
  readonly hasDiedOut: boolean
  /** Null if the member is up, or was down before the first sample. */
  readonly detection: FailureDetection | null
  /**
   * Rounds from the last action until the member's timeout expires; null if it expired earlier or never does.
   */
  readonly timeoutRounds: number | null
  /** Whether the member produced the followed update. A frozen member produces none. */
  readonly makesUpdates: boolean
}

/** Summarises the samples since the last action. */
export function summariseCrowd(state: CrowdState, now: RoundSample): CrowdSummary {
  const { samples, scenario } = state
  const mode = displayModeOf(scenario.protocol)
  const since = curveStartOf(state, now)
  const seen = samples.filter(({ round }) => round >= since.updateRound && round <= now.round)
  const [oldest = now] = seen
  const stamp = newestStamp(oldest)
  const counts = sampleCountsOf(now, stamp)
  const tick = now.round * scenario.params.ticksPerRound
  const begun = scheduleOf(scenario, FAULTS).activeFaults.filter(({ from }) => from <= tick)
  const division = networkDivisionOf(begun, tick, now)
  // The theory only covers networks without faults.
  const sinceTick = since.round * scenario.params.ticksPerRound
  const isDisturbed = begun.some(
    ({ fault, until }) => sinceTick < until && NETWORK_FAULT_TYPES.has(fault.question),
  )
  const last = samples.findLast(({ round }) => round < oldest.round)
  // A frozen member is up but produces no updates.
  const isNewer = mode !== 'news' || last === undefined || newestStamp(last) < stamp
  const detection = detectionIn(samples, now)
  const cut = division?.kind === 'cut' ? roundOf(division.activeFaults[0], scenario) : null
  const isDescribed = (activeFault: ActiveFault): boolean =>
    mode !== 'rumour' &&
    (division?.activeFaults.includes(activeFault) ||
      (activeFault.fault.kind === 'freeze' && activeFault.action.node === now.member))
  const isNew = oldest.round > since.round && isNewer
  const points = seen.map((sample) => ({
    rounds: sample.round - since.round,
    ...sampleCountsOf(sample, stamp),
  }))
  return {
    mode,
    condition: memberConditionOf(begun, tick, now),
    faults: begun.filter((activeFault) => tick < activeFault.until && !isDescribed(activeFault)),
    since,
    stamp,
    counts,
    division,
    healing: cut === null ? healedAfter(begun, sinceTick, scenario) : null,
    hasFault: begun.some(({ fault, until }) => tick < until && NETWORK_FAULT_TYPES.has(fault.question)),
    hasDiedOut: mode === 'rumour' && isSilent(scenario, seen),
    // A new stamp starts out known only to its author.
    points: isNew
      ? [{ ...(last ? sampleCountsOf(last, stamp) : counts), rounds: 0, having: 1 }, ...points]
      : points,
    theory: isNew && oldest.live > CONVERGED_FRACTION && !isDisturbed ? state.theory : null,
    detection,
    timeoutRounds: roundsUntilTimeout(scenario, since, detection?.round ?? cut),
    makesUpdates: isNewer,
  }
}

function healedAfter(begun: readonly ActiveFault[], sinceTick: number, { params }: Scenario): number | null {
  const ends = begun.filter(isFullPartition).map(({ until }) => until - sinceTick)
  const last = Math.max(...ends)
  return last < 0 ? null : last / params.ticksPerRound
}

/** A node passes a rumour on in the next round, or one later if it arrived after the round ended. */
const SILENT_ROUNDS = 2

function isSilent({ actions, params }: Scenario, seen: readonly RoundSample[]): boolean {
  const isPrompt = actions.length === 0 && params.latencyMaxTicks < params.ticksPerRound
  const last = seen.slice(-SILENT_ROUNDS - 1)
  return isPrompt && last.length > SILENT_ROUNDS && last.slice(1).every(({ calls }) => calls.length === 0)
}

function roundOf(activeFault: ActiveFault | undefined, { params }: Scenario): number | null {
  return activeFault ? Math.floor(activeFault.from / params.ticksPerRound) : null
}

/**
 * Returns the rounds until a silence that began in `silentSince` times out; null if the protocol has no such
 * timeout.
 */
function roundsUntilTimeout(
  scenario: Scenario,
  { round }: CurveStart,
  silentSince: number | null,
): number | null {
  const timeout = timeoutRoundsOf(scenario)
  if (timeout === null || silentSince === null) return null
  const rounds = silentSince + timeout - round
  return rounds > 0 ? rounds : null
}

function detectionIn(samples: readonly RoundSample[], now: RoundSample): FailureDetection | null {
  if (now.up[now.member] === 1) return null
  const past = samples.filter(({ round }) => round <= now.round)
  const lastUp = past.findLastIndex(({ up, member }) => up[member] === 1)
  const last = past[lastUp]
  if (last === undefined) return null
  const doubts = suspectersIn(last).length
  // Nodes that suspected the member all along have not detected this failure. They still can, if its last
  // update reaches them first.
  let suspecting = suspectersIn(last)
  for (const sample of past.slice(lastUp + 1)) {
    const before = new Set(suspecting)
    suspecting = suspectersIn(sample)
    const nodes = suspecting.filter((node) => !before.has(node))
    if (nodes.length > 0) return { round: last.round, doubts, first: { round: sample.round, nodes } }
  }
  return { round: last.round, doubts, first: null }
}

/** The round at which the curve starts, and the round whose newest stamp is followed. */
interface CurveStart {
  readonly round: number
  readonly updateRound: number
}

/** Finds the last action before a round, or the last request to follow a new update if that is later. */
export function curveStartOf(
  { scenario, marks }: CrowdState,
  { round: shown, member, up }: Pick<RoundSample, 'round' | 'member' | 'up'>,
): CurveStart {
  const { ticksPerRound } = scenario.params
  const mark = marks.findLast((each) => each < shown) ?? 0
  // A heal does not restart the curve: the user wants to see the blocked update get across.
  const act = scenario.actions.findLast(({ at, kind }) => kind !== 'heal' && at < shown * ticksPerRound)
  const round = act ? Math.floor(act.at / ticksPerRound) : 0
  if (act === undefined || mark >= round) return { round: mark, updateRound: mark + 1 }
  // An older update may have crossed before a partition. A dead member produces no more, so its last one is
  // followed.
  return { round, updateRound: up[member] === 1 ? round + 1 : Math.max(1, round) }
}

/** The focus member's actual state, whatever the others believe. */
export type MemberCondition = 'up' | 'frozen' | 'down' | 'left'

/** Returns the member's state just before a tick. A round sample only says whether it has a process. */
function memberConditionOf(
  activeFaults: readonly ActiveFault[],
  tick: number,
  { member, up }: Pick<RoundSample, 'member' | 'up'>,
): MemberCondition {
  const own = activeFaults.filter(
    ({ fault, action, from }) => from < tick && fault.question === 'life' && action.node === member,
  )
  const isFrozenAt = (then: number): boolean =>
    own.some(({ fault, from, until }) => fault.kind === 'freeze' && from <= then && then < until)
  if (up[member] === 1) return isFrozenAt(tick - 1) ? 'frozen' : 'up'
  const life = own.slice(own.findLastIndex(({ fault }) => STARTS.has(fault.kind)) + 1)
  // Only the first stop after a start counts, and a frozen node cannot announce that it leaves.
  const end = life.find(({ fault, from }) =>
    fault.kind === 'leave' ? !isFrozenAt(from) : ENDS.has(fault.kind),
  )
  return end?.fault.kind === 'leave' ? 'left' : 'down'
}

const STARTS: ReadonlySet<string> = new Set(['restart', 'join', 'conflict'])
const ENDS: ReadonlySet<string> = new Set(['kill', 'crash'])

interface NetworkDivision {
  /** `cut`: nothing gets across. `apart`: healed, but the sides have not met again. `far`: high latency. */
  readonly kind: 'cut' | 'apart' | 'far'
  /** The partitions or regions that cause it. */
  readonly activeFaults: readonly ActiveFault[]
}

/**
 * The sides count as apart when the share of running nodes that gave the member up is this much higher on the
 * other side.
 */
const APART_THRESHOLD = 0.2

/** Returns what divides the cluster at a tick, given the faults begun by then; null if nothing does. */
function networkDivisionOf(
  begun: readonly ActiveFault[],
  tick: number,
  column: Beliefs,
): NetworkDivision | null {
  const active = (kind: string): readonly ActiveFault[] =>
    begun.filter(({ fault, until }) => fault.kind === kind && tick < until)
  const cuts = active('partition').filter(isFullPartition)
  if (cuts.length > 0) return { kind: 'cut', activeFaults: cuts }
  const last = begun.findLast(isFullPartition)
  if (last && isApart(last, column)) return { kind: 'apart', activeFaults: [last] }
  const regions = active('region')
  return regions.length > 0 ? { kind: 'far', activeFaults: regions } : null
}

/** Whether a fault is a partition that blocks both datagrams and streams. */
function isFullPartition({ fault, action }: ActiveFault): boolean {
  return (
    fault.kind === 'partition' && affectsTransport(action, 'datagram') && affectsTransport(action, 'stream')
  )
}

type Beliefs = Pick<RoundSample, 'up' | 'member' | 'beliefs'>

/**
 * Whether the sides of a healed partition have not met again, in which case only the other side has stopped
 * contacting the member. Both sides agree about a member that has just restarted.
 */
function isApart({ action }: ActiveFault, { up, member, beliefs }: Beliefs): boolean {
  if (up[member] === 0) return false
  const isInside = (node: number): boolean => inMemberSet(String(action.members), node)
  const [own, other] = [
    { nodes: 0, silent: 0 },
    { nodes: 0, silent: 0 },
  ]
  for (const [node, belief] of beliefs.entries()) {
    if (up[node] === 0) continue
    const side = isInside(node) === isInside(member) ? own : other
    side.nodes++
    if (isNoLongerProbed(belief)) side.silent++
  }
  return other.silent / Math.max(other.nodes, 1) - own.silent / own.nodes > APART_THRESHOLD
}

/** A suspect is still probed. */
function isNoLongerProbed(belief: number): boolean {
  return isSuspectedOrFailed(belief) && belief !== SUSPECT
}
