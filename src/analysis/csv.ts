/** Writes text for spreadsheets. Names come from links and files, so none may become a formula. */
import { showControls, unicodeEscape } from '../sim/core/input/control-characters.ts'

export type CsvValue = string | number | boolean | null

/** The signs that start a formula, also in their full-width forms. */
const FORMULA_SIGN = '[=+@\\uff1d\\uff0b\\uff20\\uff0d-]'
const FORMULA = new RegExp(`^[\\s"]*${FORMULA_SIGN}`)
/** A cell may start after any of these characters, depending on the reader's list separator. */
const FORMULA_INSIDE = new RegExp(`${FORMULA_SIGN}(?<=[,;"]\\s*.)`, 'g')
/** A name such as 007, 1-2 or 5%, which a spreadsheet would turn into a number or a date. */
const NUMBER_LIKE = /^\s*\d[\d\s.,:/%e+-]*$/i
/** A user name such as jan12 or march3. */
const DATE_LIKE =
  /^(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|oct(ober)?|nov(ember)?|dec(ember)?)[ -]?\d+$/i

/** Puts an apostrophe before text that a spreadsheet would evaluate. */
export function escapeFormula(text: string): string {
  return FORMULA.test(text) ? `'${text}` : text
}

/** Returns CSV for scripts. The last line is a comment: `# ` and the JSON text. */
export function scriptCsv(rows: readonly (readonly CsvValue[])[], json: string): string {
  return [...rows.map(csvLine), `# ${escapeJson(json)}`].join('\n')
}

/** Returns CSV for Excel and LibreOffice. The byte order mark selects UTF-8, and the last line is a comment. */
export function spreadsheetCsv(rows: readonly (readonly CsvValue[])[], json: string): string {
  // A spreadsheet splits the comment at its commas, and a cell such as `-5]` must not start with its sign.
  const comment = `# ${escapeJson(json).replaceAll(',-', ', -')}`
  const lines = [...spreadsheetLines(rows), comment]
  return `\ufeff${lines.join('\r\n')}\r\n`
}

/** Returns a line for each row, in which text stays text. */
export function spreadsheetLines(rows: readonly (readonly CsvValue[])[]): string[] {
  const asText = (value: CsvValue): CsvValue =>
    typeof value === 'string' && (NUMBER_LIKE.test(value) || DATE_LIKE.test(value)) ? `'${value}` : value
  return rows.map((row) => csvLine(row.map(asText)))
}

/** Hides formulas and control characters behind JSON's own escapes, which leave its meaning as it is. */
function escapeJson(json: string): string {
  return json.replace(/"(?:[^"\\]|\\.)*"/g, (text) =>
    showControls(text).replace(FORMULA_INSIDE, unicodeEscape),
  )
}

function csvLine(row: readonly CsvValue[]): string {
  return row.map((value) => (typeof value === 'string' ? csvText(value) : String(value ?? ''))).join(',')
}

function csvText(value: string): string {
  // Where the list separator is a semicolon, Excel splits there and ignores quotes inside the line.
  const text = showControls(value)
    .split(/(?<=;)/)
    .map(escapeFormula)
    .join('')
  return /[",;#]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
