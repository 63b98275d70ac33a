/** Rewrites a response of Loki's query API, chunk by chunk, as the records of Grafana's download, one on each line. */
import { PAGE_LIMITS } from '../errors.ts'
import { mayHaveMessage } from '../parsing/parse.ts'

/** Rewrites a chunk. Called without one at the end of the file, it returns what it has held back. */
export type RecordSplitter = (chunk?: string) => string

const STRING = String.raw`"[^"\\\n]*(?:\\.[^"\\\n]*)*"`
const LABELS = String.raw`\{(?:${STRING}|[^"{}])*\}`
/** A value's structured metadata is flat, or grouped by its origin. */
const METADATA = String.raw`\{(?:${STRING}|${LABELS}|[^"{}])*\}`
/** Matches a stream's labels, or one whole value: its time, its line and any metadata. */
const PART = new RegExp(
  String.raw`"stream"\s*:\s*(${LABELS})|\[\s*("\d{10,19}")\s*,\s*(${STRING})\s*(?:,\s*(${METADATA})|(?=\]))`,
  'g',
)
/** The response, or what `jq` selects from it: its list of streams, or each stream. */
const FIRST_STREAM =
  /(?:^[\s[]*|"result"\s*:\s*\[\s*)\{\s*"(?:stream"\s*:\s*\{\s*"|values"\s*:\s*\[\s*\[\s*"\d{10})/
/** A line of the JSON around the parts, which is dropped. A line with a time is kept: it is a damaged value or another log's line. */
const STRUCTURE = /^(?!.*(?:\d:\d\d:\d\d|"\d{10}))\s*(?:["{}[\],]|$)/

/** The longest part that can span several lines. */
const MAX_PART_LENGTH = 65_536

export const isLokiResponse = (start: string): boolean => FIRST_STREAM.test(start)

/** Puts each record on a new line. The line breaks that were skipped go before it, so that it keeps its line number. */
export function createLineKeeper() {
  const lines = {
    skipped: 0,
    hasRecord: false,
    start(text: string): string {
      const before = '\n'.repeat(Math.max(lines.skipped, Number(lines.hasRecord)))
      lines.skipped = 0
      lines.hasRecord = true
      return before + text
    },
  }
  return lines
}

export function createStreamSplitter(): RecordSplitter {
  let rest = ''
  let labels = '{}'
  /** JSON's keys have no order, so a stream's values may have to wait for its labels. */
  let areLabelsLast: boolean | undefined
  let waiting: string[] = []
  const lines = createLineKeeper()

  function withoutStructure(text: string): string {
    let kept = ''
    for (const [index, line] of text.split('\n').entries()) {
      if (index > 0) lines.skipped++
      if (!STRUCTURE.test(line) || mayHaveMessage(line)) kept += lines.start(line.trimEnd())
    }
    return kept
  }

  function releaseRecords(): string {
    const records = waiting.map((record) => `${record},"labels":${labels}}`)
    waiting = []
    return records.join('')
  }

  return (chunk) => {
    if (chunk === undefined) return releaseRecords() + withoutStructure(rest)
    const text = rest + chunk
    let output = ''
    let end = 0
    for (const match of text.matchAll(PART)) {
      const [part, stream, time, line, metadata = '{}'] = match
      const kept = withoutStructure(text.slice(end, match.index))
      areLabelsLast ??= stream === undefined
      if (stream === undefined) {
        const record = `{"line":${line},"timestamp":${time},"metadata":${metadata.replace(/[\r\n]/g, '')}`
        waiting.push(kept + lines.start(record))
        if (!areLabelsLast) output += releaseRecords()
      } else {
        labels = stream.replace(/[\r\n]/g, '')
        output += releaseRecords() + kept
        if (areLabelsLast) labels = '{}'
      }
      lines.skipped += part.split('\n').length - 1
      end = match.index + part.length
    }
    // Hold back the last lines, which may be the start of an unfinished part. An overlong line is passed on instead, so
    // that the line reader refuses it.
    const cut = Math.max(end, text.lastIndexOf('\n', text.length - MAX_PART_LENGTH))
    const isEndless = text.length - cut > PAGE_LIMITS.lineLength
    const passed = withoutStructure(text.slice(end, cut)) + (isEndless ? lines.start(text.slice(cut)) : '')
    rest = isEndless ? '' : text.slice(cut)
    return passed === '' ? output : output + releaseRecords() + passed
  }
}
