/**
 * Groups the lines of one file into entries. An entry starts at a line with a time. The lines without one may
 * continue it, be the heading for another host's lines, or belong to a banner.
 */

import { isFact } from '../parsing/messages.ts'
import { bracketStep, mayHaveMessage, parseEntry, type Statement } from '../parsing/parse.ts'
import { BARE_EPOCH } from '../time/time.ts'
import { unwrap } from './envelope.ts'
import { headingIn, isOmission, isPreamble, isSentence, mayBeHeading } from './headings.ts'

export interface Entry {
  readonly statements: readonly Statement[]
  readonly heading?: string
  /** The number of its section. A heading or a prompt starts a new section, whether or not it names a host. */
  readonly section: number
  /** The number of its first line. */
  readonly number: number
  readonly lineCount: number
  readonly text: string
  /** The line below it, if that has no time. */
  readonly below?: string
}

/** A line that is neither about membership nor a heading. */
export interface UnreadLine extends Pick<Entry, 'heading' | 'section' | 'number' | 'text'> {
  /** For a line without a time, the nearby line whose time it takes. */
  readonly neighbour?: string
}

interface Line {
  readonly text: string
  readonly number: number
  readonly isIndented: boolean
  /** The writer that a CSV row names in its columns. It overrides the heading. */
  readonly host?: string
}

/** A wrapped message is complete after this many lines, unless a bracket is open. */
const MAX_WRAPPED_LINES = 4
/** These limits bound the memory for one entry: its length, and the lines without a time that are buffered for it. */
const MAX_ENTRY_LENGTH = 65_536
const MAX_HELD_LINES = 2000

const MAX_ENVELOPE_LENGTH = 300

const TIMED = /\d:\d\d:\d\d|(?:timestamp|TIMESTAMP|\bts?|\btime)"?[=:] ?"?\d{10}/
const LEVEL = /\[(?:DEBUG|INFO|WARN|ERR|ERROR)\]/
const BARE_TIME = /^[\d\s:.,/TZ+-]{8,40}$/
/** In Markdown, this makes the line above it a heading. */
const UNDERLINE = /^(?:-{3,}|={3,})$/
const SEPARATOR = /^(?:```\w*|\.{3,4}|…|--)?$/
/** Stack frames, markup and lines without a word say nothing when they are quoted alone. */
const UNQUOTABLE =
  /^(?:at \S+\(|\.{3} \d|0x[\da-f]|```\w*$|(?:<details> ?)?<summary>|(?:<\/?(?:details|summary|pre|code)> ?)+$|\P{L}*$)/u

/** Lines that some programs log without a time of day: the kernel's, those that begin with a level, and crashes. */
const UNTIMED_LOG_LINE =
  /^\[ *\d+\.\d{6}\] |^\[?(?:DEBUG|INFO|WARN(?:ING)?|ERR(?:OR)?|FATAL)[\]: ]+\w|^level=\w+ |^(?:panic|fatal error): |^Exception in thread /
