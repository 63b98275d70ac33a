/**
 * Releases up to 1.8.0 gave a time from few trials too narrow an interval, which could also begin below zero. Their
 * stored tables stay as written, so tests correct these two columns, and expect the others unchanged.
 */

/** The 95 % quantile of Student's t, by number of trials. */
const STUDENT: Readonly<Record<number, number>> = { 2: 6.313752, 3: 2.919986, 4: 2.353363, 5: 2.131847 }

type StoredRow = { unit: string; happened: number; mean: number; sd: number; low: number; high: number }

export function correctRow(row: StoredRow): StoredRow {
  const { unit, happened, mean, sd } = row
  const factor = STUDENT[happened]
  if (unit !== 'ms' || factor === undefined) return row
  const halfWidth = (factor * sd) / Math.sqrt(happened)
  const round = (value: number): number => Math.round(value * 1e6) / 1e6
  return { ...row, low: Math.max(0, round(mean - halfWidth)), high: round(mean + halfWidth) }
}

export function correctCsv(csv: string): string {
  return csv.replace(/,ms,(\d+),(\d+),([^,]+),([^,]+),([^,]+),([^,]+)/g, (_, trials, ...columns) => {
    const [happened, mean, low, high, sd] = columns.slice(0, 5).map(Number)
    const row = correctRow({ unit: 'ms', happened, mean, low, high, sd })
    return `,ms,${[trials, happened, mean, row.low, row.high, sd]}`
  })
}
