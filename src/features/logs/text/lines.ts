/** Streams the lines of a file that may be gzipped, coloured, or saved as UTF-16, without holding its text. */
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'
import { LogError, type LogLimits } from '../errors.ts'
import { maskCredentials } from './credentials.ts'
import { createCutCheck, isEllipsisHint } from './cut-lines.ts'
import { isPadding, recordSplitterFor } from './json-records.ts'
import { brokenStringIn, createMailCheck, isBinaryMatch } from './unreadable.ts'
import { createLineJoiner } from './wrapped-lines.ts'

/** The part of a browser's `File` that the reader needs. */
export interface LogFile {
  readonly name: string
  /** In bytes; 0 if not known. */
  readonly size: number
  stream(): ReadableStream<Uint8Array>
}

export const MAX_STORED_LINE_LENGTH = 1000

/**
 * Copies a substring, which would otherwise keep the whole chunk that it was cut from in memory. Slicing a
 * concatenation forces the copy, and is much faster than `structuredClone`.
 */
export const detach = (text: string): string => ` ${text}`.slice(1)

/**
 * Copies a line for keeping, with its credentials masked. A long one is cut, though not inside a surrogate pair, and
 * ends in an ellipsis.
 */
export function storedLine(whole: string): string {
  // A credential that the cut divides may be recognisable only by its end.
  const text = maskCredentials(whole.slice(0, 2 * MAX_STORED_LINE_LENGTH))
  if (Math.max(text.length, whole.length / 2) <= MAX_STORED_LINE_LENGTH) return detach(text)
  return detach(`${text.slice(0, MAX_STORED_LINE_LENGTH - 1).replace(/[\ud800-\udbff]$/, '')}…`)
}

interface Handlers {
  /** Padding is a blank line that is added to keep line numbers. It counts as neither used nor ignored. */
  onLine(text: string, isPadding: boolean): void
  /** Bytes of the file as stored. */
  onRead(bytes: number): void
  /** Bytes after decompression. */
  onUnpacked(bytes: number): void
}

/**
 * Input is passed on in slices of this size. gzip expands at most a thousandfold, so this bounds the unpacked size too.
 */
const SLICE_BYTES = 16_384
const SNIFFED_BYTES = 512

/** ANSI codes, also as JSON, syslog and pagers escape them, escaped CRs, and the byte order marks of joined files. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what it removes
const NOISE = /(?:\x1b|\\u001b|#033|\^\[)\[[\d;]{0,32}[A-Za-z]|(?:#015|\^M)$|\ufeff/gm

/** Restores the spaces, quotes and hyphens that chat programs, web pages and word processors replace. */
const PLAIN: Readonly<Record<string, string>> = {
  '\u00a0': ' ',
  '‘': "'",
  '’': "'",
  '“': '"',
  '”': '"',
  '–': '-',
  '—': '-',
}
const TYPOGRAPHIC = new RegExp(`[${Object.keys(PLAIN).join('')}]`, 'g')
/** Every match of `NOISE` or `TYPOGRAPHIC` contains one of these characters. */
const MARKS = ['\x1b', '\\', '#', '^', '\ufeff', ...Object.keys(PLAIN)]

