/** Hints for error messages: what the author probably meant. A hint never changes the meaning. */
import { editDistance } from '../core/edit-distance.ts'
import type { MissingFeature } from '../core/user-code/diagnostic.ts'

/** The teaching language's equivalents, by the keyword or operator written. */
const SYNTAX_EQUIVALENTS: ReadonlyMap<string, string> = new Map([
  ['def', 'function name(…) { … }'],
  ['elif', 'else if (…) { … }'],
  ['pass', '{ }'],
  [':', '{ … }'],
  ['and', '&&'],
  ['or', '||'],
  ['not', '!'],
  ['is', '==='],
  ['#', '//'],
  ['print', 'console.log'],
])

/** The same, and those of names and methods. */
const EQUIVALENTS: ReadonlyMap<string, string> = new Map([
  ...SYNTAX_EQUIVALENTS,
  ['True', 'true'],
  ['False', 'false'],
  ['None', 'null'],
  ['len', 'list.length'],
  ['int', 'Math.trunc'],
  ['str', 'String'],
  ['alert', 'console.log'],
  ['float', 'Number'],
  ['dict', '{}'],
  ['set', 'new Set'],
  ['enumerate', 'list.entries()'],
  ['isinstance', 'instanceof'],
  ['System', 'console.log(…), Date.now()'],
  ['Integer', 'Number'],
  ['SyntaxError', 'Error'],
  ['ReferenceError', 'Error'],
  ['EvalError', 'Error'],
  ['URIError', 'Error'],
  ['AggregateError', 'Error'],
  ['Object.groupBy', 'reduce'],
  ['Object.seal', 'Object.freeze'],
  ['Object.is', '==='],
  ['Object.getOwnPropertyNames', 'Object.keys'],
  ['new WeakMap', 'new Map'],
  ['new WeakSet', 'new Set'],
  ['new HashMap', 'new Map'],
  ['new HashSet', 'new Set'],
  ['new ArrayList', '[]'],
  ['new Random', 'Math.random()'],
  ['new Object', '{}'],
  ['.append', 'push'],
  ['.index', 'indexOf'],
  ['.contains', 'includes'],
  ['.put', 'set'],
  ['.items', 'Object.entries(object)'],
  ['.extend', 'push(...items)'],
  ['.addAll', 'push(...items)'],
  ['.remove', 'map.delete(key), list.splice(index, 1)'],
  ['.discard', 'delete'],
  ['.copy', 'structuredClone(value)'],
  ['.clone', 'structuredClone(value)'],
  ['.containsKey', 'has'],
  ['.keySet', 'keys'],
  ['.entrySet', 'entries'],
  ['.getOrDefault', 'map.get(key) ?? fallback'],
  ['.isEmpty', 'list.length === 0'],
  ['.equals', '==='],
  ['.substr', 'slice'],
  ['.toSpliced', 'filter'],
  ['.toArray', '[...values]'],
  ['.union', 'new Set([...a, ...b])'],
  ['.intersection', '[...a].filter((x) => b.has(x))'],
  ['.difference', '[...a].filter((x) => !b.has(x))'],
  ['.length', 'list.length'],
  ['.size', 'map.size'],
])

/** What to write for a method that belongs to another type, by the value's type and the method's name. */
const METHOD_EQUIVALENTS: ReadonlyMap<string, string> = new Map([
  ['list.add', 'push'],
  ['list.has', 'includes'],
  ['list.get', 'list[index]'],
  ['list.set', 'list[index] = value'],
  ['list.clear', 'list.length = 0'],
  ['list.delete', 'list.splice(index, 1)'],
  ['list.size', 'list.length'],
  ['map.size', 'map.size'],
  ['map.map', '[...map].map'],
  ['map.filter', '[...map].filter'],
  ['set.size', 'set.size'],
  ['set.map', '[...set].map'],
  ['set.filter', '[...set].filter'],
  ['record.forEach', 'Object.entries(object).forEach'],
  ['set.push', 'add'],
  ['set.includes', 'has'],
  ['record.get', 'object[key]'],
  ['record.set', 'object[key] = value'],
  ['record.has', 'key in object'],
  ['record.delete', 'delete object[key]'],
  ['record.keys', 'Object.keys(object)'],
  ['record.values', 'Object.values(object)'],
  ['record.entries', 'Object.entries(object)'],
])

export function equivalentMethod(kind: string, name: string): string | undefined {
  return METHOD_EQUIVALENTS.get(`${kind}.${name}`)
}

