/** Reads a CSV file, and replaces cells in place, so that the encoding, the quotes and the line endings stay. */
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'
import { CsvError, type Options, parse } from 'csv-parse/sync'
import { CliError } from '../../../../cli/errors.ts'
import { decodeText } from '../../../../formats/encoding.ts'

export interface Sheet {
  readonly headings: readonly string[]
  /** The rows below the headings. Cells have no spaces around them. */
  readonly rows: readonly (readonly string[])[]
  /** Returns the file with new texts in a column other than the first, by the index of their row. */
  withCells(column: number, texts: ReadonlyMap<number, string>): Uint8Array
}

const SEPARATORS = [',', ';', '\t']
const QUOTE = '"'

const DIALECT: Options = {
  bom: true,
  record_delimiter: ['\r\n', '\n', '\r'],
  relax_column_count: true,
  // With tabs, cells need no quotes, so a quote may be part of one.
  relax_quotes: true,
  skip_empty_lines: true,
}

/** @throws a `CliError` that begins with the `source` if the file is not a table. */
export function readSheet(file: Uint8Array, source: string): Sheet {
  const text = textOf(file, source)
  const delimiter = separatorOf(text)
  const [headings = [], ...rows] = parseRows(text, delimiter, source)
  if (headings.filter(Boolean).length < 2)
    throw new CliError(`${source} does not begin with headings that commas, semicolons or tabs separate.`)
  const tooLong = rows.findIndex((row) => row.length > headings.length)
  if (tooLong >= 0)
    throw new CliError(
      `${source}: row ${tooLong + 2} has more cells than there are headings. Export it again.`,
    )
  return {
    headings,
    rows,
    withCells: (column, texts) =>
      encodedLike(file, replaceCells(Buffer.from(text), delimiter, column, texts)),
  }
}

function textOf(file: Uint8Array, source: string): string {
  const decoded = decodeText(file)
  if (decoded.ok) return decoded.value
  const { code, values } = decoded.error
  throw new CliError(
    code === 'unknown-encoding'
      ? `${source}: Line ${values.line} is not in UTF-8. Export the sheet again, or save it as "CSV UTF-8" in your spreadsheet.`
      : `${source} is not a text file. Export the sheet as CSV in UTF-8.`,
  )
}

/** The separator is the one that finds the most headings. */
function separatorOf(text: string): string {
  const counts = SEPARATORS.map((delimiter) => {
    const [headings = []] = parse(text, { ...DIALECT, delimiter, to: 1, skip_records_with_error: true })
    return headings.length
  })
  return SEPARATORS[counts.indexOf(Math.max(...counts))] as string
}

function parseRows(text: string, delimiter: string, source: string): string[][] {
  try {
    return parse(text, { ...DIALECT, delimiter }).map((row) => row.map((cell) => cell.trim().normalize()))
  } catch (error) {
    if (error instanceof CsvError) throw new CliError(`${source} is not valid CSV. ${error.message}.`)
    throw error
  }
}

function replaceCells(
  bytes: Buffer,
  delimiter: string,
  column: number,
  texts: ReadonlyMap<number, string>,
): Buffer {
  // Each cell is read as the offset at which it ends.
  const options: Options = { ...DIALECT, delimiter, cast: (_, { bytes: end }) => end }
  const [, ...rows] = parse(bytes, options) as unknown as number[][]
  const parts: Uint8Array[] = []
  let copied = 0
  for (const [index, ends] of rows.entries()) {
    const text = texts.get(index)
    if (text === undefined) continue
    // A spreadsheet may leave out the empty cells at the end of a row.
    const missing = Math.max(0, column + 1 - ends.length)
    const end = ends[column - missing] as number
    const start = missing > 0 ? end : (ends[column - 1] as number) + delimiter.length
    const isQuoted = bytes.toString('latin1', start, end).startsWith(QUOTE) || text.includes(delimiter)
    const cell = isQuoted ? QUOTE + text + QUOTE : text
    parts.push(bytes.subarray(copied, start), Buffer.from(delimiter.repeat(missing) + cell))
    copied = end
  }
  return Buffer.concat([...parts, bytes.subarray(copied)])
}

/** Gives UTF-8 the encoding and the byte order mark of the `original`. */
function encodedLike(original: Uint8Array, utf8: Buffer): Buffer {
  const encoding = getBOMEncoding(original)
  if (encoding === null) return utf8
  const text = `\ufeff${utf8}`
  if (encoding === 'utf-8') return Buffer.from(text)
  const utf16 = Buffer.from(text, 'utf16le')
  return encoding === 'utf-16be' ? utf16.swap16() : utf16
}