export async function readLines(
  file: LogFile,
  limits: LogLimits,
  { onLine, onRead, onUnpacked }: Handlers,
): Promise<void> {
  let splitRecords: ReturnType<typeof recordSplitterFor> | undefined
  const checkLength = (text: string): void => {
    if (text.length > limits.lineLength)
      throw new LogError({ code: 'line-too-long', file: file.name, maximum: limits.lineLength })
  }
  const [mail, cut] = [createMailCheck(), createCutCheck()]
  const passOn: Handlers['onLine'] = (text, isBlankPadding) => {
    checkLength(text)
    cut.push(text)
    onLine(text, isBlankPadding)
  }
  const refuse = (
    code: 'mail-source' | 'cut-line' | 'wrapped-line' | 'binary-match',
    line?: number,
  ): void => {
    if (line) throw new LogError({ code, file: file.name, line })
  }
  const refuseWrap = (line: number): void => {
    // A mail's encoding breaks lines too, and has another way out.
    refuse('mail-source', mail.damagedLine())
    refuse('wrapped-line', line)
  }
  const joiner = createLineJoiner(passOn, refuseWrap)
  let count = 0
  const emit = (text: string): void => {
    // Searching for single characters is many times faster than either pattern.
    const isClean = !MARKS.some((mark) => text.includes(mark))
    const plain = isClean
      ? text
      : text.replace(NOISE, '').replace(TYPOGRAPHIC, (character) => PLAIN[character] as string)
    const lines = plain.split(plain.includes('\r') ? /\r{0,2}\n|\r/ : '\n')
    for (const line of lines) {
      count++
      if (isBinaryMatch(line)) refuse('binary-match', count)
      if (isEllipsisHint(line)) refuse('cut-line', count)
      mail.push(line)
      if (splitRecords) passOn(line, isPadding(line))
      else joiner.push(line)
    }
  }
  let [jsonLines, lastJsonLine] = [0, '']
  // The records are split before there are lines to join, so wrapped JSON has to be refused.
  const checkStrings = (chunk: string): void => {
    const lines = (lastJsonLine + chunk).split('\n')
    const index = brokenStringIn(lines)
    if (index >= 0) refuseWrap(jsonLines + index + 1)
    lastJsonLine = (lines.pop() as string).slice(-SLICE_BYTES)
    jsonLines += lines.length
  }
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let rest = ''
  for await (const bytes of unpack(withHeader(chunksOf(file.stream(), onRead)), file.name)) {
    onUnpacked(bytes.length)
    decoder ??= decoderFor(bytes, file.name)
    // A crash or a rotation can leave a run of NULs.
    const decoded = decoder.decode(bytes, { stream: true }).replaceAll('\0', '')
    if (splitRecords === undefined) splitRecords = recordSplitterFor(decoded)
    if (splitRecords) checkStrings(decoded)
    const text = splitRecords?.(decoded) ?? decoded
    // A CR at the very end may be the first half of a CRLF.
    const end = text.includes('\n') ? text.lastIndexOf('\n') : text.slice(0, -1).lastIndexOf('\r')
    if (end >= 0) {
      emit((rest + text.slice(0, end)).replace(/\r$/, ''))
      rest = ''
    }
    rest += text.slice(end + 1)
    checkLength(rest)
  }
  rest += splitRecords?.() ?? ''
  if (rest !== '') emit(rest)
  refuse('mail-source', mail.damagedLine())
  joiner.end()
  refuse('cut-line', cut.damagedLine())
}

async function* chunksOf(
  stream: ReadableStream<Uint8Array>,
  onRead?: (bytes: number) => void,
): AsyncGenerator<Uint8Array> {
  // Safari's streams are not async iterables.
  const reader = stream.getReader()
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read())
      for (let start = 0; start < read.value.length; start += SLICE_BYTES) {
        const slice = read.value.subarray(start, start + SLICE_BYTES)
        onRead?.(slice.length)
        yield slice
      }
  } finally {
    // A stream that has failed rejects this too, with the error that is already being thrown.
    reader.cancel().catch(() => {})
  }
}

/** Makes the first chunk long enough to recognise the file by. */
async function* withHeader(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let header: Uint8Array | null = new Uint8Array()
  for await (const chunk of chunks) {
    if (header === null) {
      yield chunk
      continue
    }
    const longer: Uint8Array = new Uint8Array(header.length + chunk.length)
    longer.set(header)
    longer.set(chunk, header.length)
    header = longer.length < SNIFFED_BYTES ? longer : null
    if (header === null) yield longer
  }
  if (header?.length) yield header
}

async function* unpack(chunks: AsyncGenerator<Uint8Array>, file: string): AsyncGenerator<Uint8Array> {
  try {
    const first = await chunks.next()
    if (first.done) return
    if (first.value[0] !== 0x1f || first.value[1] !== 0x8b) {
      yield first.value
      return yield* chunks
    }
    const packed = new ReadableStream({
      start: (controller) => controller.enqueue(first.value),
      async pull(controller) {
        const { done, value } = await chunks.next()
        if (done) controller.close()
        else controller.enqueue(value)
      },
    })
    try {
      yield* withHeader(chunksOf(packed.pipeThrough(new DecompressionStream('gzip'))))
    } catch {
      throw new LogError({ code: 'damaged-gzip', file })
    }
  } finally {
    await chunks.return(undefined)
  }
}

/** The magic numbers of zip, tar, zstd, xz, bzip2 and 7z, read as Latin-1. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: magic numbers
const ARCHIVE = /^(?:PK\x03\x04|[\s\S]{257}ustar|\(\xb5\/\xfd|\xfd7zXZ|BZh\d1AY|7z\xbc\xaf)/

/** Names and times are ASCII, so a log in a legacy encoding is read as UTF-8 too. */
function decoderFor(bytes: Uint8Array, file: string): InstanceType<typeof TextDecoder> {
  const header = bytes.subarray(0, SNIFFED_BYTES)
  if (ARCHIVE.test(String.fromCharCode(...header))) throw new LogError({ code: 'archive', file })
  const encoding = getBOMEncoding(header)
  const controls = header.filter((byte) => (byte > 0 && byte < 9) || (byte > 13 && byte < 27))
  if (!encoding && controls.length > header.length / 25) throw new LogError({ code: 'not-text', file })
  return new TextDecoder(encoding ?? 'utf-8')
}
