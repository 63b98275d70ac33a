/** Chooses, once for each file, whether 12/03/2025 is in March or in December. */
import type { Stamp } from './activity.ts'
import type { LogRecord } from './attribute.ts'
import type { DateOrder } from './time.ts'

export interface DatedFile {
  readonly records: readonly LogRecord[]
  readonly edges: readonly Stamp[]
  /** The orders that its lines prove, whether or not they are about members. */
  readonly orders: ReadonlySet<DateOrder>
}

/** Returns each file in its own order, and the order that was assumed where no line decides it. */
export function withDateOrder(
  files: readonly DatedFile[],
  chosen?: DateOrder,
): { ordered: DatedFile[]; assumed?: DateOrder } {
  const open = files.filter(
    ({ records, orders }) => orders.size !== 1 && records.some(({ time }) => time?.dayFirstMs !== undefined),
  )
  const assumed = open.length > 0 ? (chosen ?? provenOrder(files) ?? likelierOrder(files)) : undefined
  const fallback = assumed ?? chosen ?? provenOrder(files)
  const ordered = files.map((file) => {
    const { records, edges, orders } = file
    const [order] = orders.size === 1 ? orders : [fallback]
    return order === 'day-first'
      ? { records: records.map(dayFirst), edges: edges.map(dayFirst), orders }
      : file
  })
  return { ordered, assumed }
}

function dayFirst<T extends LogRecord | Stamp>(record: T): T {
  const { time } = record
  if (time?.dayFirstMs === undefined) return record
  return { ...record, time: { ms: time.dayFirstMs, missing: time.missing } }
}

function provenOrder(files: readonly DatedFile[]): DateOrder | undefined {
  const [proven, other] = new Set(files.flatMap(({ orders }) => [...orders]))
  return other === undefined ? proven : undefined
}

/** The order under which the logs cover less time. Akka puts the month first. */
function likelierOrder(files: readonly DatedFile[]): DateOrder {
  const times = files.flatMap(({ records }) => records.flatMap(({ time }) => time ?? []))
  const spanOf = (all: readonly number[]): number =>
    all.reduce((a, b) => Math.max(a, b)) - all.reduce((a, b) => Math.min(a, b))
  const dayFirstSpan = spanOf(times.map(({ ms, dayFirstMs = ms }) => dayFirstMs))
  return dayFirstSpan < spanOf(times.map(({ ms }) => ms)) ? 'day-first' : 'month-first'
}
