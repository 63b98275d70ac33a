/**
 * Reads the exports of Kibana, Grafana and spreadsheets: CSV with a header that names a message column. Rows become
 * log lines, and the lines of any other file pass through.
 */
import { unwrap } from '../text/envelope.ts'
import { isWriterKey, pairsIn, streamOf } from '../text/labels.ts'
import { findTime, spellEpoch } from '../time/time.ts'

const SEPARATORS = [',', ';', '\t', '|']
/** A title, a query or Excel's `sep=;` may stand above the header. */
const MAX_PREAMBLE_LINES = 20
const MAX_HEADER_LENGTH = 20_000
/** A row that exceeds these limits must have an unclosed quote, so its lines are read as ordinary log lines. */
const MAX_ROW_LINES = 50
const MAX_ROW_LENGTH = 65_536
/** A message has its own time within this many characters. */
const MAX_PREFIX_LENGTH = 300

/** Patterns for the message column, best first. They are matched against names in lower case, with dots between words. */
const MESSAGE = [
  /(?:^|\.)(?:message|msg)$/,
  /^(?:log\.?)?(?:line|log|text|body|content|raw)$|^text\.?payload$/,
]
const TIME = /(?:^|\.)(?:date|(?:date)?time(?:stamp)?|ts(?:ns)?)(?:\.|$)/
/** Grafana can put all labels in one column. */
const LABELS = [/^labels$/]

/** Positions are −1 for a missing column. */
interface Columns {
  readonly separator: string
  readonly count: number
  readonly message: number
  /** The name and the position of each column that can name the writer. */
  readonly hosts: readonly (readonly [string, number])[]
  readonly times: readonly number[]
  readonly labels: number
}

/** Calls `onLine` once for each line, so that lines keep their numbers. */
export function createTableReader(onLine: (text: string, host?: string) => void): {
  push(text: string): void
  end(): void
} {
  let columns: Columns | undefined
  let number = 0
  let row: string[] = []

  function giveUpRow(): void {
    for (const line of row) onLine(line)
    row = []
  }

  return {
    push(line) {
      if (columns === undefined) {
        if (++number <= MAX_PREAMBLE_LINES && line.length <= MAX_HEADER_LENGTH) columns = columnsOf(line)
        return onLine(columns ? '' : line)
      }
      row.push(line)
      const text = row.join(' ')
      const cells = cellsOf(text, columns.separator)
      if (cells === null && row.length < MAX_ROW_LINES && text.length < MAX_ROW_LENGTH) return
      if (cells === null || cells.length <= columns.message) return giveUpRow()
      onLine(...lineOf(cells, columns))
      for (const _ of row.slice(1)) onLine('')
      row = []
    },
    end: giveUpRow,
  }
}

function columnsOf(header: string): Columns | undefined {
  if (/\d:\d\d/.test(header)) return undefined
  for (const separator of SEPARATORS) {
    const names = (cellsOf(header, separator) ?? []).map((cell) =>
      (cell.toLowerCase().match(/[a-z\d]+/g) ?? []).join('.'),
    )
    const find = (patterns: readonly RegExp[]): number[] =>
      patterns.map((pattern) => names.findIndex((name) => pattern.test(name))).filter((index) => index >= 0)
    const [[message = -1], [labels = -1]] = [find(MESSAGE), find(LABELS)]
    const hosts = names.map((name, index) => [name, index] as const).filter(([name]) => isWriterKey(name))
    const times = [...names.keys()].filter((index) => TIME.test(names[index] ?? ''))
    const isTable = names.length > 1 ? hosts.length + times.length > 0 : /^"?message"?$/i.test(header.trim())
    if (message >= 0 && isTable) return { separator, count: names.length, message, hosts, times, labels }
  }
  return undefined
}

/**
 * Splits a row, or returns null if a quoted cell is still open. Unlike a strict parser, it accepts an unescaped quote
 * inside a quoted cell, because the line reader has already turned curly quotes into straight ones.
 */
function cellsOf(row: string, separator: string): string[] | null {
  const cells: string[] = []
  for (let start = 0; start <= row.length;) {
    const open = row[start] === ' ' ? start + 1 : start
    const isQuoted = row[open] === '"'
    const close = isQuoted ? closingQuote(row, open, separator) : start
    if (close < 0) return null
    const next = row.indexOf(separator, close)
    const end = next < 0 ? row.length : next
    cells.push(isQuoted ? row.slice(open + 1, close).replaceAll('""', '"') : row.slice(start, end))
    start = end + 1
  }
  return cells
}

function closingQuote(row: string, open: number, separator: string): number {
  for (let at = row.indexOf('"', open + 1); at >= 0; at = row.indexOf('"', at + 1)) {
    const next = row[at + 1] === ' ' ? row[at + 2] : row[at + 1]
    if (row[at + 1] === '"') at++
    else if (next === undefined || next === separator) return at
  }
  return -1
}

function lineOf(given: readonly string[], columns: Columns): [text: string, host?: string] {
  // Extra cells come from separators inside an unquoted message, so they are joined back into it.
  const width = 1 + Math.max(0, given.length - columns.count)
  const whole = given.slice(columns.message, columns.message + width).join(columns.separator)
  const cells = given.toSpliced(columns.message, width, whole).map((cell) => cell.trim())
  const message = whole.trim()

  const hosts = columns.hosts.map(([name, index]) => [name, cells[index] ?? ''] as const)
  const host = streamOf([...hosts, ...pairsIn(cells[columns.labels] ?? '')])

  const start = message.slice(0, MAX_PREFIX_LENGTH)
  const time = columns.times.map((index) => spellEpoch(cells[index] ?? '')).join(' ')
  const isMoreComplete = (findTime(time)?.missing ?? Infinity) < (findTime(start)?.missing ?? Infinity)
  // Prepending the time hides the message's own prefix, so its host is read first.
  return isMoreComplete ? [`${time} ${message}`, unwrap(start).label ?? host] : [message, host]
}
