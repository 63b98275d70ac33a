/** Summarises a large cluster at the round on screen: the focus member's state, its detection, and any partition. */
import { scheduleOf } from '../../../core/plan.ts'
import type { Scenario } from '../../../core/scenario.ts'
import type { ActiveFault } from '../../../core/span.ts'
import type { SpreadTheory } from '../../../core/theory.ts'
import { NETWORK_FAULT_TYPES } from '../../../faults/network.ts'
import { FAULTS } from '../../../faults/registry.ts'
import { CONVERGED_FRACTION, type CrowdState, type RoundSample } from '../../../run/crowd/crowd.ts'
import { newestStamp, type SampleCounts, sampleCountsOf, suspectersIn } from '../counts.ts'
import { timeoutRoundsOf } from '../patience.ts'
import { type DisplayMode, displayModeOf } from '../telling.ts'
import { type MemberCondition, memberConditionOf } from './condition.ts'
import { isFullPartition, type NetworkDivision, networkDivisionOf } from './division.ts'
import { type CurveStart, curveStartOf } from './since.ts'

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
  /** Rounds from the last action to the end of the last partition; null if none ended since, or one remains. */
  readonly healing: number | null
  /** Whether any network fault is active. */
  readonly isTroubled: boolean
  /** Whether an undisturbed rumour has stopped spreading. */
  readonly hasDiedOut: boolean
  /** Null if the member is up, or was down before the first sample. */
  readonly detection: FailureDetection | null
  /** Rounds from the last action until the member's timeout expires; null if it expired earlier or never does. */
  readonly patience: number | null
  /** Whether the member produced the followed update. A frozen member produces none. */
  readonly makesNews: boolean
}

/** Summarises the samples since the last action. */
export function summariseCrowd(state: CrowdState, now: RoundSample): CrowdSummary {
  const { samples, scenario } = state
  const mode = displayModeOf(scenario.protocol)
  const since = curveStartOf(state, now)
  const seen = samples.filter(({ round }) => round >= since.newsRound && round <= now.round)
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
  const cut = division?.kind === 'cut' ? roundOf(division.spans[0], scenario) : null
  const isDescribed = (span: ActiveFault): boolean =>
    mode !== 'rumour' &&
    (division?.spans.includes(span) || (span.fault.kind === 'freeze' && span.action.node === now.member))
  const isNew = oldest.round > since.round && isNewer
  const points = seen.map((column) => ({
    rounds: column.round - since.round,
    ...sampleCountsOf(column, stamp),
  }))
  return {
    mode,
    condition: memberConditionOf(begun, tick, now),
    faults: begun.filter((span) => tick < span.until && !isDescribed(span)),
    since,
    stamp,
    counts,
    division,
    healing: cut === null ? healedAfter(begun, sinceTick, scenario) : null,
    isTroubled: begun.some(({ fault, until }) => tick < until && NETWORK_FAULT_TYPES.has(fault.question)),
    hasDiedOut: mode === 'rumour' && isSilent(scenario, seen),
    // A new stamp starts out known only to its author.
    points: isNew
      ? [{ ...(last ? sampleCountsOf(last, stamp) : counts), rounds: 0, having: 1 }, ...points]
      : points,
    theory: isNew && oldest.live > CONVERGED_FRACTION && !isDisturbed ? state.theory : null,
    detection,
    patience: roundsUntilTimeout(scenario, since, detection?.round ?? cut),
    makesNews: isNewer,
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

function roundOf(span: ActiveFault | undefined, { params }: Scenario): number | null {
  return span ? Math.floor(span.from / params.ticksPerRound) : null
}

/** Returns the rounds until a silence that began in `silentSince` times out; null if the protocol has no such timeout. */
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

function detectionIn(columns: readonly RoundSample[], now: RoundSample): FailureDetection | null {
  if (now.up[now.member] === 1) return null
  const past = columns.filter(({ round }) => round <= now.round)
  const lastUp = past.findLastIndex(({ up, member }) => up[member] === 1)
  const last = past[lastUp]
  if (last === undefined) return null
  const doubts = suspectersIn(last).length
  // Nodes that suspected the member all along have not detected this failure. They still can, if its last update
  // reaches them first.
  let suspecting = suspectersIn(last)
  for (const column of past.slice(lastUp + 1)) {
    const before = new Set(suspecting)
    suspecting = suspectersIn(column)
    const nodes = suspecting.filter((node) => !before.has(node))
    if (nodes.length > 0) return { round: last.round, doubts, first: { round: column.round, nodes } }
  }
  return { round: last.round, doubts, first: null }
}