/** The names, methods and types of syntax node that belong to a part of JavaScript which is left out. */
const MISSING_FEATURES: readonly (readonly [MissingFeature, string])[] = [
  [
    'prototype',
    `Reflect Proxy Object.prototype Object.getPrototypeOf Object.setPrototypeOf Object.defineProperty
    Object.defineProperties Array.prototype`,
  ],
  ['async', 'AwaitExpression Promise queueMicrotask .then'],
  ['timeout', 'setTimeout clearTimeout setImmediate'],
  ['interval', 'setInterval clearInterval'],
  [
    'module',
    `ImportDeclaration ImportExpression ExportNamedDeclaration ExportDefaultDeclaration ExportAllDeclaration require
    module exports`,
  ],
  ['regex', 'RegExp .match .matchAll .search .test .exec'],
  ['locale', 'Intl .localeCompare .toLocaleString'],
  ['date', 'Date Date.parse Date.UTC .getTime .toISOString .toLocaleTimeString'],
  ['nan', 'NaN Number.NaN'],
  ['bigint', 'BigInt'],
  ['symbol', 'Symbol'],
  ['arguments', 'arguments'],
  ['host', 'globalThis window document global process fetch postMessage localStorage eval Function'],
  ['tag', 'TaggedTemplateExpression'],
]

const FEATURE_BY_NAME: ReadonlyMap<string, MissingFeature> = new Map(
  MISSING_FEATURES.flatMap(([feature, names]) => names.split(/\s+/).map((name) => [name, feature] as const)),
)

/** Returns the missing feature to which a name, a `.method` or a type of syntax node belongs. */
export function missingFeature(name: string): MissingFeature | undefined {
  return FEATURE_BY_NAME.get(name.includes('.prototype') ? 'Object.prototype' : name)
}

/** Characters from word processors and input methods that Unicode normalisation does not turn into ASCII. */
const LOOKALIKES: Readonly<Record<string, string>> = {
  '‘': "'",
  '’': "'",
  '“': '"',
  '”': '"',
  '–': '-',
  '—': '-',
  '−': '-',
  '×': '*',
  '≤': '<=',
  '≥': '>=',
  '≠': '!==',
  '\u3001': ',',
  '\u3002': '.',
  '\u300a': '<',
  '\u300b': '>',
  '\u3010': '[',
  '\u3011': ']',
}

interface Lookalike extends SyntaxHint {
  readonly start: number
  readonly kind: 'quote' | 'full-width' | 'other'
}

