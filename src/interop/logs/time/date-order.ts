/** Chooses, once for each file, in which order a date such as 12/03/2025 or 25/03/04 gives its parts. */

import type { OtherLine } from '../parsing/other-lines.ts'
import type { LogRecord } from '../parsing/parse.ts'
import type { Stamp } from './activity.ts'
import { DATE_ORDERS, type DateOrder, inPacificTime, type LogTime, yearOf } from './time.ts'

export interface DatedFile {
  readonly records: readonly LogRecord[]
  readonly edges: readonly Stamp[]
  readonly others: readonly OtherLine[]
  /** The orders that some line proves by a day above 12. Lines that are not about members count too. */
  readonly orders: ReadonlySet<DateOrder>
}

/** Returns the files with their dates resolved, and the order that was assumed if a file's lines do not decide it. */
export function withDateOrder(
  files: readonly DatedFile[],
  chosen?: DateOrder,
): { ordered: DatedFile[]; assumed?: DateOrder } {
  const isAmbiguous = ({ readings = {} }: LogTime): boolean => new Set(Object.values(readings)).size > 1
  const open = files.filter((file) => possibleOrders(file).length > 1 && timesOf(file).some(isAmbiguous))
  const stated = chosen ?? provenOrder(files)
  const assumed = open[0] && (stated ?? likeliestOrder(possibleOrders(open[0]), files.flatMap(timesOf)))
  const isPacific = files.some((file) => timesOf(file).some(({ pacific }) => pacific === 'PDT'))
  const ordered = files.map((file) => {
    const possible = possibleOrders(file)
    const order = possible.length === 1 ? possible[0] : (assumed ?? stated)
    if (order === undefined && !isPacific) return file
    function inOrder<T extends LogRecord | Stamp | OtherLine>(item: T): T {
      if (item.time === null) return item
      const time = order ? { ...item.time, ms: msIn(order, item.time) } : item.time
      return { ...item, time: isPacific ? inPacificTime(time) : time }
    }
    return {
      ...file,
      records: file.records.map(inOrder),
      edges: file.edges.map(inOrder),
      others: file.others.map(inOrder),
    }
  })
  return { ordered, assumed }
}

const timesOf = ({ records }: DatedFile): LogTime[] => records.flatMap(({ time }) => time ?? [])
const msIn = (order: DateOrder, { ms, readings }: LogTime): number => readings?.[order] ?? ms

function possibleOrders({ orders, records }: DatedFile): readonly DateOrder[] {
  if (orders.size === 1) return [...orders]
  const fitting = DATE_ORDERS.filter((order) =>
    records.every(({ time }) => time?.readings === undefined || order in time.readings),
  )
  return fitting.length > 0 ? fitting : DATE_ORDERS
}

function provenOrder(files: readonly DatedFile[]): DateOrder | undefined {
  const [proven, other] = new Set(files.flatMap(({ orders }) => [...orders]))
  return other === undefined ? proven : undefined
}

/**
 * Picks the order under which the logs cover the least time. Ties go to the later year, then to month first, as Akka
 * logs.
 */
function likeliestOrder(orders: readonly DateOrder[], times: readonly LogTime[]): DateOrder | undefined {
  const ranked = orders.map((order) => {
    const all = times.map((time) => msIn(order, time))
    const lastMs = all.reduce((a, b) => Math.max(a, b))
    const spanMs = lastMs - all.reduce((a, b) => Math.min(a, b))
    return { order, spanMs, year: yearOf(lastMs), isUsual: Number(order === 'month-first') }
  })
  return ranked.sort((a, b) => a.spanMs - b.spanMs || b.year - a.year || b.isUsual - a.isUsual)[0]?.order
}
