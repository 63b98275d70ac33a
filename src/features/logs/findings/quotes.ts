/**
 * Chooses a few of the lines that the reader does not understand, to be shown as they are. They may hold anything, so
 * they are never part of an incident, which can be saved.
 */

import { groupBy, largest } from '../../../sim/core/lists.ts'
import type { Incident, LogLine } from '../../../sim/trace/incident.ts'
import { type OtherLine, secondsIn } from '../parsing/other-lines.ts'
import { completeTime } from '../time/time.ts'
import { longestOf, type Row } from './outage-rows.ts'

export interface Quote extends LogLine {
  /** How many lines it stands for, itself included. */
  readonly count: number
}

/** The time to quote from, and the members whose own lines are preferred. */
export interface Occasion {
  readonly fromMs: number
  readonly toMs: number
  readonly members: readonly number[]
  /** It had not ended by `toMs`, which is only its last line. */
  readonly isOngoing?: boolean
}

/** The lines that have no time belong to no occasion, so they are quoted separately. */
export type QuoteScope = Occasion | 'untimed'

/** A line with the member that wrote it, if that is known, and the correction to its time. */
export interface PlacedLine {
  readonly other: OtherLine
  readonly member?: number
  /** Null if an unknown time zone leaves open in which hour the line was written. */
  readonly offsetMs: number | null
}

const MAX_QUOTES = 6
/** A failure is logged only once it is detected, so its cause may be well before it. */
const BEFORE_MS = 120_000
const AFTER_MS = { ended: 60_000, ongoing: 600_000 }
/** A line loses a point for each such distance from the occasion's start or end. */
const MS_PER_POINT = 20_000
const SCORES = { own: 3, namesMember: 1.5, atEnd: -1, farthest: -6 }

export function occasionOf(row: Row): Occasion {
  const { startMs, durationMs, lastMs, isOngoing } = longestOf(row)
  const toMs = durationMs === undefined ? lastMs : startMs + durationMs
  return { fromMs: startMs, toMs, members: [...new Set(row.map(({ member }) => member))], isOngoing }
}

/** Quotes from around an occasion, or without one from all the logs. */
export function quotesAround(
  lines: readonly PlacedLine[],
  incident: Pick<Incident, 'members'>,
  occasion?: QuoteScope,
): Quote[] {
  if (occasion === undefined) return bestQuotes(lines.map(({ other }) => other))
  if (occasion === 'untimed')
    return bestQuotes(lines.map(({ other }) => other).filter(({ time }) => time === null))
  const { fromMs, toMs, members, isOngoing } = occasion
  const afterMs = isOngoing ? AFTER_MS.ongoing : AFTER_MS.ended
  const name = members.length === 1 ? incident.members[members[0] as number]?.name : undefined
  const candidates: OtherLine[] = []
  for (const { other, member, offsetMs } of lines) {
    if (other.time === null || offsetMs === null) continue
    const ms = completeTime(other.time, fromMs - offsetMs, false) + offsetMs
    if (ms < fromMs - BEFORE_MS || ms > toMs + afterMs) continue
    const nearStart = -Math.abs(ms - fromMs) / MS_PER_POINT
    const nearEnd = SCORES.atEnd - Math.abs(ms - toMs) / MS_PER_POINT
    let score = other.score + Math.max(nearStart, nearEnd, SCORES.farthest)
    if (member !== undefined && members.includes(member)) score += SCORES.own
    else if (name && other.line.text.includes(name)) score += SCORES.namesMember
    candidates.push({ ...other, score })
  }
  return bestQuotes(candidates)
}

/** The first of some similar lines, unless its writer has one with a longer duration. */
function representativeOf(similar: readonly OtherLine[]): OtherLine {
  const first = similar[0] as OtherLine
  if (similar.length === 1 || secondsIn(first.line.text) === 0) return first
  const own = similar.filter(({ line, label }) => line.file === first.line.file && label === first.label)
  return largest(own, ({ line }) => secondsIn(line.text)) ?? first
}

/** Folds similar lines into one, and returns the best few in the order of their files. */
export function bestQuotes(lines: readonly OtherLine[]): Quote[] {
  const groups = groupBy(
    lines.toSorted((a, b) => b.score - a.score),
    ({ pattern }) => pattern,
  )
  const folded = [...groups.values()].map((similar) => ({
    ...representativeOf(similar),
    count: similar.reduce((sum, { count }) => sum + count, 0),
  }))
  const best = folded.slice(0, MAX_QUOTES)
  // The telling line may be only INFO, so warnings do not get every place.
  const plain = folded.find(({ isWarning }) => !isWarning)
  if (plain && !best.includes(plain)) best.splice(-1, 1, plain)
  const quotes = best.map(({ line, count }) => ({ ...line, count }))
  return [...groupBy(quotes, ({ file }) => file).values()].flatMap((own) =>
    own.sort((a, b) => a.number - b.number),
  )
}
