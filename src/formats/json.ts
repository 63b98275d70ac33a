/** Parses JSON as people write it: with comments and trailing commas. Errors have a line and a column. */
import { createScanner, type ParseErrorCode, printParseErrorCode, visit } from 'jsonc-parser'
import type { InputErrorCode, Result, SyntaxCause } from '../sim/core/result.ts'
import { attempt, Rejection } from './field.ts'

const MAX_DEPTH = 32
/** These bound the memory. The densest saved run that fits a file has 870,000 objects and 2,600,000 values. */
const MAX_VALUES = 3_000_000
const MAX_CONTAINERS = 1_000_000
/** In one object. A plan can name 10,000 clusters. */
const MAX_KEYS = 20_000

/** An object or a list that is being filled. */
interface Container {
  readonly value: Record<string, unknown> | unknown[]
  keys: number
  /** The key that was read last, and its offset. */
  key: string
  keyOffset: number
}

/** Parses the text, or returns its first error. Never throws. */
export function parseJson(written: string): Result<unknown> {
  const text = withAsciiPunctuation(written)
  const root: unknown[] = []
  const open: Container[] = [{ value: root, keys: 0, key: '', keyOffset: 0 }]
  let [values, containers] = [0, 0]
  const rejectAt = (offset: number, code: InputErrorCode, details: object): never => {
    throw new Rejection({ code, values: { ...details, ...positionIn(text, offset) } })
  }
  const add = (value: unknown, offset: number): void => {
    if (++values > MAX_VALUES) rejectAt(offset, 'too-many-values', {})
    const { value: parent, key, keyOffset } = open.at(-1) as Container
    if (Array.isArray(parent)) parent.push(value)
    else if (Object.hasOwn(parent, key) && parent[key] !== value)
      rejectAt(keyOffset, 'duplicate-key', { name: key.slice(0, 40) })
    // Assigning to this key would replace the prototype.
    else if (key === '__proto__')
      Object.defineProperty(parent, key, { value, enumerable: true, configurable: true })
    else parent[key] = value
  }
  const begin = (value: Container['value'], offset: number): void => {
    if (open.length > MAX_DEPTH) rejectAt(offset, 'too-deep', { maximum: MAX_DEPTH })
    if (++containers > MAX_CONTAINERS) rejectAt(offset, 'too-many-values', {})
    add(value, offset)
    open.push({ value, keys: 0, key: '', keyOffset: 0 })
  }
  return attempt(() => {
    visit(
      text,
      {
        onObjectBegin: (offset) => begin({}, offset),
        onArrayBegin: (offset) => begin([], offset),
        onObjectEnd: () => void open.pop(),
        onArrayEnd: () => void open.pop(),
        onObjectProperty(key, offset) {
          const container = open.at(-1) as Container
          if (++container.keys > MAX_KEYS) rejectAt(offset, 'too-many-values', {})
          container.key = key
          container.keyOffset = offset
        },
        onLiteralValue: add,
        onError(code, offset) {
          // The parser splits 5s into a number and a word. Show all of it.
          const start =
            offset - (/[\w.+-]*$/.exec(text.slice(Math.max(0, offset - 20), offset))?.[0].length ?? 0)
          const cause = causeOf(code, text.slice(offset, offset + 20))
          const from = cause === 'unquoted' || cause === 'number' ? start : offset
          const found = /^.[^\s,:\]}]*/u.exec(text.slice(from, from + 20))?.[0] ?? ''
          rejectAt(from, 'bad-syntax', { cause, found })
        },
      },
      { allowTrailingComma: true },
    )
    return root[0]
  })
}

/** Returns the line and column of an offset, counted from 1 as editors do. */
export function positionIn(text: string, offset: number): { line: number; column: number } {
  let [line, lineStart] = [1, 0]
  for (let at = 0; at < offset; at++)
    if (text[at] === '\n' || (text[at] === '\r' && text[at + 1] !== '\n')) {
      line++
      lineStart = at + 1
    }
  return { line, column: offset - lineStart + 1 }
}

const CAUSES: Readonly<Record<ReturnType<typeof printParseErrorCode>, SyntaxCause>> = {
  InvalidSymbol: 'unquoted',
  InvalidNumberFormat: 'number',
  UnexpectedEndOfNumber: 'number',
  PropertyNameExpected: 'key',
  ValueExpected: 'value',
  ColonExpected: 'colon',
  CommaExpected: 'comma',
  CloseBraceExpected: 'end',
  CloseBracketExpected: 'end',
  EndOfFileExpected: 'extra',
  InvalidCommentToken: 'comment',
  UnexpectedEndOfComment: 'end',
  UnexpectedEndOfString: 'string',
  InvalidUnicode: 'escape',
  InvalidEscapeCharacter: 'escape',
  InvalidCharacter: 'escape',
  '<unknown ParseErrorCode>': 'value',
}

/** Refines the parser's error by the text that follows it. */
function causeOf(code: ParseErrorCode, rest: string): SyntaxCause {
  const cause = CAUSES[printParseErrorCode(code)]
  if (rest === '') return 'end'
  if (cause === 'comma' && /^[\]}]/.test(rest)) return 'bracket'
  // A leading zero, or a comma inside a number, starts a second number.
  if (cause === 'key' && /^\d/.test(rest)) return 'number'
  if (cause !== 'unquoted') return cause
  if (/^['`‘’“”„«]/.test(rest)) return 'quotes'
  if (/^[#/]/.test(rest)) return 'comment'
  if (rest.startsWith('=')) return 'colon'
  if (rest.startsWith(';')) return 'comma'
  return /^[+.-]/.test(rest) ? 'number' : cause
}

/** The spaces that web pages and word processors insert, and the full-width forms of Chinese input methods. */
const LOOKALIKES = /[\u00a0\u2000-\u200d\u202f\u2060\u3000\ufeff\uff0c-\uff1a\uff3b\uff3d\uff5b\uff5d]/g
const UNKNOWN_TOKEN = 16
const END_TOKEN = 17
/** Nobody types more than this by hand, and a second pass over a long file would double the wait. */
const MAX_TYPED_LENGTH = 1_000_000

/** Replaces lookalikes outside strings and comments. Every character keeps its position. */
function withAsciiPunctuation(text: string): string {
  if (text.length > MAX_TYPED_LENGTH || text.search(LOOKALIKES) < 0) return text
  const toAscii = (character: string): string =>
    character > '\uff00' ? String.fromCharCode(character.charCodeAt(0) - 0xfee0) : ' '
  const scanner = createScanner(text)
  const tokens: string[] = []
  for (let kind: number = scanner.scan(); kind !== END_TOKEN; kind = scanner.scan()) {
    const token = text.slice(scanner.getTokenOffset(), scanner.getPosition())
    tokens.push(kind === UNKNOWN_TOKEN ? token.replace(LOOKALIKES, toAscii) : token)
  }
  return tokens.join('')
}
