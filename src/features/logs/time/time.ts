/** Finds the time of a log line, wherever its envelopes put it. */
import { MONTH, monthOf } from './months.ts'
import { minutesOfName, ZONE_NAMES, type Zones } from './zones.ts'

/** The parts that a written time can lack, most important first. */
const TIME_PARTS = ['date', 'year', 'zone', 'fraction'] as const
export type TimePart = (typeof TIME_PARTS)[number]

export interface LogTime {
  /** UTC. A missing zone is read as UTC, a missing year as 2000, and a missing date as 1 January. */
  readonly ms: number
  /**
   * A bit mask of the `TIME_PARTS` that the written time lacks. The date is the highest bit, so a smaller value is more
   * complete.
   */
  readonly missing: number
  /** For a date such as 12/03/2025 or 25/03/04: the time under each order that gives a valid date. */
  readonly readings?: Readonly<Partial<Record<DateOrder, number>>>
  /** The zone's abbreviation, if it has one. An ambiguous one counts as a missing zone. */
  readonly zone?: string
  /** What stands before the time looks like a date, but could not be read. */
  readonly hasUnreadDate?: true
}

export const DATE_ORDERS = ['day-first', 'month-first', 'year-first'] as const
export type DateOrder = (typeof DATE_ORDERS)[number]

const YEAR_LAST = /(?<![\d/-])(\d\d?)[/-](\d\d?)[/-]\d{4},? \d\d?:\d\d/

/** The order of a date such as 13/03/2025 in the line, if only one order gives a valid date. */
export function dateOrderIn(line: string): DateOrder | undefined {
  // Every line is tested, and this is much faster than the pattern.
  const match = line.includes('/20') || line.includes('-20') ? YEAR_LAST.exec(line) : null
  if (match === null) return undefined
  const [isFirstDay, isSecondDay] = [Number(match[1]) > 12, Number(match[2]) > 12]
  if (isFirstDay === isSecondDay) return undefined
  return isFirstDay ? 'day-first' : 'month-first'
}

const bitOf = (part: TimePart): number => 8 >> TIME_PARTS.indexOf(part)
export const missingParts = (missing: number): TimePart[] =>
  TIME_PARTS.filter((part) => missing & bitOf(part))
export const lacks = (missing: number, part: TimePart): boolean => (missing & bitOf(part)) !== 0
export const lacksZone = ({ missing }: LogTime): boolean => lacks(missing, 'zone')

const OFFSET = String.raw`[+-]\d\d(?::?\d\d)?(?!\d)`
/** A zone's name. It is not matched after syslog's time, where a word such as WEST is the host's name. */
const ZONE_NAME = String.raw` (?<!${MONTH} {1,2}\d\d? [\d:.]{8,15} )(?:${ZONE_NAMES.join('|')})(?![\w.-])`
/** What `date` and journalctl print for a zone that has no abbreviation. */
const HOURS_ONLY = String.raw` [+-](?:0\d|1[0-4])(?![\w.:])`
const ZONE = String.raw`Z|${OFFSET}| [+-]\d\d:?\d\d(?!\d)|${HOURS_ONLY}| (?:UTC|GMT)(?:[+-]\d\d?(?::?\d\d)?(?!\d))?|${ZONE_NAME}|(?: \()?(?:${ZONE_NAMES.join('|')})\b`
const CLOCK = new RegExp(
  String.raw`(?<!\d|\d:)(\d\d?):([0-5]\d):([0-5]\d|60)(?:[.,](\d{1,9}))?(?!\d|:\d)( [AP]M\b)?(${ZONE})?`,
  'g',
)

