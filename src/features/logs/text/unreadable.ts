/** Recognises lines about membership that cannot be read whole. Skipping them would lose an outage, or its end. */
import type { LogLine } from '../../../sim/trace/incident.ts'
import { mayHaveMessage, parseEntry } from '../parsing/parse.ts'
import { hasTime } from './entries.ts'
import { startsLogLine } from './envelope.ts'

const BINARY_MATCH = /^(?:\S+(?: .*)?: b|B)inary file (?:.* )?matches(?: \(found .*\))?$/
/** grep translates its notice. This matches the word for binary in the languages whose months are read. */
const TRANSLATED_BINARY_MATCH = /[ :]bin[aäá]|двоичн|\u4e8c[\u8fdb\u9032]|바이너리/i

/** Whether grep says that it has left out a file's matches from there on. */
export const isBinaryMatch = (line: string): boolean =>
  line.startsWith('grep: ')
    ? TRANSLATED_BINARY_MATCH.test(line.slice(line.lastIndexOf(':')))
    : line.includes('inary file ') && BINARY_MATCH.test(line)

const UNINDENTED = /^ ?(?!\{")\S/
const JSON_LINE = /^\s*[{["]|":|","/

export const hasOpenQuote = (text: string): boolean => text.replace(/\\./g, '').split('"').length % 2 === 0

export const hasOpenQuoteOrParenthesis = (text: string): boolean =>
  hasOpenQuote(text) || text.lastIndexOf('(') > text.lastIndexOf(')')

/**
 * Returns the index of the first line of JSON whose last string is closed on a later line. JSON allows no break there,
 * and a program would have indented a new line.
 */
export function brokenStringIn(lines: readonly string[]): number {
  return lines.findIndex((line, index) => {
    if (!UNINDENTED.test(lines[index + 1] ?? '') || !JSON_LINE.test(line) || !hasOpenQuote(line)) return false
    return lines
      .slice(index + 1)
      .find((later) => /"|^\s*$/.test(later))
      ?.includes('"')
  })
}

/** Sees all lines of a file, and then returns the number of a line that shows the damage. */
export interface FileCheck {
  push(line: string): void
  damagedLine(): number | undefined
}

const ENCODING_HEADER = /^content-transfer-encoding: (?:quoted-printable|base64)/i
/** Quoted-printable text is broken at 76 or 78 columns, or earlier if an escape such as `=3D` would not fit. */
const [MIN_ENCODED_WIDTH, MAX_ENCODED_WIDTH] = [73, 78]

/** Recognises the encoded source of a mail: by its header, or else because most of its long lines go on after `=`. */
export function createMailCheck(): FileCheck {
  let [count, breaks, whole] = [0, 0, 0]
  let header: number | undefined
  let firstBreak: number | undefined
  let above = ''
  return {
    push(line) {
      if (above.length >= MIN_ENCODED_WIDTH) {
        const isBreak =
          above.length <= MAX_ENCODED_WIDTH && /[^=]=$/.test(above) && !(startsLogLine(line) && hasTime(line))
        if (isBreak) firstBreak ??= count
        if (isBreak) breaks++
        else whole++
      }
      count++
      if (ENCODING_HEADER.test(line)) header ??= count
      above = line
    },
    damagedLine: () => header ?? (breaks > Math.max(1, whole) ? firstBreak : undefined),
  }
}

/** A name that ends an entry, and the text that it would begin if the next line continued it. */
export interface OpenName {
  readonly name: string
  readonly continued: string
  readonly line: LogLine
}

/** Returns the first name that a line break has cut in two, as another line shows by having it whole. */
export function wrappedAmong(open: readonly OpenName[], names: ReadonlySet<string>): OpenName | undefined {
  return open.find(({ name, continued }) => {
    for (let length = name.length + 1; length <= continued.length; length++)
      if (names.has(continued.slice(0, length))) return true
    return false
  })
}

const LIST_OF_OBJECTS = /\[\s*\{\s*"/
const JSON_START = /(?:\[\s*)?\{\s*"/
/** Log stores nest their records a few levels deep. */
const MAX_DEPTH = 8

/**
 * Returns the `jq` filter that selects the records, if one line of JSON holds several, as the responses of CloudWatch and
 * Elasticsearch do. Only one of them would be read.
 */
export function filterForRecordsIn(line: string): string | undefined {
  if (!LIST_OF_OBJECTS.test(line) || !mayHaveMessage(line)) return undefined
  try {
    const end = Math.max(line.lastIndexOf('}'), line.lastIndexOf(']')) + 1
    return filterIn(JSON.parse(line.slice(line.search(JSON_START), end)), 0)?.replace(/^\[/, '.[')
  } catch {
    return undefined
  }
}

function filterIn(value: unknown, depth: number): string | undefined {
  if (!(value instanceof Object) || depth > MAX_DEPTH) return undefined
  const isList = Array.isArray(value)
  for (const [key, child] of Object.entries(value)) {
    const inner = filterIn(child, depth + 1)
    if (inner) return (isList ? '[]' : /^[a-z_]\w*$/i.test(key) ? `.${key}` : '[]?') + inner
  }
  const isRecord = (item: unknown): boolean =>
    item instanceof Object && parseEntry(JSON.stringify(item)).length > 0
  return isList && value.length > 1 && value.some(isRecord) ? '[]' : undefined
}
