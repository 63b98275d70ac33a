/** Splits a line of a script into tokens, to explain them. */

export const SCRIPT_KEYWORDS: readonly string[] =
  'const let function return if else for of while break continue true false null var switch case default do in new typeof delete undefined class extends super this static instanceof'.split(
    ' ',
  )

/** Matches a comment, a string, a number, an identifier, an operator, or other text. */
const TOKEN =
  /\/\/.*|'(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|`[^`]*`?|\b\d[\d_]*(?:\.\d+)?|[A-Za-z_$][\w$]*|[=!]==|&&|\|\||[?!]|[^\w$'"`/=!&|?]+|[\s\S]/g

/** Splits a line into tokens that concatenate back to the line. */
export function tokenizeLine(line: string): readonly string[] {
  return line.match(TOKEN) ?? []
}
