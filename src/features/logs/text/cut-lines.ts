/** Recognises lines that a pager or a narrow window has cut off. Reading what is left would lose or invent events. */
import { isFact, MESSAGES } from '../parsing/messages.ts'
import { mayHaveMessage, parseEntry } from '../parsing/parse.ts'
import { depthOf, hasTime } from './entries.ts'
import { startsLogLine } from './envelope.ts'
import { isPreamble } from './headings.ts'
import { type FileCheck, hasOpenQuote, hasOpenQuoteOrParenthesis } from './unreadable.ts'

/** A pager such as journalctl's ends a long line with `>`. That is neither an arrow nor the end of `<redacted>`. */
const PAGER_MARK = /(?<!<[^<>]{0,80}|[-=])>$/
/** The cut may come before the words by which a message is recognised. */
const CUT_AFTER_LOGGER = /(?:serf|memberlist)[\w.]{0,8}:.{0,30}>$/

/** Whether `systemctl status` says that it has left out the middle of some lines. */
export const isEllipsisHint = (line: string): boolean => line.startsWith('Hint: Some lines were ellipsized')

/** Whether a pager has cut off a line that may be about membership. */
export function isCutOff(line: string): boolean {
  return line.endsWith('>') && PAGER_MARK.test(line) && (mayHaveMessage(line) || CUT_AFTER_LOGGER.test(line))
}

