/** What the columns of a crowd say at the round that is shown. */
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

/** The counts of one round, so many rounds after the last thing that was done. */
export interface CountsPoint extends Counts {
  readonly rounds: number
}

/** More than so many are a number, and not names. */
export const MOST_NAMED = 3

/** How a member ended. */
export interface Ending {
  /** The last round at whose end it was up. */
  readonly round: number
  /** How many doubted it even then. */
  readonly doubts: number
  /** Who noticed first, and in which round; null while nobody has. */
  readonly first: { readonly round: number; readonly nodes: readonly number[] } | null
}

export interface CrowdSummary {
  readonly telling: Telling
  readonly condition: MemberCondition
  /** The faults in force that neither the division nor the member's condition tells of. */
  readonly faults: readonly Span[]
  readonly since: Since
  /** The stamp that counts as news. */
  readonly stamp: number
  readonly counts: Counts
  readonly points: readonly CountsPoint[]
  /** How the news should spread; null where arithmetic does not know it. */
  readonly theory: SpreadTheory | null
  readonly division: Division | null
  /** So many rounds after the last thing that was done the last partition ended; null when none did since, or one is left. */
  readonly healing: number | null
  /** Whether anything is wrong with the network. */
  readonly isTroubled: boolean
  /** Whether a rumour that was left alone is no longer told by anybody. */
  readonly hasDiedOut: boolean
  /** Null of a member that is up, and of one that was down before all that is known. */
  readonly ending: Ending | null
  /** So many rounds after the last thing that was done the silence of the member is noticed; null when it was before, or never is. */
  readonly patience: number | null
  /** Whether the member made the news that is followed: who is frozen makes none. */
  readonly makesNews: boolean
}

/** Reads the columns since the last thing that was done. */
export function accountOf(state: CrowdState, now: Column): CrowdSummary {
  const { columns, scenario } = state
  const telling = tellingOf(scenario.protocol)
  const since = sinceOf(state, now)
  const seen = columns.filter(({ round }) => round >= since.newsRound && round <= now.round)
  const [oldest = now] = seen
  const stamp = newestStamp(oldest)
  const counts = countsOf(now, stamp)
  const tick = now.round * scenario.params.ticksPerRound
  const begun = planOf(scenario, FAULTS).spans.filter(({ from }) => from <= tick)
  const division = divisionOf(begun, tick, now)
  // Arithmetic knows networks that are left alone.
  const sinceTick = since.round * scenario.params.ticksPerRound
  const isDisturbed = begun.some(
    ({ fault, until }) => sinceTick < until && LINK_QUESTIONS.has(fault.question),
  )
  const last = columns.findLast(({ round }) => round < oldest.round)
  // Whoever is frozen makes no news, though it has not ended.
  const isNewer = telling !== 'news' || last === undefined || newestStamp(last) < stamp
  const ending = endingIn(columns, now)
  const cut = division?.kind === 'cut' ? roundOf(division.spans[0], scenario) : null
  const isTold = (span: Span): boolean =>
    telling !== 'rumour' &&
    (division?.spans.includes(span) || (span.fault.kind === 'freeze' && span.action.node === now.member))
  const isNew = oldest.round > since.round && isNewer
  const points = seen.map((column) => ({ rounds: column.round - since.round, ...countsOf(column, stamp) }))
  return {
    telling,
    condition: conditionOf(begun, tick, now),
    faults: begun.filter((span) => tick < span.until && !isTold(span)),
    since,
    stamp,
    counts,
    division,
    healing: cut === null ? healedAfter(begun, sinceTick, scenario) : null,
    isTroubled: begun.some(({ fault, until }) => tick < until && LINK_QUESTIONS.has(fault.question)),
    hasDiedOut: telling === 'rumour' && isSilent(scenario, seen),
    // A stamp that is new was known to its maker alone when it was made.
    points: isNew
      ? [{ ...(last ? countsOf(last, stamp) : counts), rounds: 0, having: 1 }, ...points]
      : points,
    theory: isNew && oldest.live > NEARLY_ALL && !isDisturbed ? state.theory : null,
    ending,
    patience: noticedAfter(scenario, since, ending?.round ?? cut),
    makesNews: isNewer,
  }
}

function healedAfter(begun: readonly Span[], sinceTick: number, { params }: Scenario): number | null {
  const ends = begun.filter(isWall).map(({ until }) => until - sinceTick)
  const last = Math.max(...ends)
  return last < 0 ? null : last / params.ticksPerRound
}

/** Whoever hears a rumour tells it in the next round, or the one after where the round was over when it came. */
const SILENT_ROUNDS = 2

function isSilent({ actions, params }: Scenario, seen: readonly Column[]): boolean {
  const isPrompt = actions.length === 0 && params.latencyMaxTicks < params.ticksPerRound
  const last = seen.slice(-SILENT_ROUNDS - 1)
  return isPrompt && last.length > SILENT_ROUNDS && last.slice(1).every(({ calls }) => calls.length === 0)
}

function roundOf(span: Span | undefined, { params }: Scenario): number | null {
  return span ? Math.floor(span.from / params.ticksPerRound) : null
}

/** When a silence is noticed that began in a round; silence alone may tell nothing. */
function noticedAfter(scenario: Scenario, { round }: Since, silentSince: number | null): number | null {
  const patience = patienceOf(scenario)
  if (patience === null || silentSince === null) return null
  const rounds = silentSince + patience - round
  return rounds > 0 ? rounds : null
}

function endingIn(columns: readonly Column[], now: Column): Ending | null {
  if (now.up[now.member] === 1) return null
  const past = columns.filter(({ round }) => round <= now.round)
  const lastUp = past.findLastIndex(({ up, member }) => up[member] === 1)
  const last = past[lastUp]
  if (last === undefined) return null
  const doubts = doubtersIn(last).length
  // Whoever has doubted it all along has not noticed this. Its last news may still reach them, and then they do.
  let doubting = doubtersIn(last)
  for (const column of past.slice(lastUp + 1)) {
    const before = new Set(doubting)
    doubting = doubtersIn(column)
    const nodes = doubting.filter((node) => !before.has(node))
    if (nodes.length > 0) return { round: last.round, doubts, first: { round: column.round, nodes } }
  }
  return { round: last.round, doubts, first: null }
}
