/** Chooses, once for each file, in which order a date such as 12/03/2025 or 25/03/04 gives its parts. */

import type { LogLine } from '../../../sim/trace/incident.ts'
import type { OtherLine } from '../parsing/other-lines.ts'
import type { LogRecord } from '../parsing/parse.ts'
import type { Stamp } from './activity.ts'
import { DATE_ORDERS, DAY_MS, type DateOrder, inZone, type LogTime, yearOf } from './time.ts'
import type { Zones } from './zones.ts'

export interface DatedFile {
  readonly records: readonly LogRecord[]
  readonly edges: readonly Stamp[]
  readonly others: readonly OtherLine[]
  /** The orders that some line proves by a day above 12. Lines that are not about members count too. */
  readonly orders: ReadonlySet<DateOrder>
}

/** A date that nothing in the logs decides, with the orders that it may have. */
export interface UndecidedDates {
  readonly line: LogLine
  readonly orders: readonly DateOrder[]
}

const PACIFIC: Zones = new Map([['PST', -480]])

/**
 * Returns the files with their dates and the abbreviations of their zones resolved, and the order that was assumed if no
 * day above 12 proves it.
 */
export function withDateOrder(
  files: readonly DatedFile[],
  chosen: DateOrder | undefined,
  given: Zones,
): { ordered: DatedFile[]; assumed?: DateOrder; undecided?: UndecidedDates } {
  const isAmbiguous = ({ readings = {} }: LogTime): boolean => new Set(Object.values(readings)).size > 1
  const open = files.filter((file) => possibleOrders(file).length > 1 && timesOf(file).some(isAmbiguous))
  const stated = chosen ?? provenOrder(files)
  const orders = open[0] ? possibleOrders(open[0]) : []
  const likeliest = open[0] && !stated ? likeliestOrder(orders, files.flatMap(timesOf)) : undefined
  const assumed = open[0] && (stated ?? likeliest?.order)
  const unproven = open.flatMap(({ records }) => records.find(({ time }) => time && isAmbiguous(time)) ?? [])
  const first = unproven.find(({ line }) => assumed !== 'month-first' || !AKKA_TIME.test(line.text))
  const undecided = first && likeliest?.isEvident === false ? { line: first.line, orders } : undefined
  // PST may be Pacific or Philippine time, but only the former has a summer time.
  const isPacific = files.some((file) => timesOf(file).some(({ zone }) => zone === 'PDT'))
  const zones = new Map([...(isPacific ? PACIFIC : []), ...given])
  const ordered = files.map((file) => {
    const possible = possibleOrders(file)
    const order = possible.length === 1 ? possible[0] : (assumed ?? stated)
    if (order === undefined && zones.size === 0) return file
    function inOrder<T extends LogRecord | Stamp | OtherLine>(item: T): T {
      if (item.time === null) return item
      const time = order ? { ...item.time, ms: msIn(order, item.time) } : item.time
      return { ...item, time: inZone(time, zones) }
    }
    return {
      ...file,
      records: file.records.map(inOrder),
      edges: file.edges.map(inOrder),
      others: file.others.map(inOrder),
    }
  })
  return { ordered, assumed, undecided }
}

/** Akka's own logger puts the month first in every locale. */
const AKKA_TIME = /\] ?\[\d\d\/\d\d\/\d{4} \d\d:\d\d:\d\d\.\d{3}Z?\]/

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
 * logs. It is evident if the logs then cover at most a week, and under any other order four weeks or more.
 */
function likeliestOrder(
  orders: readonly DateOrder[],
  times: readonly LogTime[],
): { order: DateOrder; isEvident: boolean } | undefined {
  const ranked = orders.map((order) => {
    const all = times.map((time) => msIn(order, time))
    const lastMs = all.reduce((a, b) => Math.max(a, b))
    const spanMs = lastMs - all.reduce((a, b) => Math.min(a, b))
    return { order, spanMs, year: yearOf(lastMs), isUsual: Number(order === 'month-first') }
  })
  const [best, next] = ranked.sort((a, b) => a.spanMs - b.spanMs || b.year - a.year || b.isUsual - a.isUsual)
  // Part of the four weeks may be lost to the times of day.
  const isEvident = (best?.spanMs ?? 0) <= 7 * DAY_MS && (next?.spanMs ?? 0) >= 27 * DAY_MS
  return best && { order: best.order, isEvident }
}
