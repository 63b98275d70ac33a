/** Summarises a large cluster at the round on screen: the focus member's state, its detection, and any partition. */
import { planOf } from '../../../core/plan.ts'
import type { Scenario } from '../../../core/scenario.ts'
import type { Span } from '../../../core/span.ts'
import type { SpreadTheory } from '../../../core/theory.ts'
import { LINK_QUESTIONS } from '../../../faults/network.ts'
import { FAULTS } from '../../../faults/registry.ts'
import { type Column, type CrowdState, NEARLY_ALL } from '../../../run/crowd/crowd.ts'
import { type Counts, countsOf, doubtersIn, newestStamp } from '../counts.ts'
import { patienceOf } from '../patience.ts'
import { type Telling, tellingOf } from '../telling.ts'
import { conditionOf, type MemberCondition } from './condition.ts'
import { type Division, divisionOf, isWall } from './division.ts'
import { type Since, sinceOf } from './since.ts'

/** One round's counts; `rounds` is the time since the last action. */
export interface CountsPoint extends Counts {
  readonly rounds: number
}

/** Longer lists are shown as a count. */
export const MOST_NAMED = 3

/** How the focus member's failure was detected. */
export interface Ending {
  /** The last round at whose end the member was up. */
  readonly round: number
  /** How many nodes already suspected it then. */
  readonly doubts: number
  /** The first nodes to detect the failure, and the round; null until one does. */
  readonly first: { readonly round: number; readonly nodes: readonly number[] } | null
}

export interface CrowdSummary {
  readonly mode: Telling
  readonly condition: MemberCondition
  /** The active faults that `division` and `condition` do not already describe. */
  readonly faults: readonly Span[]
  readonly since: Since
  /** The stamp whose spread is followed. */
  readonly stamp: number
  readonly counts: Counts
  readonly points: readonly CountsPoint[]
  /** The expected spread; null where no theory applies. */
  readonly theory: SpreadTheory | null
  readonly division: Division | null
  /** Rounds from the last action to the end of the last partition; null if none ended since, or one remains. */
  readonly healing: number | null
  /** Whether any network fault is active. */
  readonly isTroubled: boolean
  /** Whether an undisturbed rumour has stopped spreading. */
  readonly hasDiedOut: boolean
  /** Null if the member is up, or was down before the first sample. */
  readonly detection: Ending | null
  /** Rounds from the last action until the member's timeout expires; null if it expired earlier or never does. */
  readonly patience: number | null
  /** Whether the member produced the followed update. A frozen member produces none. */
  readonly makesNews: boolean
}

/** Summarises the samples since the last action. */
export function accountOf(state: CrowdState, now: Column): CrowdSummary {
  const { samples, scenario } = state
  const mode = tellingOf(scenario.protocol)
  const since = sinceOf(state, now)
  const seen = samples.filter(({ round }) => round >= since.newsRound && round <= now.round)
  const [oldest = now] = seen
  const stamp = newestStamp(oldest)
  const counts = countsOf(now, stamp)
  const tick = now.round * scenario.params.ticksPerRound
  const begun = planOf(scenario, FAULTS).activeFaults.filter(({ from }) => from <= tick)
  const division = divisionOf(begun, tick, now)
  // The theory only covers networks without faults.
  const sinceTick = since.round * scenario.params.ticksPerRound
  const isDisturbed = begun.some(
    ({ fault, until }) => sinceTick < until && LINK_QUESTIONS.has(fault.question),
  )
  const last = samples.findLast(({ round }) => round < oldest.round)
  // A frozen member is up but produces no updates.
  const isNewer = mode !== 'news' || last === undefined || newestStamp(last) < stamp
  const detection = detectionIn(samples, now)
  const cut = division?.kind === 'cut' ? roundOf(division.spans[0], scenario) : null
  const isDescribed = (span: Span): boolean =>
    mode !== 'rumour' &&
    (division?.spans.includes(span) || (span.fault.kind === 'freeze' && span.action.node === now.member))
  const isNew = oldest.round > since.round && isNewer
  const points = seen.map((column) => ({ rounds: column.round - since.round, ...countsOf(column, stamp) }))
  return {
    mode,
    condition: conditionOf(begun, tick, now),
    faults: begun.filter((span) => tick < span.until && !isDescribed(span)),
    since,
    stamp,
    counts,
    division,
    healing: cut === null ? healedAfter(begun, sinceTick, scenario) : null,
    isTroubled: begun.some(({ fault, until }) => tick < until && LINK_QUESTIONS.has(fault.question)),
    hasDiedOut: mode === 'rumour' && isSilent(scenario, seen),
    // A new stamp starts out known only to its author.
    points: isNew
      ? [{ ...(last ? countsOf(last, stamp) : counts), rounds: 0, having: 1 }, ...points]
      : points,
    theory: isNew && oldest.live > NEARLY_ALL && !isDisturbed ? state.theory : null,
    detection,
    patience: roundsUntilTimeout(scenario, since, detection?.round ?? cut),
    makesNews: isNewer,
  }
}

function healedAfter(begun: readonly Span[], sinceTick: number, { params }: Scenario): number | null {
  const ends = begun.filter(isWall).map(({ until }) => until - sinceTick)
  const last = Math.max(...ends)
  return last < 0 ? null : last / params.ticksPerRound
}

/** A node passes a rumour on in the next round, or one later if it arrived after the round ended. */
const SILENT_ROUNDS = 2

function isSilent({ actions, params }: Scenario, seen: readonly Column[]): boolean {
  const isPrompt = actions.length === 0 && params.latencyMaxTicks < params.ticksPerRound
  const last = seen.slice(-SILENT_ROUNDS - 1)
  return isPrompt && last.length > SILENT_ROUNDS && last.slice(1).every(({ calls }) => calls.length === 0)
}

function roundOf(span: Span | undefined, { params }: Scenario): number | null {
  return span ? Math.floor(span.from / params.ticksPerRound) : null
}

/** Returns the rounds until a silence that began in `silentSince` times out; null if the protocol has no such timeout. */
function roundsUntilTimeout(scenario: Scenario, { round }: Since, silentSince: number | null): number | null {
  const timeout = patienceOf(scenario)
  if (timeout === null || silentSince === null) return null
  const rounds = silentSince + timeout - round
  return rounds > 0 ? rounds : null
}

function detectionIn(columns: readonly Column[], now: Column): Ending | null {
  if (now.up[now.member] === 1) return null
  const past = columns.filter(({ round }) => round <= now.round)
  const lastUp = past.findLastIndex(({ up, member }) => up[member] === 1)
  const last = past[lastUp]
  if (last === undefined) return null
  const doubts = doubtersIn(last).length
  // Nodes that suspected the member all along have not detected this failure. They still can, if its last update
  // reaches them first.
  let suspecting = doubtersIn(last)
  for (const column of past.slice(lastUp + 1)) {
    const before = new Set(suspecting)
    suspecting = doubtersIn(column)
    const nodes = suspecting.filter((node) => !before.has(node))
    if (nodes.length > 0) return { round: last.round, doubts, first: { round: column.round, nodes } }
  }
  return { round: last.round, doubts, first: null }
}
