/** Flattens JSON, YAML, HCL and HOCON into a list of values, each with its path and line. */
import { printParseErrorCode, visit } from 'jsonc-parser'
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml'
import { PLACEHOLDER } from './clean.ts'

export interface Entry {
  /** The keys from the root, joined by dots. List positions are left out. */
  readonly path: string
  /** The path with the quotes that HOCON needs. Without them, `"eu.billing"` would be two keys. */
  readonly quotedPath?: string
  /** The value as written, without quotes. Empty for a list or a block. */
  readonly text: string
  /** The line on which the value starts, counted from 1. */
  readonly line: number
  /** Whether the value's line breaks are escapes, which do not count as lines of the file. */
  readonly isEscaped?: boolean
  /** The line on which a YAML string ends. */
  readonly lastLine?: number
  /** The index of its YAML document. */
  readonly document?: number
  /** The path of the list or string that holds it. */
  readonly within?: string
  /** Set in YAML and JSON. `keys` start at the root, or else at the innermost list. */
  readonly mapping?: {
    readonly syntax: 'yaml' | 'json'
    readonly keys: readonly string[]
    readonly isQuoted: boolean
  }
  /** Set if it was found by its full name. */
  readonly spelling?: Spelling
}

/** A full name as written, with the text just before it and that between it and its value. */
export interface Spelling {
  readonly before: string
  readonly name: string
  readonly separator: string
}

export interface Parsed {
  readonly entries: readonly Entry[]
  /** The line of the first syntax error, or null. */
  readonly errorLine: number | null
}

/** Real files nest a few levels. The limits keep aliases and deep nesting from taking long. */
const MAX_DEPTH = 32
const MAX_NODES = 100_000

