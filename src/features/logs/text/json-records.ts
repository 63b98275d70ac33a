/** Puts each record of a JSON array, or of pretty-printed JSON, on a line of its own, without holding the text. */
import {
  createLineKeeper,
  createStreamSplitter,
  isLokiResponse,
  type RecordSplitter,
} from './loki-streams.ts'

/** The start of Grafana's JSON download, or of JSON lines that `jq` has pretty-printed. */
const RECORDS = /^\s*(?:(?:```|\/\/|#).*\s+){0,5}(?:\[\s*\{\s*|\{[ \t\r]*\n\s*)"/

/** What may follow a record. After anything else, the rest of the file is ordinary lines. */
const NEXT_RECORD = /^[\s,[\]]*(?:\{\s*(?:"|$)|$)/
const LOOKAHEAD = 200

/** An escape, a quote, a brace or white space. A chunk may end within an escape. */
const TOKEN = /\\[\s\S]?|["{}]|\s+/g

/** Whether a rewritten line only keeps the line numbers, or opens the array. */
export const isPadding = (line: string): boolean => line === '' || line === '['

/** Returns a function that rewrites the file chunk by chunk, or null if it needs none. `start` is its first chunk. */
export function recordSplitterFor(start: string): RecordSplitter | null {
  // A terminal may have wrapped the response within a key.
  if (isLokiResponse(start.replace(/\r?\n/g, ''))) return createStreamSplitter()
  if (!RECORDS.test(start)) return null
  let depth = 0
  let isInString = false
  let carried = ''
  const lines = createLineKeeper()
  let isOver = false

  function rewrite(token: string): string {
    if (token === '\\') carried = token
    if (token === '"') isInString = !isInString
    if (token[0] === '\\' || token === '"') return token === '\\' ? '' : token
    // No string has a line break, so a lost quote spoils only its own record.
    if (isInString && !token.includes('\n')) return token
    isInString = false
    if (token === '}') depth = Math.max(0, depth - 1)
    if (token === '}' || (token === '{' && depth++ > 0)) return token
    if (token === '{') return lines.start(token)
    lines.skipped += token.split('\n').length - 1
    return ''
  }

  return (chunk) => {
    if (chunk === undefined) return carried
    const text = carried + chunk
    carried = ''
    const endAt = (index: number): string => {
      isOver = depth === 0 && lines.hasRecord && !NEXT_RECORD.test(text.slice(index, index + LOOKAHEAD))
      return isOver ? '\n'.repeat(lines.skipped) : ''
    }
    if (isOver) return text
    return (
      endAt(0) +
      text.replace(TOKEN, (token, index: number) => {
        if (isOver) return token
        return rewrite(token) + (token === '}' ? endAt(index + 1) : '')
      })
    )
  }
}
