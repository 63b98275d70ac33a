/** Chooses, once for each file, whether 12/03/2025 is in March or in December. */
import type { LogRecord } from './attribute.ts'
import type { DateOrder } from './time.ts'

export interface DatedFile {
  readonly records: readonly LogRecord[]
  /** The orders that its lines prove, whether or not they are about members. */
  readonly orders: ReadonlySet<DateOrder>
}

/** Returns each file's records in its own order, and the order that was assumed where no line decides it. */
export function withDateOrder(
  files: readonly DatedFile[],
  chosen?: DateOrder,
): { records: (readonly LogRecord[])[]; assumed?: DateOrder } {
  const open = files.filter(
    ({ records, orders }) => orders.size !== 1 && records.some(({ time }) => time?.dayFirstMs !== undefined),
  )
  const assumed = open.length > 0 ? (chosen ?? likelierOrder(files)) : undefined
  const records = files.map(({ records: own, orders }) => {
    const [order] = orders.size === 1 ? orders : [assumed]
    return order === 'day-first' ? own.map(dayFirst) : own
  })
  return { records, assumed }
}

function dayFirst(record: LogRecord): LogRecord {
  const { time } = record
  if (time?.dayFirstMs === undefined) return record
  return { ...record, time: { ms: time.dayFirstMs, missing: time.missing } }
}

/** That of the other files, or else the one under which the logs cover less time. Akka puts the month first. */
function likelierOrder(files: readonly DatedFile[]): DateOrder {
  const [proven, other] = new Set(files.flatMap(({ orders }) => [...orders]))
  if (proven !== undefined && other === undefined) return proven
  const times = files.flatMap(({ records }) => records.flatMap(({ time }) => time ?? []))
  const spanOf = (all: readonly number[]): number =>
    all.reduce((a, b) => Math.max(a, b)) - all.reduce((a, b) => Math.min(a, b))
  const dayFirstSpan = spanOf(times.map(({ ms, dayFirstMs = ms }) => dayFirstMs))
  return dayFirstSpan < spanOf(times.map(({ ms }) => ms)) ? 'day-first' : 'month-first'
}
