/** Splits a line of a script into tokens, to highlight and explain them. */

type TokenKind = 'keyword' | 'function' | 'number' | 'string' | 'comment' | 'word' | 'plain'

export interface Token {
  readonly kind: TokenKind
  readonly text: string
}

export const SCRIPT_KEYWORDS: readonly string[] =
  'const let function return if else for of while break continue true false null var switch case default do in new typeof delete undefined class this static instanceof'.split(
    ' ',
  )

const KEYWORDS = new Set(SCRIPT_KEYWORDS)

/**
 * Matches a comment, a string, a number, an identifier (noting a following parenthesis), an operator, or
 * other text.
 */
const TOKEN =
  /(\/\/.*)|('(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|`[^`]*`?)|(\b\d[\d_]*(?:\.\d+)?)|([A-Za-z_$][\w$]*)(?=(\s*\()?)|([=!]==|&&|\|\||[?!])|([^\w$'"`/=!&|?]+|[\s\S])/g

/** Splits a line into tokens that concatenate back to the line. */
export function tokenizeLine(line: string): readonly Token[] {
  return [...line.matchAll(TOKEN)].map((match) => ({ text: match[0], kind: kindOf(match) }))
}

function kindOf([, comment, quoted, number, word, call, operator]: RegExpMatchArray): TokenKind {
  if (comment) return 'comment'
  if (quoted) return 'string'
  if (number) return 'number'
  if (word === undefined) return operator === undefined ? 'plain' : 'word'
  if (KEYWORDS.has(word)) return 'keyword'
  return call === undefined ? 'word' : 'function'
}