/** Finds the character behind a syntax error that only looks like ASCII. An unclosed string may end in one. */
export function lookalikeAt(text: string, at: number, isUnclosed: boolean): Lookalike | null {
  const start = isUnclosed ? at + (/^['"].*?(?=[‘’“”])/.exec(text.slice(at))?.[0].length ?? 0) : at
  const wrote = text.charAt(start)
  const write = LOOKALIKES[wrote] ?? wrote.normalize('NFKC')
  if (write === wrote || !/^[!-~]+$/.test(write)) return null
  if (wrote >= '\u3000') return { start, wrote, write, kind: 'full-width' }
  return { start, wrote, write, kind: /['"]/.test(write) ? 'quote' : 'other' }
}

/** Returns the code point of a text's first invisible character, such as U+200B, or null. */
export function invisibleIn(text: string): string | null {
  const codePoint = /[\p{Cc}\p{Default_Ignorable_Code_Point}]/u.exec(text)?.[0].codePointAt(0)
  return codePoint === undefined ? null : `U+${codePoint.toString(16).toUpperCase().padStart(4, '0')}`
}

/** Keywords that need parentheses around their condition or list. */
const HEADS: ReadonlyMap<string, string> = new Map([
  ['if', 'if (…) { … }'],
  ['while', 'while (…) { … }'],
  ['for', 'for (const one of list) { … }'],
])

/** Returns the equivalent of another language's word or operator, if one is known. */
export function equivalentOf(wrote: string): string | undefined {
  return EQUIVALENTS.get(wrote)
}

/** What the user wrote, and what to write instead. */
export interface SyntaxHint {
  readonly wrote: string
  readonly write: string
}

/** Characters to examine around an error, which bounds the work on very long lines. */
const AROUND = 80

const JAVA_TYPE = /(?:int|long|double|float|boolean|void|final|[A-Z][a-z]\w*(?:<.*>)?)(?:\[\])?/.source
const TYPED_NAME = new RegExp(`(?:^|[\\n(,;{}]|static|final)\\s*(${JAVA_TYPE}) +$`)

/** Recognises a declaration with a type or a modifier, or a class's member with a keyword, at a syntax error. */
export function javaHintAt(text: string, at: number): SyntaxHint | null {
  const before = text.slice(Math.max(0, at - AROUND), at)
  const after = text.slice(at, at + AROUND)
  const [, keyword, declared] = /^(public|private|protected) +(\w+)/.exec(after) ?? []
  if (keyword && declared) return { wrote: `${keyword} ${declared}`, write: declared }
  const [, name, bracket] = /^([A-Za-z_]\w*)(\s*\()?/.exec(after) ?? []
  if (!name || SYNTAX_EQUIVALENTS.has(name)) return null
  const [, modifier] = /\b(public|private|protected) +$/.exec(before) ?? []
  if (modifier) return { wrote: `${modifier} ${name}`, write: name }
  const [, type] = TYPED_NAME.exec(before) ?? []
  if (type && /\w\([^()]*$/.test(before)) return { wrote: `${type} ${name}`, write: name }
  const isInClass = isInClassBody(text.slice(0, at))
  const [, word = type] = (isInClass && /\b(let|const|var|function) +$/.exec(before)) || []
  if (!word) return null
  return { wrote: `${word} ${name}`, write: isInClass ? name : `${bracket ? 'function' : 'let'} ${name}` }
}

/** Whether the innermost brace that a text leaves open is a class's. */
function isInClassBody(text: string): boolean {
  const open: boolean[] = []
  for (const [brace] of text.matchAll(/\bclass\b[\w\s]{0,80}\{|[{}]/g)) {
    if (brace === '}') open.pop()
    else open.push(brace !== '{')
  }
  return open.at(-1) === true
}

/** Guesses what was meant at a syntax error, or returns null. */
export function syntaxHintAt(text: string, at: number): SyntaxHint | null {
  const above = text.slice(Math.max(0, at - AROUND), at)
  const before = above.slice(above.lastIndexOf('\n') + 1)
  const after = text.slice(at, at + AROUND)
  const [found = ''] = /^(\w+|\S)/.exec(after) ?? []
  const [two] = /^(not\s+in|is\s+not)\b/.exec(after) ?? []
  if (two) return { wrote: two, write: two.startsWith('is') ? '!==' : '!list.includes(…)' }
  const [head] = /\bfunction\s+\w+\s*\([^()]*\)\s*$/.exec(above) ?? []
  if (head && found !== ':') return { wrote: head.trim(), write: `${head.trim()} { … }` }
  if (found === 'if' && /\belse\b/.test(after) && /[\w)\]'"]\s*$/.test(before))
    return { wrote: 'a if b else c', write: 'b ? a : c' }
  const [last = ''] = /(\w+|#)$/.exec(before.trimEnd()) ?? []
  const [first = ''] = /(?<=^[}\s]*)(def|elif)\b/.exec(before) ?? []
  for (const wrote of [found, last, first]) {
    const write = SYNTAX_EQUIVALENTS.get(wrote)
    if (write) return { wrote, write }
  }
  const write = HEADS.get(last)
  return write ? { wrote: `${last} ${found}`, write } : null
}

// Suggests the name that a typo probably meant.

/** The work grows with the square of a name's length, and the candidates may be a large object's keys. */
const MAX_NAME_LENGTH = 40

const STANDARD_OWNERS: readonly object[] = [Object, Number, Array.prototype, String.prototype, Set.prototype]

/** Returns the closest of `names`, or undefined if none is close enough. */
export function similarName(name: string, names: Iterable<string>): string | undefined {
  const member = name.slice(name.indexOf('.') + 1)
  // A name that JavaScript has is no typo, and a similar one would do something else.
  if (member in Math || STANDARD_OWNERS.some((owner) => member in owner)) return undefined
  return nearestName(name, names, member.length)
}

/** Returns the closest of `names` that differs in at most a third of `length` letters. */
export function nearestName(name: string, names: Iterable<string>, length = name.length): string | undefined {
  if (name.length > MAX_NAME_LENGTH) return undefined
  let nearest: string | undefined
  let min = Math.floor(length / 3) + 1
  for (const candidate of names) {
    if (Math.abs(candidate.length - name.length) >= min) continue
    const distance = editDistance(name.toLowerCase(), candidate.toLowerCase())
    if (distance >= min) continue
    min = distance
    nearest = candidate
  }
  return nearest
}