const COMMENT = /^\s*(?:#|\/\/|;)/
const TWO_WORDS = /\p{L}{3}[^\s:=]*[\s:=].*\p{L}{4}/u

export const hasTime = (text: string): boolean => TIMED.test(text) || BARE_EPOCH.test(text)

/** Whether a line shows that its file is a log. A configuration may have a time too, in a comment or as a bare value. */
export function isLogLine(line: string): boolean {
  const text = line.slice(0, MAX_ENVELOPE_LENGTH)
  return hasTime(line) ? !COMMENT.test(text) && TWO_WORDS.test(text) : UNTIMED_LOG_LINE.test(text)
}

export function createEntryReader(
  onEntry: (entry: Entry) => void,
  onTimedLine: (text: string, heading?: string) => void,
  onUnreadLine: (line: UnreadLine) => void,
): {
  push(text: string, host?: string): void
  end(): void
} {
  let number = 0
  let heading: string | undefined
  let section = 0
  let isSectionEmpty = true
  let usesHeadings = true
  /** The last line with a time, and the lines known to continue it. */
  let current: Line[] = []
  let held: Line[] = []
  let heldLength = 0
  /** The file was reversed line by line, so an entry's lines stand above its time. */
  let upsideDown = false

  /** Reads the entry that starts with the first line, and returns how many lines it has, or 0 if it is not about membership. */
  function readEntry(lines: readonly Line[]): number {
    // Most entries are one line about something else.
    if (lines.length === 1 && !mayHaveMessage((lines[0] as Line).text)) return 0
    for (let count = 1; count <= Math.min(lines.length, MAX_WRAPPED_LINES); count++) {
      if (count > 1 && !continues(lines.slice(0, count - 1), lines[count - 1] as Line)) break
      // Mail programs wrap between words and terminals wrap anywhere, so the lines are joined with and without a space.
      const glues = count > 1 ? [' ', ''] : [' ']
      if (!glues.some((glue) => mayHaveMessage(join(lines.slice(0, count), glue)))) continue
      const own = lines.slice(0, Math.max(count, lengthOfList(lines, count)))
      const readings = glues.map((glue) => parseEntry(join(own, glue))).filter((one) => one.length > 0)
      // Prefer the reading without a space in a name, because wrapped names are more common than names with spaces.
      const statements = readings.find((one) => !one.some(hasNameWithSpace)) ?? readings[0]
      if (statements === undefined) continue
      usesHeadings &&= heading !== undefined || section > 0
      const first = Math.min((own[0] as Line).number, (own.at(-1) as Line).number)
      const { host = heading } = own[0] as Line
      onEntry({
        statements,
        heading: host,
        section,
        number: first,
        lineCount: own.length,
        text: join(own, '\n'),
        below: lines[own.length]?.text,
      })
      return own.length
    }
    return 0
  }

  function unread({ text, number, host = heading }: Line): UnreadLine {
    return { text, number, heading: host, section }
  }

  /** Returns whether the line is a heading, a prompt or a remark, as opposed to a program's output. */
  function readHeading({ text, isIndented }: Line, afterGap: boolean, isAboveEntry: boolean): boolean {
    if (isOmission(text)) return true
    const position = { usesHeadings, afterGap, previous: heading }
    const host = headingIn(text, position)
    // Programs indent the later lines of a message, so an indented line is a heading only after a gap.
    const isOutput = !isAboveEntry || (isIndented && !afterGap)
    const endsSection = isPreamble(text) || (!isOutput && mayBeHeading(text, position))
    // A remark between a heading and its first line does not end that heading.
    if (host === undefined && (isSectionEmpty || !endsSection))
      return isPreamble(text) || (endsSection && !/\d/.test(text))
    heading = host
    if (!isSectionEmpty) section++
    isSectionEmpty = true
    return true
  }

  /** Reads the lines from index `from` on, which have no time and continue no entry. */
  function readLooseLines(lines: readonly Line[], from: number, goesWithNext: boolean, next?: Line): void {
    let above = current[0]
    const isLogIndented = (goesWithNext ? next : above)?.isIndented
    const waiting: UnreadLine[] = []
    function passOn(neighbour?: Line): void {
      for (const line of waiting.splice(0)) onUnreadLine({ ...line, neighbour: neighbour?.text })
    }
    const lastIndex = lines.findLastIndex(
      ({ text }) => !SEPARATOR.test(text) && !UNDERLINE.test(text) && !isOmission(text),
    )
    for (let index = from; index < lines.length; index++) {
      const line = lines[index] as Line
      const afterGap = SEPARATOR.test(lines[index - 1]?.text ?? '')
      const isUnderlined = UNDERLINE.test(lines[index + 1]?.text ?? '')
      const before = { heading, section }
      const isRead = mayHaveMessage(line.text)
        ? readEntry([line]) > 0
        : readHeading(
            isUnderlined ? { ...line, text: `# ${line.text}` } : line,
            afterGap,
            index === lastIndex,
          )
      // The lines beyond a heading or a code fence may be from any other time.
      if (heading !== before.heading || section !== before.section || line.text.startsWith('```')) {
        passOn(above)
        above = undefined
      }
      const isContinuation = line.isIndented && !isLogIndented
      if (isRead || isContinuation || UNQUOTABLE.test(line.text)) continue
      if (afterGap && isSentence(line.text)) onUnreadLine(unread(line))
      else waiting.push(unread(line))
    }
    passOn(goesWithNext ? next : (above ?? next))
  }

  function flush(next?: Line): void {
    if (next !== undefined && held.length > 0) upsideDown ||= startsUpsideDown(current, held, next)
    const above = upsideDown && next ? held.splice(0).reverse() : []
    const lines = held.length > 0 ? [...current, ...held] : current
    const first = current[0]
    const used = first ? readEntry(lines) : 0
    if (first && used === 0) onUnreadLine(unread(first))
    isSectionEmpty &&= first === undefined
    const from = first ? Math.max(used, 1) : 0
    if (from < lines.length) {
      // A line without a time could belong to either neighbour, so it goes with the one that is about membership.
      const goesWithNext = used === 0 && mayHaveMessage(next?.text ?? '')
      readLooseLines(lines, from, goesWithNext, next)
    }
    current = next ? [next, ...above] : []
    held = []
    heldLength = 0
  }

  return {
    push(raw, host) {
      const isIndented = raw[0] === ' ' || raw[0] === '\t'
      const line = { text: unquote(raw.slice(0, MAX_ENTRY_LENGTH)), number: ++number, isIndented, host }
      // A shell command or logcli's line of common labels may contain a time, but neither is a log entry.
      if (hasTime(line.text) && !isPreamble(line.text)) {
        flush(line)
        return onTimedLine(line.text, host ?? heading)
      }
      held.push(line)
      heldLength += line.text.length
      if (held.length >= MAX_HELD_LINES || heldLength > MAX_ENTRY_LENGTH) flush()
    },
    end: () => flush(),
  }
}

/** Matches a line that has its prefixes but no message yet: it ends in punctuation, or soon after its time. */
const OPEN_ENDED = /[-:\]]$|\d:\d\d:\d\d\S*(?:\s+\S+){0,3}$/