/** An optional start and free text could match anything, so they are no part of a template's wording. */
const NO_WORDING = /^\(\?:.*?\)\?|\{(?:…|end)\}.*/g
/** A list or a lookaround stands where a name begins, so the template is read only up to that name. */
const FROM_LIST_OR_LOOKAROUND = /(?:\{(?:members|links)\}|\(\?[=!<]).*/
/** Matches a template's syntax, and otherwise captures what stands for one character. */
const TOKEN = /\(\?:|\{\d[\d,]*\}|[()|?*$]|(\\.|\[(?:\\.|[^\]])*\]|.)/g

/**
 * Returns a pattern for any beginning of a template, by letting the line end in place of each character. Each
 * placeholder matches any one word.
 */
function beginningsOf(template: string): string {
  return template
    .replace(FROM_LIST_OR_LOOKAROUND, '{name}')
    .replace(NO_WORDING, '')
    .replace(/\{\(\w+\)\}/g, '(?: \\({name}\\))?')
    .replace(/\{[a-z"]+\}/g, '[^\\s"]{0,300}')
    .replace(TOKEN, (token, character) => (character ? `(?:${character}|$)` : token))
}

/** The lines that only identify a writer are left out. They begin like many others, as `Starting Consul` does. */
const BEGINNINGS = MESSAGES.flatMap(([, rows]) =>
  rows.flatMap(([template, kind]) => (isFact(kind) ? [] : beginningsOf(template))),
)
/** A message follows the punctuation that ends a line's prefix. */
const AFTER_PREFIX = String.raw`(?<=[^\w\s] +|["\t])`
/** Two words of which the first is short say too little, as in `Node Exporter`, unless the second is a Redis id. */
const LONG_ENOUGH = String.raw`(?=\w{10}|\w{7,9} \S{3}|\w+ (?:[\da-f]{8}|\S+ \S))`
const ENDS_IN_MESSAGE = new RegExp(`${AFTER_PREFIX}${LONG_ENOUGH}(?:${BEGINNINGS.join('|')})$`)
/** Only this much of a line's end is searched, because that pattern is slow. */
const MAX_BEGINNING_LENGTH = 160

const stopsBefore = (start: string, end: string): string => `${start}(?!${end})${beginningsOf(end)}$`
/** The table reads these messages even without their ends, although an end changes what they say. */
const STOPS_EARLY = new RegExp(
  [
    stopsBefore(', suspect timeout', ' reached'),
    stopsBefore(' is now DOWN,', ' status = shutdown'),
    stopsBefore('Failed to send .{1,200}: use', ' of closed network'),
    stopsBefore(String.raw` local pause of \d{1,18}(?:ns?)?`, ' >'),
  ].join('|'),
)
/** Serf logs an address after the name of a member that joins, fails or leaves. Users often delete it, though. */
const WITHOUT_ADDRESS =
  /serf: EventMember(?:\w*|(?:Join|Failed|Leave)(?: \(forced\))?:(?: \S*(?: \d*(?:\.\d*){0,2})?)?)$/

/** Log viewers mark the place where they have cut a line. */
const CUT_MARK = /(?:\.{3}|…|>)$/

const isPartOfMessage = (text: string): boolean =>
  ENDS_IN_MESSAGE.test(text.slice(-MAX_BEGINNING_LENGTH).replace(CUT_MARK, '')) &&
  parseEntry(text).length === 0

interface Line {
  readonly text: string
  readonly number: number
  /** The next line, if it may continue this one. */
  below?: string
}

/** Whether a line begins a message about membership, which neither it nor the next line ends. */
function breaksOff({ text, below }: Line): boolean {
  // A next line that begins like a sentence is a remark, and not the rest of this one.
  if (STOPS_EARLY.test(text)) return !/^[a-z\d>=]/.test(below ?? '')
  if (!isPartOfMessage(text)) return false
  const goesOn = (joined: string): boolean => parseEntry(joined).length > 0 || isPartOfMessage(joined)
  return below === undefined || !(goesOn(text + below) || goesOn(`${text} ${below}`))
}

/** Whether a message can be read, but ends inside brackets, or in a name inside a quote. */
function isLeftOpen({ text, below }: Line): boolean {
  const statements = below === undefined ? parseEntry(text) : []
  if (statements.length === 0) return false
  if (hasOpenQuote(text)) return statements.some(({ subject }) => subject && text.endsWith(subject))
  // Akka breaks a list after its bracket or after an item, and grep keeps only the first line.
  return hasOpenQuoteOrParenthesis(text) || (depthOf(text) > 0 && !/[[,)] ?$/.test(text))
}

/** These signs are weak, because a whole line can have them too. */
function seemsUnfinished({ text }: Line): boolean {
  if (WITHOUT_ADDRESS.test(text) || hasOpenQuoteOrParenthesis(text)) return true
  // An arrow may be part of a message, but many other whole lines have one too.
  return mayHaveMessage(text.replaceAll('->', '')) && parseEntry(text).length === 0
}

/** Padding makes lines equally long too. */
const isPadded = ({ text }: Line): boolean => text.endsWith('  ') || text.includes('   ', text.length / 2)

/** Counts the kinds of line. Lines of one kind differ only in their names, numbers and spaces. */
const kindsAmong = (texts: readonly string[]): number =>
  new Set(texts.map((text) => text.replace(/(EventMember\w*)|[\w.-]+/g, '$1_').replace(/ +/g, ' '))).size

/** Whether lines are equally long because they were cut. Two kinds of whole line can be so by chance. */
function areCut(lines: readonly Line[]): boolean {
  const texts = lines.map(({ text }) => text)
  if (kindsAmong(texts) > 1 && lines.some(seemsUnfinished)) return true
  // Serf's events differ in so few letters that chance is more likely among them.
  return kindsAmong(texts.map((text) => text.replace('EventMember', ''))) > 2
}

/** These bound the work. In a file with more lines, a cut shows in the longest ones. */
const [MAX_CUT_WIDTH, MAX_COMPARED, MAX_FIRST_LINES] = [1000, 200, 500]

/**
 * Remarks and commands are left out, since they may be longer than the lines that were cut. A log line need not have a
 * time: the cut can remove it from JSON, and Akka may log it on the line above.
 */
const isLogged = (text: string): boolean =>
  (hasTime(text) || startsLogLine(text) || text.startsWith('Cluster Node [')) && !isPreamble(text)

/** Recognises a line that breaks off a message, and a log whose longest lines were cut at one column. */
export function createCutCheck(): FileCheck {
  let [count, width] = [0, 0]
  const first: Line[] = []
  let longest: Line[] = []
  let above: Line | undefined
  let previous = ''
  return {
    push(text) {
      if (above && text.trim() !== '' && !hasTime(text) && !isPreamble(text)) above.below = text.trimStart()
      above = undefined
      count++
      // In a reversed log, the items of Akka's list stand above its opening bracket.
      const hasListAbove = text.endsWith('[') && previous.includes('://') && !hasTime(previous)
      previous = text
      const isFirst = count <= MAX_FIRST_LINES
      const isLongest = text.length > width || (text.length === width && longest.length < MAX_COMPARED)
      if (!(isFirst || isLongest) || hasListAbove || !isLogged(text)) return
      if (text.length > width) [width, longest] = [text.length, []]
      if (text.length > MAX_CUT_WIDTH) return
      above = { text, number: count }
      if (isFirst) first.push(above)
      if (isLongest) longest.push(above)
    },
    damagedLine() {
      const unpadded = longest.filter((line) => !isPadded(line))
      const line = [...first, ...longest].find(breaksOff) ?? longest.find(isLeftOpen)
      return (line ?? (areCut(unpadded) ? unpadded[0] : undefined))?.number
    },
  }
}
