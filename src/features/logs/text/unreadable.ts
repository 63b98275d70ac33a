/** Recognises lines about membership that cannot be read whole. Skipping them would lose an outage, or its end. */
import type { LogLine } from '../../../sim/trace/incident.ts'
import { mayHaveMessage, parseEntry } from '../parsing/parse.ts'

/** A pager such as journalctl's ends a long line with `>`. That is neither an arrow nor the end of `<redacted>`. */
const PAGER_MARK = /(?<!<[^<>]{0,80}|[-=])>$/
/** The cut may come before the words by which a message is recognised. */
const CUT_AFTER_LOGGER = /(?:serf|memberlist)[\w.]{0,8}:.{0,30}>$/

const UNINDENTED = /^ ?(?!\{")\S/
const JSON_LINE = /^\s*[{["]|":|","/

export const hasOpenQuote = (text: string): boolean => text.replace(/\\./g, '').split('"').length % 2 === 0

/** Whether a pager has cut off a line that may be about membership. */
export function isCutOff(line: string): boolean {
  return line.endsWith('>') && PAGER_MARK.test(line) && (mayHaveMessage(line) || CUT_AFTER_LOGGER.test(line))
}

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

/** Quoted-printable text has no longer line, and ends each line that goes on with `=`. */
const ENCODED_WIDTH = 76
const ENCODING_HEADER = /^content-transfer-encoding: quoted-printable/i

/** Recognises the source of a mail, by its header or else by the ends of its long lines. */
export function createMailCheck(): { push(line: string): void; firstBreak(): number | undefined } {
  let [count, breaks, long] = [0, 0, 0]
  let first: number | undefined
  let hasHeader = false
  return {
    push(line) {
      count++
      if (line.length > ENCODED_WIDTH) long++
      // The break comes earlier if an escape such as `=3D` would not fit.
      else if (line.length >= ENCODED_WIDTH - 3 && line.endsWith('=') && !line.endsWith('==')) {
        breaks++
        first ??= count
      } else if (line.length === ENCODED_WIDTH) long++
      else hasHeader ||= ENCODING_HEADER.test(line)
    },
    firstBreak: () => (hasHeader || breaks > long + 1 ? first : undefined),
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
