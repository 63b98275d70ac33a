/** What a column says in numbers. */
import { ABSENT, isDoubt, isGivenUp, UNKNOWN } from '../../core/belief.ts'
import type { Column } from '../../run/crowd/crowd.ts'

export interface Counts {
  /** Those that run, but for the member itself. */
  readonly others: number
  /** How many of them doubt it, and how many do not know it yet. */
  readonly doubts: number
  readonly strangers: number
  /** How many of those that doubt it are sure that it is gone. */
  readonly sure: number
  /** How many nodes have a stamp, or a newer one. */
  readonly having: number
}

/** What was counted of each column, and for which stamp: the curve asks for all of them whenever the picture changes. */
const counted = new WeakMap<Column, { readonly stamp: number; readonly counts: Counts }>()

/** Counts the believers of a column. */
export function countsOf(column: Column, stamp: number): Counts {
  const known = counted.get(column)
  if (known?.stamp === stamp) return known.counts
  const counts = count(column, stamp)
  counted.set(column, { stamp, counts })
  return counts
}

function count(column: Column, stamp: number): Counts {
  const { member, up, beliefs, has } = column
  const news = newsIn(column, stamp)
  let [others, doubts, strangers, sure, having] = [0, 0, 0, 0, 0]
  for (let node = 0; node < up.length; node++) {
    if (up[node] === 0) continue
    if ((has[node] as number) >= news) having++
    if (node === member) continue
    const belief = beliefs[node] as number
    others++
    if (isDoubt(belief)) doubts++
    if (belief === UNKNOWN) strangers++
    if (isGivenUp(belief)) sure++
  }
  return { others, doubts, strangers, sure, having }
}

const doubting = new WeakMap<Column, readonly number[]>()

/** Who of those that run doubts the member; always the same list for a column. */
export function doubtersIn(column: Column): readonly number[] {
  const { member, up, beliefs } = column
  const known = doubting.get(column)
  if (known) return known
  const doubters = [...beliefs.keys()].filter(
    (node) => up[node] === 1 && node !== member && isDoubt(beliefs[node] as number),
  )
  doubting.set(column, doubters)
  return doubters
}

/** The place among the column's stamps from which on they are as new as this one; nobody has one that is absent. */
export function newsIn({ stamps }: Column, stamp: number): number {
  if (stamp === ABSENT) return stamps.length
  const place = stamps.findIndex((each) => each >= stamp)
  return place < 0 ? stamps.length : place
}

/** To whom a node sent messages in the round, whom of these none reached, and from whom it got some. */
export function callsOf(
  { calls, lost }: Pick<Column, 'calls' | 'lost'>,
  node: number,
): { readonly called: number[]; readonly missed: number[]; readonly callers: number[] } {
  const called: number[] = []
  const callers: number[] = []
  const reached = new Set<number | undefined>()
  for (let i = 0; i < calls.length; i += 2) {
    if (calls[i] === node) called.push(calls[i + 1] as number)
    if (calls[i] === node && lost[i / 2] !== 1) reached.add(calls[i + 1])
    if (calls[i + 1] === node && lost[i / 2] !== 1) callers.push(calls[i] as number)
  }
  return { called, missed: called.filter((other) => !reached.has(other)), callers }
}

/** The newest stamp that anybody has of the member. */
export function newestStamp({ stamps }: Column): number {
  return stamps.at(-1) ?? ABSENT
}
