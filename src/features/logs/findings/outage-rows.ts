/** Arranges the outages in rows, so that the page and the command show the same table. */

import { groupBy, largest } from '../../../sim/core/lists.ts'
import { TOGETHER_MS } from './accusations.ts'
import { lengthOf, type Outage } from './outages.ts'

/** A row has one outage, the simultaneous outages of several members, or in a summary all of one member's. */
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

/** Returns the longest outages of a row, in order of their start. */
export function longestFew(row: Row, count: number): Row {
  const longest = new Set(row.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, count))
  return row.filter((outage) => longest.has(outage))
}

/** Puts outages in one row if at least three members go down within 30 seconds, and are all down at some moment. */
export function rowsOf(all: readonly Outage[]): Row[] {
  // An outage with an unknown start joins no group, and must not divide one.
  const rows: Row[] = all.filter(({ beganEarlier }) => beganEarlier).map((outage) => [outage])
  const outages = all.filter(({ beganEarlier }) => !beganEarlier)
  for (let from = 0; from < outages.length;) {
    const together = countTogether(outages, from)
    const count = together >= MIN_TOGETHER ? together : 1
    rows.push(outages.slice(from, from + count))
    from += count
  }
  return rows
}

function countTogether(outages: readonly Outage[], from: number): number {
  const members = new Set<number>()
  let untilMs = (outages[from] as Outage).startMs + TOGETHER_MS
  for (let index = from; index < outages.length; index++) {
    const outage = outages[index] as Outage
    if (outage.startMs > untilMs || members.has(outage.member)) break
    members.add(outage.member)
    untilMs = Math.min(untilMs, endOf(outage))
  }
  return members.size
}

/** When an outage ended. If no line says so, this is an estimate, used only to compare outages. */
export function endOf({ startMs, lastMs, durationMs, removedMs, ending, isOngoing }: Outage): number {
  if (durationMs !== undefined) return startMs + durationMs
  if (isOngoing) return Infinity
  return removedMs ?? (ending === 'refuted' ? lastMs : lastMs + TOGETHER_MS)
}
