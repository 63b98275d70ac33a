/** Writes text for spreadsheets. Names come from links and files, so none may become a formula. */

export type CsvValue = string | number | boolean | null

/** The signs that start a formula, also in their full-width forms. */
const FORMULA_SIGN = '[=+@\\uff1d\\uff0b\\uff20\\uff0d-]'
const FORMULA = new RegExp(`^[\\s"]*${FORMULA_SIGN}`)
/** A cell may start after any of these characters, depending on the reader's list separator. */
const FORMULA_INSIDE = new RegExp(`${FORMULA_SIGN}(?<=[,;"]\\s*.)`, 'g')
/** A name such as 007, 1-2 or 5%, which a spreadsheet would turn into a number or a date. */
const NUMBER_LIKE = /^\s*\d[\d\s.,:/%e+-]*$/i

/** Puts an apostrophe before text that a spreadsheet would evaluate. */
export function escapeFormula(text: string): string {
  return FORMULA.test(text) ? `'${text}` : text
}

/** Returns CSV for scripts. The last line is a comment: `# ` and the JSON text. */
export function scriptCsv(rows: readonly (readonly CsvValue[])[], json: string): string {
  return [...rows.map(csvLine), `# ${escapeJson(json)}`].join('\n')
}

/** Returns CSV for Excel and LibreOffice. The byte order mark selects UTF-8, and the JSON is one cell. */
export function spreadsheetCsv(rows: readonly (readonly CsvValue[])[], json: string): string {
  const asText = (value: CsvValue): CsvValue =>
    typeof value === 'string' && NUMBER_LIKE.test(value) ? `'${value}` : value
  const lines = [...rows.map((row) => row.map(asText)), [`# ${escapeJson(json)}`]].map(csvLine)
  return `\ufeff${lines.join('\r\n')}\r\n`
}

/** Hides formulas behind JSON's own escapes, which leave its meaning as it is. */
function escapeJson(json: string): string {
  const escaped = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`
  return json.replace(/"(?:[^"\\]|\\.)*"/g, (text) => text.replace(FORMULA_INSIDE, escaped))
}

function csvLine(row: readonly CsvValue[]): string {
  return row.map((value) => (typeof value === 'string' ? csvText(value) : String(value ?? ''))).join(',')
}

function csvText(value: string): string {
  // Where the list separator is a semicolon, Excel splits there and ignores quotes inside the line.
  const text = value
    .split(/(?<=[;\t\r\n])/)
    .map(escapeFormula)
    .join('')
  return /[",;#\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
