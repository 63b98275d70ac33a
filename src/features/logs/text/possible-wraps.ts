/** Finds the line breaks that may be wraps: the line above is full, and nothing new starts below it. */
import { mayHaveMessage } from '../parsing/parse.ts'
import { maskCredentials } from './credentials.ts'
import { hasTime, isLogLine } from './entries.ts'
import { startsLogLine } from './envelope.ts'
import { isHeadingLike, isMarkedHeading, isOmission, isPreamble, isProgramOutput } from './headings.ts'
import { hasOpenQuote } from './unreadable.ts'

export const MAX_WIDTH = 1000
/** The spaces around a break may have been trimmed. */
const MAX_LOST_SPACES = 5
/** Lines of one format agree in this many characters, apart from their numbers. */
const START_LENGTH = 14
/** Longer runs are dumps, whose lines are better left apart. */
const MAX_RUN_LENGTH = 16_384
const MAX_FORMATS = 32

const QUOTE_MARKS = /^(?:> ?)*> /
/** An envelope ends soon after its time, or with logcli's labels. The program's own line follows, with another time. */
const ENVELOPE = /\d:\d\d:\d\d\S*(?:\s+\S+){0,5}\s*$|"\} [\d/:T -]*$/
/** A blank line, a code fence, a line that its program has indented, or a row of a table. */
const SET_APART = /^(?:\s*$|```|\t| {6}|(?:\S+ {2,}){3}\S)/
/** A line with a level, or a whole JSON record, is no envelope. */
const WHOLE_RECORD = /\[(?:DEBUG|INFO|WARN|ERR|ERROR)\]|^\{.*\}$/

export const unquoted = (line: string): string => (line[0] === '>' ? line.replace(QUOTE_MARKS, '') : line)
const startOf = (text: string): string =>
  text
    .slice(0, 3 * START_LENGTH)
    .replace(/\d+/g, '0')
    .slice(0, START_LENGTH)
export const isFromLog = (line: string): boolean =>
  isLogLine(line) || startsLogLine(unquoted(line)) || mayHaveMessage(line)

/** Digits are one class and letters another. Any other character is its own class. */
function classAt(text: string, index: number): number {
  const code = text.charCodeAt(index)
  if (code >= 0x30 && code <= 0x39) return -1
  return (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a ? -2 : code
}

/** Whether two lines begin with the same punctuation. This runs for every line, where a regular expression would be slow. */
function beginAlike(one: string, other: string): boolean {
  let marks = 0
  for (let index = 0; index < START_LENGTH || marks < 2; index++) {
    const kind = classAt(one, index)
    if (kind !== classAt(other, index) || index > 3 * START_LENGTH) return false
    if (kind > 0) marks++
  }
  return true
}

/** Whether the first word of `next` would not have fitted on the line, given that spaces may have been lost. */
function hasNoRoom(line: string, next: string, width: number): boolean {
  const room = Math.max(0, width - line.length - MAX_LOST_SPACES)
  return line !== '' && room <= next.length && !unquoted(next).slice(0, room).includes(' ')
}

/** The length of the longest line that is from the log, or that may continue one. A remark may be longer. */
export function widthOf(lines: readonly string[], keepsWords: boolean): number {
  let width = 0
  for (const [index, line] of lines.entries()) {
    // A mail program does not break a word that is longer than its lines.
    if (line.length <= width || (keepsWords && !unquoted(line).trim().includes(' '))) continue
    if (line.length > MAX_WIDTH) return Infinity
    const above = lines[index - 1] ?? ''
    const isBelowBareTime = hasTime(above) && !isLogLine(above)
    if (isFromLog(line) || isBelowBareTime || (width > 0 && hasNoRoom(above, line, width)))
      width = line.length
  }
  return width || Infinity
}

/** Whether a text that has the beginning of a log line lacks its end. */
function isUnfinished(text: string): boolean {
  if (hasOpenQuote(text)) return true
  return hasTime(text)
    ? ENVELOPE.test(text) && !WHOLE_RECORD.test(text) && !mayHaveMessage(text)
    : startsLogLine(text)
}

/** A fast test that most logs pass. It looks closely at only one line of each format. */
export function areAllWhole(lines: readonly string[]): boolean {
  const formats: string[] = []
  const starts = new Set<string>()
  return lines.every((line) => {
    const start = line.slice(0, START_LENGTH)
    if (starts.has(start) || line === '' || line[0] === '\t') return true
    starts.add(start)
    if (formats.some((other) => beginAlike(line, other))) return true
    if (!startsLogLine(line) || !isLogLine(line) || hasOpenQuote(line)) return isProgramOutput(line)
    if (formats.length < MAX_FORMATS) formats.push(line)
    return true
  })
}

/** Lines that may be one line. `from` is the index of the first. */
export interface Run {
  readonly from: number
  readonly pieces: string[]
  text: string
}

/** `keepsWords` is set if only whole words move to the next line. */
export function runsIn(lines: readonly string[], width: number, keepsWords: boolean): Run[] {
  const firstHeading =
    lines
      .slice(0, lines.findIndex(isFromLog))
      .findLast((line, index) => !SET_APART.test(line) && lines[index - 1]?.length !== width) ?? ''
  let starts: ReadonlySet<string> | undefined

  const glueAfter = (line: string): string =>
    !line.endsWith(' ') && (keepsWords || line.length < width) ? ' ' : ''

  function isFull(index: number): boolean {
    const [line = '', next] = [lines[index], lines[index + 1]]
    if (next === undefined) return false
    // `fold -s` leaves the space at the end of the line, and breaks only the words that are too long.
    if (keepsWords || line.endsWith(' ')) return hasNoRoom(line, next, width)
    return line.length >= width - MAX_LOST_SPACES
  }

  /** Whether the text begins like a log line that cannot be a continuation. */
  function hasKnownStart(text: string): boolean {
    starts ??= new Set(
      lines
        .filter((line, index) => !isFull(index - 1) && isFromLog(line))
        .map((line) => startOf(unquoted(line))),
    )
    return starts.has(startOf(text))
  }

  function startsEntry(index: number, above: string): boolean {
    const text = unquoted(lines[index] as string)
    const goesOn = isFull(index) && !beginAlike(unquoted(lines[index + 1] as string), above)
    const whole = goesOn ? text + glueAfter(lines[index] as string) + lines[index + 1] : text
    if (hasTime(whole) && startOf(whole) === startOf(above)) return true
    const isStart = isFromLog(above)
      ? startsLogLine(text) && (isLogLine(whole) || text.includes('{"'))
      : hasTime(hasOpenQuote(text) ? whole : text)
    return (isStart && !isUnfinished(above)) || hasKnownStart(text)
  }

  function continues(index: number, above: string): boolean {
    const text = unquoted(lines[index] as string)
    if (beginAlike(text, above) || SET_APART.test(text) || startsEntry(index, above)) return false
    if (isPreamble(text) || isOmission(text)) return false
    if (!hasOpenQuote(above) && isHeadingLike(firstHeading, text)) return false
    // Some secrets are recognised only at the start of a line.
    if (maskCredentials(text) !== text && maskCredentials(`x ${text}`) !== `x ${maskCredentials(text)}`)
      return false
    // Akka lists members on indented lines.
    if (text.startsWith('  ') && /[[,]$/.test(above)) return false
    // A piece from the middle of a line may end in a colon too.
    return !isMarkedHeading(text) || (isFull(index) && !startsEntry(index + 1, above + text))
  }

  const runs: Run[] = []
  let run: Run | undefined
  for (let index = 1; index < lines.length; index++) {
    const [before, line] = [lines[index - 1] as string, lines[index] as string]
    // Reading a long text while it grows would copy it each time.
    const above = run && run.text.length <= MAX_WIDTH ? run.text : (run?.pieces[0] ?? before)
    if (
      !isFull(index - 1) ||
      (run?.text.length ?? 0) > MAX_RUN_LENGTH ||
      !continues(index, unquoted(above))
    ) {
      run = undefined
      continue
    }
    if (run === undefined) {
      run = { from: index - 1, pieces: [before], text: before }
      runs.push(run)
    }
    run.text += glueAfter(before) + (above[0] === '>' ? unquoted(line) : line)
    run.pieces.push(line)
  }
  return runs
}
