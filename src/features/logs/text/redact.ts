/**
 * Keeps only what is recognised in a log line: times, quantities, addresses, the names of members, and common words.
 * A secret need not have a telling name or shape, so everything else is hidden.
 */
import { MONTH } from '../time/months.ts'
import { MASK } from './credentials.ts'
import { isCommonWord } from './vocabulary.ts'

/** Chinese text separates words like a space. Passwords and keys are not written in it, so it stays. */
const GAP = String.raw`\s"\x01-\x1f\x7f-\x9f\u3000-\u303f\u4e00-\u9fff，：；（）！？`
/** Signs such as `@` and `#` are part of a word, or `Admin@123` would be a known word and a small number. */
const IN_WORD = String.raw`[^${GAP}'\`,;:=()[\]{}<>|/\\]`

const CLOCK = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z|[+-]\d\d:?(?:\d\d)?)?`
const DATE = String.raw`\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.]\d{4}`
const UNIT = '(?:[nuµm]?s|secs?|[mh]|[kKMGT]i?B?|B|%)'
const UNIT_WORD = String.raw`(?:${UNIT}|(?:milli|micro|nano)?seconds|millis|bytes|similar|times|pending|messages|keys|entries)\b`
const PORT = String.raw`:\d{1,5}`
const HOST = String.raw`[a-z\d][a-z\d.-]{0,252}`

const SHAPES = [
  `(?:(?:${DATE})[T_-])?${CLOCK}|${DATE}`,
  String.raw`(?<=${MONTH} (?:[ \d]\d,? )?|:\d\d (?:[A-Z]{3,4} )?)20\d\d|(?<=:\d\d(?:\.\d{1,9})? )[+-]\d{4}`,
  // klog's level and date, and the time as a number.
  String.raw`[IWEF][01]\d[0-3]\d(?= \d\d:)|(?<=^|:[MSCX] |(?:\bts?|time|timestamp|TIMESTAMP)"?[=:] ?"?)1\d{9,18}`,
  String.raw`\d{1,3}(?:\.\d{1,3}){3}(?:${PORT})?-?|(?<=\[)[\da-f]{0,4}(?::[\da-f]{0,4}){2,7}\]${PORT}-?|[\da-f]{0,4}(?::[\da-f]{1,4}){0,6}::[\da-f]{1,4}`,
  // Without a dot or a hyphen, a host and its port look like a user and a password.
  String.raw`(?=[a-z\d]{1,63}[.-]|localhost)${HOST}${PORT}|(?<=://(?:[^\s/]{1,256}@)?)${HOST}(?:${PORT})?(?![^\s"/,\]]*@)`,
  String.raw`(?<=(?:akka|pekko)[\w.]{0,40}://)[\w-]{1,100}@${HOST}(?:${PORT})?|\*{3}@${HOST}(?:${PORT})?`,
  String.raw`\w{1,64}\.(?:java|scala|go|cc?)${PORT}`,
  String.raw`(?:\d{1,12}(?:\.\d{1,9})?${UNIT}-?){1,3}|\d{1,12}(?:,\d{1,17})?(?=\]? ${UNIT_WORD}| -?> \d)|(?<=\d -?> )\d{1,12}`,
  // A longer whole number may be a PIN, unless it is a process id or a port.
  String.raw`[#v+-]?\d{1,3}|[v+-]?\d{1,12}(?:\.\d{1,9}){1,2}`,
  String.raw`\d{1,9}(?=:[MSCX] )|(?<=[a-z]\[)\d{1,7}(?=\]:)|(?<=\b(?:pid|PID|[Pp]rocess|[Pp]ort|epoch|term)"?[ =:]{1,2})\d{1,7}`,
  String.raw`(?:eth|ens|bond|[sv]d[a-z]|dc|rack|CPU#?)\d{0,3}|[*#.@!?+-]{1,3}`,
]

const TOKEN = new RegExp(`(?:${SHAPES.join('|')})(?=[.…]{0,3}(?!${IN_WORD}))[.…]{0,3}|(${IN_WORD}+)`, 'g')
const WORD = new RegExp(`${IN_WORD}+`, 'g')