/** Whether a line continues the entry above it. If it has a whole message, it does so only after a bare prefix. */
function continues(before: readonly Line[], { text }: Line): boolean {
  if (SEPARATOR.test(text)) return false
  const [own] = mayHaveMessage(text) ? parseEntry(text) : []
  if (own === undefined) return true
  const start = join(before, ' ')
  const isOtherHost = own.label !== undefined && own.label !== unwrap(start).label
  const repeatsLevel = LEVEL.test(start) && LEVEL.test(text)
  return (
    !isFact(own.kind) && !isOtherHost && !repeatsLevel && OPEN_ENDED.test(start.slice(-MAX_ENVELOPE_LENGTH))
  )
}

function hasNameWithSpace({ subject, accuser, self }: Statement): boolean {
  return [subject, accuser, self].some((name) => name?.includes(' '))
}

function unquote(line: string): string {
  const text = line.trim()
  return text.startsWith('>') ? text.replace(/^[> ]+/, '') : text
}

function join(lines: readonly Line[], glue: string): string {
  return lines.map(({ text }) => text).join(glue)
}

export function depthOf(text: string): number {
  let depth = 0
  for (const character of text) depth += bracketStep(character)
  return depth
}

/**
 * Returns how many lines the entry needs to close its brackets, at least `count`. Akka's member lists often span lines.
 */
function lengthOfList(lines: readonly Line[], count: number): number {
  if (lines.length === count) return count
  let depth = 0
  for (const [index, { text }] of lines.entries()) {
    if (index >= count && (depth <= 0 || SEPARATOR.test(text))) return index
    depth += depthOf(text)
  }
  return lines.length
}

/** Whether the lines between two timed lines continue the second one, as they do in a file that was reversed. */
function startsUpsideDown(current: readonly Line[], held: readonly Line[], next: Line): boolean {
  const first = held.find(({ text }) => !SEPARATOR.test(text))
  if (first?.text.startsWith(']'))
    return depthOf(join([...current, ...held, next], '')) === 0 && depthOf(join(current, '')) === 0
  return current.length === 0 && BARE_TIME.test(next.text) && mayHaveMessage(held.at(-1)?.text ?? '')
}
