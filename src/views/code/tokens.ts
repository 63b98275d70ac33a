/** Splits a line of a script or of the Go listing into tokens, to highlight and explain them. */

export type TokenKind = 'keyword' | 'function' | 'number' | 'string' | 'comment' | 'word' | 'plain'

export interface Token {
  readonly kind: TokenKind
  readonly text: string
}

export const SCRIPT_KEYWORDS: readonly string[] =
  'const let function return if else for of while break continue true false null'.split(' ')

const KEYWORDS = new Set([...SCRIPT_KEYWORDS, 'func', 'range', 'var', 'type', 'struct', 'map', 'nil'])

/**
 * Matches a comment, a string, a number, an identifier (noting a following parenthesis), an operator, or
 * other text.
 */
const TOKEN =
  /(\/\/.*)|('(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|`[^`]*`?)|(\b\d[\d_]*(?:\.\d+)?)|([A-Za-z_$][\w$]*)(?=(\s*\()?)|([=!]==|&&|\|\||[?!])|([^\w$'"`/=!&|?]+|[\s\S])/g

/** Splits a line into tokens that concatenate back to the line. */
export function tokenizeLine(line: string): readonly Token[] {
  return [...line.matchAll(TOKEN)].map(([text, comment, quoted, number, word, call, operator]) => ({
    text,
    kind: comment
      ? 'comment'
      : quoted
        ? 'string'
        : number
          ? 'number'
          : word === undefined
            ? operator === undefined
              ? 'plain'
              : 'word'
            : KEYWORDS.has(word)
              ? 'keyword'
              : call === undefined
                ? 'word'
                : 'function',
  }))
}