/** The reader removes this character from the logs, so it can mark the unknown words. */
const UNKNOWN = '\0'
/** A password may have punctuation in it, so what is joined to an unknown word is hidden too. */
const JOINED = String.raw`${UNKNOWN}[^${GAP}]*?(?=[,;:')\]}\\]{0,8}(?:[${GAP}]|$)|\]\[)`
const HIDDEN = new RegExp(`${JOINED}(?: ${JOINED})*`, 'g')

/** An escape, or any other character. Outside JSON, `\t` may also begin a folder's name or lie inside a password. */
const PIECE = /\\u[\da-fA-F]{4}|\\(?=(?<word>[ntr][a-z]{1,30}))[ntr]|\\[\\ntr]|[\s\S]/g
const JSON_RECORD = /\{\s*"[^"]{1,100}"\s*:/
/** Separates words, but unlike a gap it joins what follows to an unknown word. */
const DOUBTFUL_GAP = '|'

/** Where `OutOfMemoryError`, `GCInspector`, `serf.lan` and `dispatcher-3` divide. */
const JOINT = /[._-]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z\d])(?=[A-Z][a-z]{2})/
const MAX_CACHED_WORDS = 100_000

/** Returns a function that redacts a line. `names` are those of the members and the hosts. */
export function createRedactor(names: Iterable<string>): (line: string) => string {
  const named = new Set([...names].flatMap((name) => name.match(WORD) ?? []))
  const cache = new Map<string, boolean>()

  function isKnown(written: string): boolean {
    const word = written.replace(/^[@_-]{1,2}(?=[a-zA-Z])|[.…]{1,3}$|(?<=^[a-z]+)[!?]$/g, '')
    if (word.length === 1 || named.has(written) || named.has(word) || isCommonWord(word)) return true
    return word.split(JOINT).every((part) => isCommonWord(part) || named.has(part) || /^\d\d?$/.test(part))
  }

  function shown(token: string, word?: string): string {
    if (word === undefined) return token
    const known = cache.get(word) ?? isKnown(word)
    if (cache.size < MAX_CACHED_WORDS) cache.set(word, known)
    return known ? word : UNKNOWN.repeat(word.length)
  }

  return (line) => {
    const hasEscapes = line.includes('\\')
    const isJson = hasEscapes && JSON_RECORD.test(line)
    const pieces = hasEscapes ? piecesOf(line, isJson) : null
    const plain = pieces?.map((piece) => characterOf(piece, isJson)).join('') ?? line
    const marked = plain.replace(TOKEN, shown)
    if (!marked.includes(UNKNOWN)) return line
    const text = pieces ? maskedPieces(pieces, marked) : marked.replace(HIDDEN, MASK)
    return line.endsWith('…') && !text.endsWith('…') ? `${text}…` : text
  }
}

/** Divides a line into escapes and single characters. Outside JSON, `C:\network` has no escape. */
function piecesOf(line: string, isJson: boolean): string[] {
  return [...line.matchAll(PIECE)].flatMap(({ 0: piece, groups }) =>
    !isJson && groups?.word && isCommonWord(groups.word) ? [...piece] : piece,
  )
}

/** An escaped `&` is still part of its word, since a password may have one. */
function characterOf(piece: string, isJson: boolean): string {
  if (piece.length === 1 || piece === '\\\\') return piece.charAt(0)
  if (piece[1] === 'u') return String.fromCharCode(Number.parseInt(piece.slice(2), 16))
  return isJson ? ' ' : DOUBTFUL_GAP
}

/** Masks the pieces that are hidden in `marked`, which has one character for each. The others stay as they were written. */
function maskedPieces(pieces: readonly string[], marked: string): string {
  const shown = [...pieces]
  for (const { 0: hidden, index } of marked.matchAll(HIDDEN)) {
    // The letter of a doubtful escape may be the first of the unknown word.
    if (marked[index - 1] === DOUBTFUL_GAP && pieces[index - 1] !== DOUBTFUL_GAP) shown[index - 1] = '\\'
    shown.fill('', index, index + hidden.length)
    shown[index] = MASK
  }
  return shown.join('')
}
