/** Arranges the outages in rows, so that the page and the command show the same table. */
import { groupBy, largest, TOGETHER_MS } from './accusations.ts'
import { lengthOf, type Outage } from './outages.ts'

/** One outage, those of many members at once, or those of one member in a summary. In order of their start. */
export type Row = readonly Outage[]

export interface OutageTable {
  readonly rows: readonly Row[]
  /** There were too many rows, so each member has one, and the longest come first. */
  readonly isSummary: boolean
}

const MIN_TOGETHER = 3

export function tableOf(outages: readonly Outage[], maxRows: number): OutageTable {
  const rows = rowsOf(outages)
  if (rows.length <= maxRows) return { rows, isSummary: false }
  const single = rows.filter((row) => row.length === 1).flat()
  const byMember = groupBy(single, ({ member }) => member).values()
  const summary = [...rows.filter((row) => row.length > 1), ...byMember]
    .map((row) => ({ row, length: lengthOf(longestOf(row)) }))
    .sort((a, b) => b.length - a.length)
  return { rows: summary.map(({ row }) => row), isSummary: true }
}

export const longestOf = (row: Row): Outage => largest(row, lengthOf) as Outage

/** In order of their start. */
export function longestFew(row: Row, count: number): Row {
  const longest = new Set(row.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, count))
  return row.filter((outage) => longest.has(outage))
}

/** Joins the outages of several members that begin close together, while one of the earlier ones goes on. */
export function rowsOf(outages: readonly Outage[]): Row[] {
  const rows: Outage[][] = []
  const members = new Set<number>()
  let untilMs = -Infinity
  for (const outage of outages) {
    const { member, startMs } = outage
    const previous = rows.at(-1)?.at(-1)
    const isTogether = previous && startMs - previous.startMs <= TOGETHER_MS && startMs <= untilMs
    if (isTogether && !members.has(member)) rows.at(-1)?.push(outage)
    else {
      rows.push([outage])
      members.clear()
      untilMs = -Infinity
    }
    members.add(member)
    untilMs = Math.max(untilMs, endOf(outage))
  }
  return rows.flatMap((row) => (row.length >= MIN_TOGETHER ? [row] : row.map((outage) => [outage])))
}

/** When it ended or, if no line says so, when it may have. */
export function endOf({ startMs, lastMs, durationMs, ending, isOngoing }: Outage): number {
  if (durationMs !== undefined) return startMs + durationMs
  if (isOngoing) return Infinity
  return ending === 'refuted' ? lastMs : lastMs + TOGETHER_MS
}