/** How a date can be written. Each must end where the clock begins. */
const DATES = [
  /(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)[T\s_,|[\]-]{1,3}$/,
  /(?<!\d)(?<year>20\d\d)(?<month>[01]\d)(?<day>[0-3]\d)[T _-]$/,
  new RegExp(String.raw`(?<year>\d{4})-(?<month>${MONTH})-(?<day>\d\d) $`),
  // In these two, the order of the numbers varies by country and by program.
  /(?<!\d)(?<first>\d\d?)[/-](?<second>\d\d?)[/-](?<third>\d{4}|\d\d),?[T _-]{1,3}$/,
  /(?<![\w./:-])(?<first>\d\d)[/-](?<second>\d\d) $/,
  // With dots, the month is always in the middle.
  /(?<![\d.])(?<first>\d\d?)(?<dot>\.)(?<second>0?[1-9]|1[0-2])\.(?<third>\d{4}|\d\d),? $/,
  // Redis, and RFC 1123
  new RegExp(String.raw`(?<day>\d\d?)[ /-](?<month>${MONTH})(?:[ /-](?<year>\d{4}|(?<! )\d\d))? $`),
  // klog
  /\b[IWEF](?<month>\d\d)(?<day>\d\d) $/,
  // syslog
  new RegExp(String.raw`(?<month>${MONTH}) {1,2}(?<day>\d\d?)(?:,? (?<year>\d{4}))? (?:@ )?$`),
]
/** journalctl's date in any language. Other words can stand there too, so it counts only if it names a month. */
const TRANSLATED_DATE = /(?<![\p{L}\d])(?<month>\p{L}{3,5}|\d\d?[月월])\.? {1,2}(?<day>\d\d?) $/u
/** Matches the text before a time if it seems to be a date in a format that is not read. */
const LIKE_A_DATE = new RegExp(
  [
    // A day with its month, where a line begins or its label ends
    String.raw`(?:^|[:>|] ?)(?:\p{L}\S{1,11}(?: \S{1,6})? (?: ?\d\d| \d),?|\d\d? \p{L}{3}\.?|\d\d\.\d\d\.?) +$`,
    // A whole date in numbers, unless it is part of a file's or a container's name
    String.raw`(?<![\w.-])(?:20\d\d([-/.])\d\d?\1\d\d?|\d\d?([-/.])\d\d?\2(?:20\d\d))(?![\d./]|.* \| )`,
    // A year, or a day with its sign in Chinese, Japanese or Korean
    String.raw`(?:(?: |\p{L}-)20\d\d(?:,| at| -)?|\d\p{Lo} ?\d\d?\p{Lo}) +$`,
  ].join('|'),
  'u',
)
const MAX_DATE_LENGTH = 20

function dateEnding(text: string): Record<string, string | undefined> | undefined {
  const date = DATES.find((pattern) => pattern.test(text))?.exec(text)?.groups
  if (date) return date
  const translated = TRANSLATED_DATE.exec(text)?.groups
  return monthOf(translated?.month ?? '') > 0 ? translated : undefined
}

/** Valkey's milliseconds, and the seconds of `journalctl -o short-unix`. */
export const BARE_EPOCH = /(?<=:[MSCX] )\d{13}(?= )|^\d{10}\.\d{6}(?= )/

/** Returns the most complete time in the text. Among equally complete ones it returns the last, which the program itself wrote. */
export function findTime(written: string): LogTime | null {
  const text = written.replace(BARE_EPOCH, spellEpoch)
  let best: LogTime | null = null
  let hasUnreadDate = false
  for (const match of text.matchAll(CLOCK)) {
    const time = timeAt(match, text.slice(Math.max(0, match.index - MAX_DATE_LENGTH), match.index))
    if (time !== null && (best === null || time.missing <= best.missing)) best = time
    hasUnreadDate ||= time?.hasUnreadDate === true
  }
  return best && hasUnreadDate && lacks(best.missing, 'date') ? { ...best, hasUnreadDate } : best
}