const join = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`)
const quoteIfNeeded = (key: string): string => (/[^\w-]/.test(key) ? `"${key}"` : key)
const withoutQuotes = (path: string): string => path.replaceAll('"', '')

function entryAt(quotedPath: string, text: string, line: number): Entry {
  return { path: withoutQuotes(quotedPath), quotedPath, text, line }
}

export function parseJson(text: string): Parsed {
  const entries: Entry[] = []
  let errorLine: number | null = null
  let hasMore = false
  visit(
    text,
    {
      onLiteralValue(value: unknown, _offset, _length, line, _column, pathOf) {
        if (value === null) return
        const steps = pathOf()
        const keys = steps.filter((step) => typeof step === 'string')
        const inner = steps.slice(steps.findLastIndex((step) => typeof step === 'number') + 1).map(String)
        entries.push({
          ...entryAt(keys.map(quoteIfNeeded).join('.'), String(value), line + 1),
          isEscaped: true,
          within: keys.slice(0, keys.length - inner.length).join('.') || undefined,
          mapping: { syntax: 'json', keys: inner, isQuoted: typeof value === 'string' },
        })
      },
      onError(code, _offset, _length, line) {
        hasMore ||=
          errorLine === null && /^(EndOfFileExpected|InvalidSymbol)$/.test(printParseErrorCode(code))
        errorLine ??= line + 1
      },
    },
    { allowTrailingComma: true },
  )
  // Several files in a row, such as all of consul.d, are no longer JSON.
  return hasMore ? parseBlocks(text) : { entries, errorLine }
}

interface Position extends Pick<Entry, 'path' | 'document' | 'within'> {
  readonly keys: readonly string[]
}

export function parseYaml(text: string): Parsed {
  const lineCounter = new LineCounter()
  const documents = parseAllDocuments(text, { lineCounter, uniqueKeys: false, prettyErrors: false })
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line
  const entries: Entry[] = []
  const anchors = new Map<string, unknown>()
  const nameOf = (key: unknown): string => {
    if (!isScalar(key)) return ''
    // HOCON that is written with colons is also YAML.
    return key.type === 'QUOTE_DOUBLE' ? quoteIfNeeded(String(key.source)) : String(key.source)
  }
  let visited = 0
  const isOverLimit = (depth: number): boolean =>
    depth > MAX_DEPTH || ++visited > Math.max(MAX_NODES, text.length)
  const walk = (node: unknown, position: Position, depth: number): void => {
    if (isOverLimit(depth)) return
    if (isAlias(node)) walk(anchors.get(node.source), position, depth + 1)
    if (!isScalar(node) && !isMap(node) && !isSeq(node)) return
    if (node.anchor) anchors.set(node.anchor, node)
    const line = lineAt(node.range?.[0] ?? 0)
    const { path, keys, document, within } = position
    const isQuoted = isScalar(node) && (node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE')
    const entry: Entry = {
      ...entryAt(path, '', line),
      document,
      within,
      mapping: { syntax: 'yaml', keys, isQuoted },
    }
    if (isScalar(node)) {
      const isBlock = node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED'
      // Folding would join the lines of an embedded file.
      const value = isBlock ? text.slice(node.range?.[0], node.range?.[1]).replace(/^.*/, '') : node.source
      const lastLine = lineAt((node.range?.[1] ?? 1) - 1)
      if (node.value !== null) entries.push({ ...entry, text: value ?? '', lastLine, isEscaped: !isBlock })
      return
    }
    entries.push(entry)
    if (isSeq(node))
      for (const item of node.items)
        walk(item, { path, keys: [], document, within: entry.path || undefined }, depth + 1)
    else walkKeys(node, position, depth, new Set())
  }
  /** A mapping's own keys replace merged ones whole, wherever they stand, and an earlier merge wins over a later one. */
  const walkKeys = (node: unknown, position: Position, depth: number, taken: Set<string>): void => {
    if (isOverLimit(depth)) return
    if (isAlias(node)) walkKeys(anchors.get(node.source), position, depth + 1, taken)
    if (isSeq(node)) for (const item of node.items) walkKeys(item, position, depth + 1, taken)
    if (!isMap(node)) return
    if (node.anchor) anchors.set(node.anchor, node)
    const pairs = node.items
      .map(({ key, value }) => ({ name: nameOf(key), bare: withoutQuotes(nameOf(key)), value }))
      .filter(({ bare }) => bare === '<<' || !taken.has(bare))
    for (const { bare } of pairs) taken.add(bare)
    for (const { name, bare, value } of pairs) {
      if (bare === '<<') walkKeys(value, position, depth + 1, taken)
      else
        walk(
          value,
          { ...position, path: join(position.path, name), keys: [...position.keys, bare] },
          depth + 1,
        )
    }
  }
  for (const [document, { contents }] of documents.entries())
    walk(contents, { path: '', keys: [], document }, 0)
  const [error] = documents.flatMap(({ errors }) => errors)
  return { entries, errorLine: error ? lineAt(error.pos[0]) : null }
}

const TOKEN_PATTERNS = {
  // A broken quotation can leave a URL outside its quotes, as in `["a, "akka://b"]`.
  lineComment: /(?:#|(?!(?<=\w:)\/\/[^\s"]*")\/\/).*/,
  blockComment: /(?<![\w./])\/\*[\s\S]*?(?:\*\/|$)/,
  heredoc: /<<-?(\w+)\n[\s\S]*?(?:\n[ \t]*\1\b|$)/,
  multilineString: /"""[\s\S]*?"""/,
  string: /"(?:[^"\\\n]|\\.)*(?<closingQuote>")?/,
  substitution: /\$\{[^}\n]*\}?/,
  punctuation: /[{}[\]=:,\n]/,
  word: /(?:[^\s{}[\]=:,#"'/]|\/(?![/*]))+/,
}
const TOKEN = new RegExp(
  Object.values(TOKEN_PATTERNS)
    .map(({ source }) => source)
    .join('|'),
  'g',
)

interface Token {
  readonly text: string
  readonly line: number
}

const ENDS_IN_BRACKET = /[[\]{}],?\s*(#.*)?$/

/** An unclosed string takes the rest of its line. If that ends a list or starts a block, later lines need its brackets. */
function splitIntoTokens(text: string): string[] {
  return [...text.matchAll(TOKEN)].flatMap(({ 0: token, groups }) => {
    const isUnclosed = token.startsWith('"') && !token.startsWith('"""') && !groups?.closingQuote
    if (!isUnclosed || !ENDS_IN_BRACKET.test(token)) return token
    // Outside quotes, a URL's slashes would start a comment.
    return splitIntoTokens(token.replace(/["/]/g, ''))
  })
}

function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = []
  let line = 1
  for (const token of splitIntoTokens(text)) {
    if (!/^(#|\/\/|\/\*)/.test(token)) tokens.push({ text: token, line })
    line += token.split('\n').length - 1
  }
  return tokens
}

const isWord = (token?: Token): boolean => token !== undefined && !/^[{}[\]=:,\n]$/.test(token.text)
/** On a command line, a value ends before the next flag or a line's continuation. */
const isValue = (token?: Token): boolean => isWord(token) && !/^(--|\\$)/.test(token?.text ?? '')
const unquote = ({ text }: Token): string =>
  text.startsWith('<<')
    ? text.replace(/^<<-?\w+|\n[ \t]*\w+$/g, '')
    : text.replace(/^"+|"+$/g, '').replaceAll('\\"', '"')

const isSubstitution = (token?: Token): boolean =>
  token !== undefined && (token.text.startsWith('${') || token.text === PLACEHOLDER)

/** The index of the bracket that opens the value at `from`, or null. HOCON may inherit first: `a = ${base} { … }`. */
function blockStart(tokens: readonly Token[], from: number): number | null {
  let at = tokens[from]?.text === '\n' ? from + 1 : from
  if (tokens[at]?.text === '[') return at
  while (isSubstitution(tokens[at])) at++
  return tokens[at]?.text === '{' ? at : null
}

/**
 * Reads HCL and HOCON, which share `key = value` and `key { … }`. No maintained parser of either reports lines
 * and runs in a browser, and only plain values are needed. An excerpt may leave its blocks open.
 */
export function parseBlocks(text: string): Parsed {
  const tokens = tokenize(text)
  const entries: Entry[] = []
  const open: string[] = []
  let key = ''
  let firstWord = ''
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at] as Token
    const path = join(open.at(-1) ?? '', key).replace(/\.$/, '')
    if (isWord(token)) {
      // A flag starts a new key.
      const isContinued = key !== '' && tokens[at - 1]?.text !== '\n' && !/^--?[a-z]/i.test(token.text)
      // A forgotten `=` must not hide the setting. A quoted file is an argument, and the word before it is no key.
      if (isContinued && /^[\n}]?$/.test(tokens[at + 1]?.text ?? ''))
        entries.push(entryAt(token.text.includes('{') ? firstWord : path, unquote(token), token.line))
      const name = token.text.startsWith('"') ? quoteIfNeeded(unquote(token)) : unquote(token)
      if (!isContinued) firstWord = name
      // A path may be printed, so it leaves out a command's arguments, which may be passwords.
      const parent = key.endsWith('.') || name.startsWith('.') ? key : firstWord
      key = isContinued
        ? join(parent, name)
            .replace(/\.{2,}/g, '.')
            .slice(-200)
        : name
    } else if (token.text === '{' || token.text === '[') {
      entries.push(entryAt(path, '', token.line))
      open.push(open.length < MAX_DEPTH ? path : '')
      key = ''
    } else if (token.text === '=' || token.text === ':') {
      const start = blockStart(tokens, at + 1)
      if (start !== null) {
        at = start - 1
        continue
      }
      const words: string[] = []
      // HOCON's values may have spaces, as in `3 s`, while HCL allows the next assignment on the same line.
      while (isValue(tokens[at + 1]) && !/^[={]$/.test(tokens[at + 2]?.text ?? ''))
        words.push(unquote(tokens[++at] as Token))
      entries.push(entryAt(path, words.join(' '), token.line))
      key = ''
    } else if (token.text !== '\n') {
      if (token.text !== ',') open.pop()
      key = ''
    }
  }
  return { entries: substitute(entries), errorLine: null }
}

/** A substitution, perhaps followed by a unit. */
const SUBSTITUTION = /^\$\{(\?)?([^}]+)\}( \w+)?$/

/** Resolves HOCON's `${path}` of a plain value. An unresolved `${?NAME}` may replace the key's other value. */
function substitute(entries: readonly Entry[]): readonly Entry[] {
  const values = new Map(
    entries.filter(({ text }) => text !== '' && !text.startsWith('${')).map((one) => [one.path, one.text]),
  )
  return entries.flatMap((entry) => {
    const [, isOptional, path, unit = ''] = SUBSTITUTION.exec(entry.text) ?? []
    const value = path === undefined ? undefined : values.get(path)
    if (value === undefined) {
      if (!isOptional) return [entry]
      return values.has(entry.path) ? [{ ...entry, text: PLACEHOLDER }] : []
    }
    if (!values.has(entry.path)) values.set(entry.path, value + unit)
    return [{ ...entry, text: value + unit }]
  })
}
