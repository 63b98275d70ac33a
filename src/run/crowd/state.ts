/** What is known of a crowd. */
import type { Scenario } from '../../core/scenario.ts'
import type { Manner, SpreadTheory } from '../../core/theory.ts'
import type { BlockPlace } from '../../fleet/crowd/blocks.ts'
import type { Column } from '../../fleet/crowd/column.ts'
import type { LostShard } from '../../fleet/crowd/crowd-workers.ts'

/** What is looked at, and where: all that a link says. */
export interface CrowdView {
  readonly scenario: Scenario
  /** Whose columns are looked at. */
  readonly member: number
  /** Who is seen up close: whom it called, who called it, and its list. */
  readonly close: number | null
  /** After which rounds a person began to follow what was news then. */
  readonly marks: readonly number[]
}

/** A crowd as it was before something was done to it, or another took its place. */
export interface LeftCrowd {
  readonly view: CrowdView
  /** The last round that was seen of it. */
  readonly round: number
  /** Its columns up to that round; none where they have to be found out again. */
  readonly columns: readonly Column[]
  /** Null where no theory knows how news spreads in it. */
  readonly manner: Manner | null
  readonly shards: number
}

/** How far a crowd has come on its way to a round. */
export interface CrowdProgress {
  readonly round: number
  readonly until: number
}

export interface CrowdState extends CrowdView {
  /** Which block of all pairs is seen up close; null when nobody looks at these. */
  readonly block: BlockPlace | null
  /** What all believed of the member, round by round, from before the first; empty until all have started. */
  readonly columns: readonly Column[]
  /** Which of them is shown. */
  readonly shown: number
  /** What was shown before another member was looked at: it stays until that one is told. */
  readonly left: Column | null
  /** Whether it came after the one before it, and did not take the place of any other. */
  readonly isNext: boolean
  /** On the way to the round that is wanted; null when it is there. */
  readonly awaited: CrowdProgress | null
  /** The new round that is under way, once it has taken longer than anybody waits without a word; null otherwise. */
  readonly slowRound: number | null
  /** What is being found out of the time before the member was looked at. */
  readonly past: CrowdProgress | null
  /** How news should spread; null while that is not reckoned, or not known. */
  readonly theory: SpreadTheory | null
  readonly playing: boolean
  /** How many rounds are played in a second, if they can be run so fast. */
  readonly perSecond: number
  /** In how many workers it is to run, where it can. */
  readonly shards: number
  /** Which of them is lost, if one is. */
  readonly lost: LostShard | null
  /** For how many nodes there is memory, if there is none for these. */
  readonly fits: number | null
  /** What undoing leads back to, the latest last. */
  readonly history: readonly LeftCrowd[]
  /** What undoing has left, the latest last, until something else is done. */
  readonly undone: readonly LeftCrowd[]
}

/** What is seen of a crowd; null when nobody has seen anything of it yet. */
export function shownOf({ columns, shown, left }: CrowdState): Column | null {
  return columns[shown] ?? left
}

/** Whether its workers have ended, so that it goes on only in new ones. */
export function hasStopped({ lost, fits }: CrowdState): boolean {
  return lost !== null || fits !== null
}

/** Marks a round, in the order of time: who comes by a link or acts in the past may have marked later ones. */
export function withMark(marks: readonly number[], round: number): readonly number[] {
  return [...new Set([...marks, round])].sort((a, b) => a - b)
}

/** So few doubts hardly change how news spreads. */
export const NEARLY_ALL = 0.99
/** What is older is forgotten: a column of 10,000 nodes weighs 80 kB. */
export const MOST_COLUMNS = 1200

/** Keeps what was told of the next round; whoever looked at the last one sees it. */
export function withNext({ columns: before, shown }: CrowdState, column: Column): Partial<CrowdState> {
  const columns = [...before, column].slice(-MOST_COLUMNS)
  if (shown === before.length - 1) return { columns, shown: columns.length - 1, isNext: columns.length > 1 }
  // Who looks at an earlier round still does when the oldest is forgotten.
  return { columns, shown: Math.max(0, shown - (before.length + 1 - columns.length)) }
}