function timeAt(
  [, clockHour, minute, second, fraction, half, zone]: RegExpMatchArray,
  before: string,
): LogTime | null {
  const hour = half ? (Number(clockHour) % 12) + (half === ' PM' ? 12 : 0) : Number(clockHour)
  if (hour > 23) return null
  const date = dateEnding(before)
  const zoneMinutes = zone === undefined ? undefined : minutesEast(zone)
  const seconds = (hour * 60 + Number(minute) - (zoneMinutes ?? 0)) * 60 + Number(second)
  const clockMs = seconds * 1000 + Number((fraction ?? '').slice(0, 3).padEnd(3, '0'))
  const given = { date, year: date?.year ?? date?.third, zone: zoneMinutes, fraction }
  const missing = TIME_PARTS.reduce(
    (bits, part) => (given[part] === undefined ? bits | bitOf(part) : bits),
    0,
  )
  const name = zone && zoneNameOf(zone)
  if (date?.first === undefined) {
    const ms = midnightOf(date?.year, date?.month, date?.day) + clockMs
    const isUnread = date === undefined && LIKE_A_DATE.test(before)
    return Number.isNaN(ms) ? null : { ms, missing, zone: name, ...(isUnread && { hasUnreadDate: true }) }
  }
  const midnights = {
    'month-first': date.dot ? NaN : midnightOf(date.third, date.first, date.second),
    'day-first': midnightOf(date.third, date.second, date.first),
    'year-first':
      date.third && date.first.length === 2 ? midnightOf(date.first, date.second, date.third) : NaN,
  }
  const readings = Object.entries(midnights)
    .filter(([, midnight]) => !Number.isNaN(midnight))
    .map(([order, midnight]) => [order, midnight + clockMs] as const)
  return readings[0]
    ? { ms: readings[0][1], missing, zone: name, readings: Object.fromEntries(readings) }
    : null
}

/** Returns NaN if there is no such date. A year of two digits is in this century. */
function midnightOf(year = '2000', writtenMonth = '1', day = '1'): number {
  const month = monthOf(writtenMonth)
  // biome-ignore lint/style/noRestrictedGlobals: calendar arithmetic, not the current time.
  const midnight = new Date(Date.UTC(Number(year.padStart(4, '20')), month - 1, Number(day)))
  return midnight.getUTCMonth() === month - 1 && day.length <= 2 ? midnight.getTime() : NaN
}

// biome-ignore lint/style/noRestrictedGlobals: calendar arithmetic, not the current time.
const dateAt = (ms: number) => new Date(ms)
export const yearOf = (ms: number): number => dateAt(ms).getUTCFullYear()
export const inYear = (ms: number, year: number): number => dateAt(ms).setUTCFullYear(year)
export const isoOf = (ms: number): string => dateAt(ms).toISOString()

const zoneNameOf = (zone: string): string | undefined => /^[ (]*(?!UTC|GMT)([A-Za-z]{3,})$/.exec(zone)?.[1]

/** Undefined if the zone is ambiguous. */
function minutesEast(zone: string): number | undefined {
  const name = zoneNameOf(zone)
  if (name !== undefined) return minutesOfName(name)
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d?):?(\d\d)?$/.exec(zone) ?? []
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes))
}

const TIME_BEFORE_ZONE_NAME = new RegExp(
  String.raw`(\d:\d\d:\d\d(?:[.,]\d{1,9})?(?: [AP]M| [+-]\d{4})?)${ZONE_NAME}`,
)

/** Removes the zone's name after a time, where it would look like a host's name. */
export const withoutZoneName = (line: string): string => line.replace(TIME_BEFORE_ZONE_NAME, '$1')

export const HOUR_MS = 3_600_000
export const DAY_MS = 24 * HOUR_MS

/** Applies the offset that is given for a time's abbreviation, in place of the usual one. */
export function inZone(time: LogTime, zones: Zones): LogTime {
  const minutes = time.zone === undefined ? undefined : zones.get(time.zone)
  if (minutes === undefined) return time
  const usualMinutes = minutesOfName(time.zone as string) ?? 0
  return inUtc(time, (minutes - usualMinutes) * 60_000)
}

