/** Finds the bracket that a script forgets to close. The parser notices only where it cannot go on, often far below. */
import { type Options, tokenizer } from 'acorn'
import { lineAndColumn, ScriptError, type SourceRange } from './script-error.ts'

export const CLOSERS: ReadonlyMap<string, string> = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
  ['${', '}'],
])

export function isCloser(label: string): boolean {
  return label === ')' || label === ']' || label === '}'
}

const TAB = '    '
const NEVER = Number.MAX_SAFE_INTEGER

interface Piece extends SourceRange {
  readonly label: string
  /** The indentation of its line, if it is the first there. */
  readonly indent: number | null
}

interface Bracket extends SourceRange {
  readonly label: string
  readonly closer: string
  /** The indentation of the line in which its statement starts. */
  readonly indent: number
  /** Whether its content starts in a new line without more indentation, which then tells nothing. */
  readonly isFlat: boolean
  /** The first token inside it that is indented as if it were outside. */
  outdentedAt: number
}

/** Returns an error at an unclosed bracket or template string, if one starts before the parser's error. */
export function findUnclosed(text: string, errorAt: number, options: Options): ScriptError | undefined {
  const { pieces, failure } = readPieces(text, options)
  const template = failure && findUnclosedTemplate(text, pieces, errorAt)
  if (template) return new ScriptError(template, 'no-end', { closer: '`' })
  // A mistake in a placeholder turns the code after it into text, and the text into code.
  const isDerailed = failure !== null && (failure.pos > errorAt || failure.message.includes('template'))
  const { suspects, isInTemplate } = matchBrackets(pieces)
  const count = (matches: (label: string) => boolean): number =>
    pieces.filter(({ label }) => matches(label)).length
  const missing = [...CLOSERS.values()].filter(
    (closer) => count((label) => CLOSERS.get(label) === closer) > count((label) => label === closer),
  )
  const isUnclosed = ({ start, closer }: Bracket): boolean =>
    start < errorAt && (failure ? isDerailed && isInTemplate : missing.includes(closer))
  const [bracket] = suspects
    .filter(isUnclosed)
    .sort((a, b) => a.outdentedAt - b.outdentedAt || b.start - a.start)
  if (!bracket) return undefined
  const { closer, outdentedAt } = bracket
  if (outdentedAt > errorAt) return new ScriptError(bracket, 'no-end', { closer })
  return new ScriptError(bracket, 'no-end', { closer, indentLine: lineAndColumn(text, outdentedAt).line })
}

type ReadFailure = Error & { readonly pos: number }

/** Splits a script into tokens, as far as it can. */
function readPieces(text: string, options: Options): { pieces: Piece[]; failure: ReadFailure | null } {
  const pieces: Piece[] = []
  try {
    for (const { type, start, end } of tokenizer(text, options)) {
      const gap = text.slice(pieces.at(-1)?.end ?? 0, start)
      pieces.push({ label: type.label, start, end, indent: indentAfter(gap) })
    }
    return { pieces, failure: null }
  } catch (error) {
    return { pieces, failure: error as ReadFailure }
  }
}

/** Returns the indentation of the last line that starts in the space between two tokens, if any does. */
function indentAfter(gap: string): number | null {
  if (!gap.includes('\n')) return null
  const line = gap.slice(gap.lastIndexOf('\n') + 1).replaceAll('\t', TAB)
  return line.length - line.trimStart().length
}

/** With an odd number of backticks, the unclosed one is the last before the error that has no partner in its line. */
function findUnclosedTemplate(text: string, pieces: readonly Piece[], errorAt: number): Piece | undefined {
  if (text.split('`').length % 2 === 1) return undefined
  const openers = pieces.filter(
    ({ label, start }, i) => label === '`' && start < errorAt && pieces[i - 1]?.label !== 'template',
  )
  return openers.reverse().find(({ end }) => !/^.*`/.test(text.slice(end)))
}

/**
 * Pairs the brackets up to the first that does not fit. The suspects are those left open, and those inside them that
 * have taken the closer of a bracket further out, to judge by its indentation.
 */
function matchBrackets(pieces: readonly Piece[]): { suspects: Bracket[]; isInTemplate: boolean } {
  const stack: Bracket[] = []
  const misclosed: Bracket[] = []
  let indent = 0
  let hasMismatch = false
  for (const [i, piece] of pieces.entries()) {
    const { label, start, end } = piece
    const innermost = stack.at(-1)
    indent = piece.indent ?? indent
    if (innermost && isOutdented(piece, innermost))
      innermost.outdentedAt = Math.min(innermost.outdentedAt, start)
    const closer = CLOSERS.get(label)
    if (closer) {
      const isFlat = (pieces[i + 1]?.indent ?? NEVER) <= indent
      stack.push({ label, start, end, closer, indent, isFlat, outdentedAt: NEVER })
    } else if (isCloser(label)) {
      hasMismatch = innermost?.closer !== label
      if (!innermost || hasMismatch) break
      stack.pop()
      if (isOutdented(piece, innermost)) misclosed.push(innermost)
      // The `{` after a condition of several lines belongs to the first of them.
      indent = Math.min(indent, innermost.indent)
    }
  }
  // The brackets around a mismatch may well be closed further down.
  const open = hasMismatch ? stack.slice(-1) : stack
  const from = open[0]?.start ?? NEVER
  return {
    suspects: [...open, ...misclosed.filter(({ start }) => start > from)],
    isInTemplate: stack.some(({ label }) => label === '${'),
  }
}

function isOutdented({ label, indent }: Piece, bracket: Bracket): boolean {
  if (indent === null) return false
  if (label === bracket.closer || bracket.isFlat) return indent < bracket.indent
  return indent <= bracket.indent
}
