/** Recognises lines about membership that cannot be read whole. Skipping them would lose an outage, or its end. */
import { mayHaveMessage, parseEntry, type Statement } from '../parsing/parse.ts'

/** A pager such as journalctl's ends a long line with `>`. That is neither an arrow nor the end of `<redacted>`. */
const PAGER_MARK = /(?<!<[^<>]{0,80}|[-=])>$/
/** The cut may come before the words by which a message is recognised. */
const CUT_AFTER_LOGGER = /(?:serf|memberlist)[\w.]{0,8}:.{0,30}>$/

/** Whether a pager has cut a line that was not read, but may be about membership. */
export function hidesMessage(line: string): boolean {
  return line.endsWith('>') && PAGER_MARK.test(line) && (mayHaveMessage(line) || CUT_AFTER_LOGGER.test(line))
}

/** Whether a pager has cut a line within a member's name. */
export function hasCutName({ self, subject, accuser }: Statement): boolean {
  return [self, subject, accuser].some((name) => name?.endsWith('>') && PAGER_MARK.test(name))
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
