/** What the columns of a crowd say at the round that is shown. */
import type { Fault } from '../../../core/fault.ts'
import { planOf } from '../../../core/plan.ts'
import type { Scenario } from '../../../core/scenario.ts'
import type { Span } from '../../../core/span.ts'
import type { SpreadTheory } from '../../../core/theory.ts'
import { FAULTS } from '../../../faults/registry.ts'
import { type Column, type CrowdState, NEARLY_ALL } from '../../../run/crowd/crowd.ts'
import { type Counts, countsOf, doubtersIn, newestStamp } from '../counts.ts'
import { patienceOf } from '../patience.ts'
import { type Telling, tellingOf } from '../telling.ts'
import { conditionOf, type MemberCondition } from './condition.ts'
import { type Division, divisionOf } from './division.ts'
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
  /** Whether a partition has ended in the round of the last thing that was done or later, and none is left. */
  readonly isHealed: boolean
  /** Null of a member that is up, and of one that was down before all that is known. */
  readonly ending: Ending | null
  /** So many rounds after the last thing that was done the silence of the member is noticed; null when it was before, or never is. */
  readonly patience: number | null
  /** Whether the member made the news that is followed: who is frozen makes none. */
  readonly makesNews: boolean
}

const OF_MESSAGES: ReadonlySet<Fault['question']> = new Set(['passage', 'delay', 'copies', 'content'])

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
  const isDisturbed = begun.some(({ fault, until }) => sinceTick < until && OF_MESSAGES.has(fault.question))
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
    isHealed:
      cut === null && begun.some(({ fault, until }) => fault.kind === 'partition' && sinceTick <= until),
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
  // Whoever had doubted it before has not noticed this.
  const doubted = new Set(doubtersIn(last))
  for (const column of past.slice(lastUp + 1)) {
    const nodes = doubtersIn(column).filter((node) => !doubted.has(node))
    if (nodes.length > 0)
      return { round: last.round, doubts: doubted.size, first: { round: column.round, nodes } }
  }
  return { round: last.round, doubts: doubted.size, first: null }
}