/** Converts a time that is `aheadMs` ahead of UTC. Its zone then counts as known. */
export function inUtc({ ms, missing }: LogTime, aheadMs: number): LogTime {
  return { ms: ms - aheadMs, missing: missing & ~bitOf('zone') }
}

/**
 * Whether a step back is the end of summer time, when a local clock repeats one hour of a Sunday night. Europe and North
 * America change between 25 October and 7 November, and Australia and New Zealand in the first week of April.
 */
export function endsSummerTime({ ms, missing }: LogTime, previousMs: number): boolean {
  const hour = Math.floor(ms / HOUR_MS)
  if (ms >= previousMs || hour !== Math.floor(previousMs / HOUR_MS) || hour % 24 > 3) return false
  const day = isoOf(ms).slice(5, 10)
  const isInSeason = (day >= '10-25' && day <= '11-07') || (day >= '04-01' && day <= '04-07')
  const mayBeSunday = dateAt(ms).getUTCDay() === 0 || (missing & bitOf('year')) !== 0
  return isInSeason && mayBeSunday && (missing & bitOf('zone')) !== 0
}

/** Whether a step between two times crosses midnight or New Year, which times without a date or a year do not show. */
export function wrapsAround({ missing }: LogTime, stepMs: number): boolean {
  const periodMs = missing & bitOf('date') ? DAY_MS : missing & bitOf('year') ? 366 * DAY_MS : Infinity
  return Math.abs(stepMs) > 0.9 * periodMs
}

/**
 * Completes a time that lacks its date or its year from a nearby time. If it `follows` that time in the same log, it is
 * expected to be later, so a long step back is read as passing midnight or New Year.
 */
export function completeTime({ ms, missing }: LogTime, nearbyMs: number, follows: boolean): number {
  if (!(missing & bitOf('year'))) return ms
  const backShare = follows ? 0.1 : 0.5
  if (missing & bitOf('date')) return ms + Math.ceil((nearbyMs - ms) / DAY_MS - backShare) * DAY_MS
  const earliestMs = nearbyMs - backShare * 365 * DAY_MS
  const year = yearOf(earliestMs)
  const moved = inYear(ms, year)
  return moved >= earliestMs ? moved : inYear(ms, year + 1)
}

/** No two zones are closer than this. */
export const ZONE_STEP_MS = HOUR_MS / 4
const MAX_ZONE_OFFSET_MS = 14 * HOUR_MS
/** Syslog stamps a line a little after its program does. */
const MAX_SYSLOG_LAG_MS = 5000
const SYSLOG_TIME = new RegExp(String.raw`^${MONTH} {1,2}\d\d? [\d:]{8}`)

export const syslogTimeIn = (line: string): LogTime | null => findTime(SYSLOG_TIME.exec(line)?.[0] ?? '')

/** How far syslog's time at the start of a line is ahead of UTC, if the line's `own` time has a zone. */
export function localOffsetIn(line: string, own: LogTime): number | undefined {
  const local = lacksZone(own) ? null : syslogTimeIn(line)
  if (local === null) return undefined
  const aheadMs = completeTime(local, own.ms, false) - own.ms
  const offsetMs = Math.round(aheadMs / ZONE_STEP_MS) * ZONE_STEP_MS
  const isZone = Math.abs(aheadMs - offsetMs) <= MAX_SYSLOG_LAG_MS && Math.abs(offsetMs) <= MAX_ZONE_OFFSET_MS
  return isZone ? offsetMs : undefined
}

/** Rewrites seconds, milliseconds, microseconds or nanoseconds since 1970 as ISO 8601. Other text is returned as it is. */
export function spellEpoch(value: string): string {
  const [, seconds, rest = ''] = /^(\d{10})\.?(\d{0,9})$/.exec(value) ?? []
  return seconds ? isoOf(Number(seconds + rest.slice(0, 3).padEnd(3, '0'))) : value
}
