/**
 * Keeps a bounded sample of the lines that are not about membership, for quotes.ts to choose from. The outages are not
 * known yet, and standard input cannot be read twice, so the sample has to cover the whole log.
 */
import type { LogLine } from '../../../sim/trace/incident.ts'
import type { UnreadLine } from '../text/entries.ts'
import { unwrap } from '../text/envelope.ts'
import { detach, MAX_STORED_LINE_LENGTH, storedLine } from '../text/lines.ts'
import { stampOf } from '../time/activity.ts'
import type { LogTime } from '../time/time.ts'

export interface OtherLine {
  readonly line: LogLine
  /** A line without a time has that of a neighbour, if there is one. */
  readonly time: LogTime | null
  readonly label?: string
  readonly section: number
  /** Equal for lines that differ only in numbers and ids, unless just one of them has a duration of a second or more. */
  readonly pattern: number
  /** How many lines it stands for: itself, and the similar ones of the same minute that were not kept. */
  readonly count: number
  readonly isWarning: boolean
  /** Higher for a warning, and for a line that is rare in its file. A single INFO line has 0. */
  readonly score: number
}

/** What is known about the similar lines of one file. */
interface Pattern {
  /** Hashes the words, and whether there is a long duration. */
  readonly hash: number
  readonly levelScore: number
  lines: number
  /** In how many minutes it occurs. A burst is less routine than the same number of lines over a day. */
  minutes: number
  lastMinute?: string
  keptInMinute: number
  lastKept?: Kept
}

interface Kept extends UnreadLine {
  readonly file: string
  readonly pattern: Pattern
  count: number
  isNearEvent: boolean
}

/** For all files together. When the sample is full, its less promising half is dropped. */
export const MAX_OTHER_LINES = 20_000
/** Similar lines may come from different hosts, so several are kept each minute until the pattern proves common. */
const MAX_KEPT_PER_MINUTE = 20
const COMMON_LINES = 200
/** This many kept lines on each side of a membership line are the last to be dropped. */
const NEAR_LINES = 50
const SCORES = { warning: 2, debug: -2, nearEvent: 12 }

/** Levels in text, in logfmt or JSON, in klog and in Redis. */
const WARNING =
  /\b(?:WARN(?:ING)?|ERR(?:OR)?|FATAL|CRIT(?:ICAL)?|SEVERE)\b|(?:level"?[=:] ?"?|\[)(?:warn|err|fatal|crit)|^[WEF]\d{4} |\.\d{3} # /
const DEBUG = /\b(?:DEBUG|TRACE)\b|level"?[=:] ?"?(?:debug|trace)|\.\d{3} \. /
/** A time up to its minutes, or the leading digits of seconds since 1970. */
const MINUTE = /\d:\d\d(?=:\d\d)|\b1\d{7}(?=\d\d)/
const DATE_LENGTH = 14
/** A second or more, such as `8300ms`, `9.8 secs` or `2m3s`. Searching for the unit first is faster than for digits. */
const LONG_DURATION =
  /s(?=\b|ecs?\b|econds?\b)(?<=[^.\d](?:(\d{1,6})\d{3}(?:\.\d{1,9})? ?ms|(?:(?:(\d{1,4})h)?(\d\d?)m(\d\d?)|([1-9]\d{0,5}))(?:\.\d{1,9})? ?s))/

function levelScoreOf(text: string): number {
  if (DEBUG.test(text)) return SCORES.debug
  return WARNING.test(text) ? SCORES.warning : 0
}

const doublingsIn = (count: number): number => 31 - Math.clz32(count)

const scoreOf = ({ levelScore, lines, minutes }: Pattern): number =>
  levelScore - (doublingsIn(lines) + doublingsIn(minutes)) / 2

/** The whole seconds of the first long duration, or 0. */
export function secondsIn(text: string): number {
  const match = LONG_DURATION.exec(text)
  if (match === null) return 0
  const [, thousandsOfMs, hours = 0, minutes = 0, rest, seconds] = match
  return Number(hours) * 3600 + Number(minutes) * 60 + Number(thousandsOfMs ?? rest ?? seconds)
}

/** Keeps a long duration from being folded into short ones. The classes start at 1 s, 4 s, 16 s and so on. */
function durationClassOf(text: string): number {
  const seconds = secondsIn(text)
  return seconds > 0 ? 1 + Math.floor(doublingsIn(seconds) / 2) : 0
}

const encoder = new TextEncoder()
const lineBytes = new Uint8Array(MAX_STORED_LINE_LENGTH)

/** Hashes the words that have no digit. This runs for every line, where a regular expression would be too slow. */
export function patternOf(text: string): number {
  // A line is a slice of a larger string, so copying its bytes is faster than calling `charCodeAt`.
  const { written } = encoder.encodeInto(text, lineBytes)
  let hash = 0
  let beforeWord = 0
  let hasDigit = false
  for (let index = 0; index < written; index++) {
    const code = lineBytes[index] as number
    if (code >= 0x41) {
      if (!hasDigit) hash = (Math.imul(hash, 31) + code) | 0
    } else if (code >= 0x30 && code <= 0x39) {
      hash = beforeWord
      hasDigit = true
    } else {
      beforeWord = hash
      hasDigit = false
    }
  }
  return hash
}

/** Copies a line for keeping. A long JSON record is unwrapped first, because it cannot be parsed once it is cut. */
function stored(text: string): { text: string; label?: string } {
  const inner = text.length > MAX_STORED_LINE_LENGTH ? unwrap(text) : { text }
  return {
    text: storedLine(inner.text),
    label: inner.label && detach(inner.label),
  }
}

export function createLineSampler(): {
  startFile(name: string): void
  push(line: UnreadLine): void
  /** Notes that a membership line was read. */
  markEvent(): void
  end(): OtherLine[]
} {
  let file = ''
  let kept: Kept[] = []
  let patterns = new Map<number, Pattern>()
  let keptSinceEvent = Infinity
  let minute = ''
  let minuteIndex = 0

  function minuteOf(text: string): string {
    if (minute !== '' && text.slice(minuteIndex, minuteIndex + minute.length) === minute) return minute
    const match = MINUTE.exec(text)
    minuteIndex = Math.max(0, (match?.index ?? 0) - DATE_LENGTH)
    minute = match ? detach(text.slice(minuteIndex, match.index + match[0].length)) : ''
    return minute
  }

  function dropHalf(): void {
    // The newest lines stay, because a membership line may follow them.
    const newest = kept.splice(-NEAR_LINES)
    const ranked = kept
      .map((line) => ({ line, score: scoreOf(line.pattern) + (line.isNearEvent ? SCORES.nearEvent : 0) }))
      .sort((a, b) => b.score - a.score)
    kept = [...ranked.slice(0, MAX_OTHER_LINES / 2).map(({ line }) => line), ...newest]
    const commonFirst = [...patterns].sort(([, a], [, b]) => b.lines - a.lines)
    patterns = new Map(commonFirst.slice(0, MAX_OTHER_LINES / 2))
  }

  function keep({ text: whole, number, heading, section, neighbour }: UnreadLine, pattern: Pattern): void {
    const { text, label = heading && detach(heading) } = stored(whole)
    pattern.keptInMinute++
    pattern.lastKept = {
      text,
      number,
      heading: label,
      section,
      neighbour: neighbour && stored(neighbour).text,
      file,
      pattern,
      count: 1,
      isNearEvent: keptSinceEvent++ < NEAR_LINES,
    }
    if (kept.push(pattern.lastKept) >= MAX_OTHER_LINES) dropHalf()
  }

  return {
    startFile(name) {
      file = name
      patterns = new Map()
      keptSinceEvent = Infinity
    },
    push(line) {
      const words = patternOf(line.text)
      const durationClass = durationClassOf(line.text)
      const key = (words + durationClass) | 0
      let pattern = patterns.get(key)
      if (pattern === undefined) {
        const hash = words + Math.sign(durationClass)
        pattern = { hash, levelScore: levelScoreOf(line.text), lines: 0, minutes: 0, keptInMinute: 0 }
        patterns.set(key, pattern)
      }
      const isCommon = ++pattern.lines > COMMON_LINES
      const now = minuteOf(line.neighbour ?? line.text)
      if (now !== pattern.lastMinute) {
        // Routine debug output would fill the sample, and is the last thing to be quoted.
        if (isCommon && pattern.levelScore === SCORES.debug) return
        pattern.lastMinute = now
        pattern.minutes++
        pattern.keptInMinute = 0
      }
      const allowed = isCommon ? 1 : MAX_KEPT_PER_MINUTE
      if (pattern.lastKept && pattern.keptInMinute >= allowed) pattern.lastKept.count++
      else keep(line, pattern)
    },
    markEvent() {
      if (keptSinceEvent === 0) return
      for (const line of kept.slice(-NEAR_LINES)) line.isNearEvent ||= line.file === file
      keptSinceEvent = 0
    },
    end: () =>
      kept.map(({ file, number, text, neighbour, heading, section, pattern, count }) => {
        const stamp = stampOf({ text: neighbour ?? text, heading })
        return {
          line: { file, number, text },
          time: stamp?.time ?? null,
          label: stamp?.label ?? heading,
          section,
          pattern: pattern.hash,
          count,
          isWarning: pattern.levelScore > 0,
          score: scoreOf(pattern),
        }
      }),
  }
}
