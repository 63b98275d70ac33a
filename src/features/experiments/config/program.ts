/** Takes the HOCON out of a program in F#, C#, Scala or Java. Every line keeps its number. */
import { blank, PLACEHOLDER, withoutComments } from './clean.ts'

/** A call that parses a string, or the declaration of a variable. */
const PROGRAM =
  /\b(parseString|Configuration\.parse|AddHocon)\b|^[ \t]*(\w+ ){0,4}(let|var|val|string) \w[^=\n]{0,200}=/im

/** Doubled braces, or an expression in single ones, which may have strings of its own. */
const BRACES = /\{\{|\}\}|\{(?:[^{}\n]|\{\w{0,200}\}){0,200}\}/g

const SOURCE_PATTERNS = {
  // These two are matched first, so that their quotes open no string.
  comment: /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/,
  character: /'\\?"'/,

  raw: /\${0,2}"""(?<raw>[\s\S]*?)(?:"""(?!")|$)/,
  verbatim: /@"(?<verbatim>[^"]*(?:""[^"]*)*)"?/,
  escaped: /"(?<escaped>(?:[^"\\\n]|\\.)*)"?/,
  verbatimWithBraces: new RegExp(`(?:\\$@|@\\$)"(?<verbatimWithBraces>(?:${BRACES.source}|""|[^"])*)"?`),
  escapedWithBraces: new RegExp(`\\$"(?<escapedWithBraces>(?:${BRACES.source}|\\\\.|[^"\\n])*)"?`),
}
const SOURCE_TOKEN = new RegExp(
  Object.values(SOURCE_PATTERNS)
    .map(({ source }) => source)
    .join('|'),
  'g',
)

/** A key such as `akka {` or `akka.loglevel =`, but not those words in a flag or a message. */
const HOCON = /(^|[\n,{])[ \t]*(\w[\w.-]{0,200}\.)?(akka|pekko)(\.[\w.-]+)?\s*([={]|: *\{)/
/** A block, or a setting of the failure detector with its value. */
const SETTINGS = /\b(akka|pekko)\s*\{|failure[-_]detector[\w.-]{0,200}"?\s*([{=:,]|->)/i

/** In HOCON, a comma ends a value as a line break does. It leaves the lines' numbers as they are. */
const LINE_BREAK = ' ,'
const ESCAPES: Readonly<Record<string, string>> = { n: LINE_BREAK, r: '', t: ' ' }

/** A string in the program, or several that are joined with `+`. */
interface SourceString {
  readonly start: number
  readonly end: number
  readonly value: string
}

/** Returns the HOCON in a program's strings. Any other text, or a program with settings elsewhere, is returned as it is. */
export function withoutProgram(text: string): string {
  if (!PROGRAM.test(text)) return text
  let hocon = ''
  let program = ''
  let position = 0
  for (const { start, end, value } of concatenationsIn(text)) {
    if (!HOCON.test(value)) continue
    const code = text.slice(position, start)
    // A fragment such as `akka.cluster.roles = [` must not enclose the next string. Surplus braces do no harm.
    const closing = '}'.repeat(count(value, /[[{]/g))
    hocon += blank(code) + value + LINE_BREAK + closing
    program += code
    position = end
  }
  program += text.slice(position)
  return hocon === '' || SETTINGS.test(withoutComments(program)) ? text : hocon
}

/** Whether several strings of a program name the key. Only the program knows which of them is the fallback. */
export function isSpreadOverStrings(key: string, text: string): boolean {
  return PROGRAM.test(text) && concatenationsIn(text).filter(({ value }) => value.includes(key)).length > 1
}

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

function concatenationsIn(text: string): SourceString[] {
  const strings = [...text.matchAll(SOURCE_TOKEN)].flatMap((token) => {
    const value = valueOfString(token)
    return value === undefined ? [] : { start: token.index, end: token.index + token[0].length, value }
  })
  const codeAfter = (index: number): string =>
    withoutComments(text.slice(strings[index]?.end, strings[index + 1]?.start)).trim()

  const concatenations: SourceString[] = []
  let open: SourceString | undefined
  for (let index = 0; index < strings.length; index++) {
    const { start, end, value } = strings[index] as SourceString
    let code = codeAfter(index)
    const isJoined = code.startsWith('+')
    const joined = (open?.value ?? '') + value + (isJoined ? textJoinedTo(value, code) : '')
    // The strings in brackets, as in `+ String.Join(",", seeds) +`, belong to the joined expression.
    let depth = isJoined ? openBracketsIn(code) : 0
    while (depth > 0 && index + 1 < strings.length) {
      code = codeAfter(++index)
      depth += openBracketsIn(code)
    }
    const next = strings[index + 1]
    const whole = { start: open?.start ?? start, end, value: joined }
    const isContinued = (isJoined && code.endsWith('+')) || code.endsWith('+=')
    if (next && isContinued) {
      open = { ...whole, value: joined + blank(text.slice(end, next.start)) }
    } else {
      concatenations.push(whole)
      open = undefined
    }
  }
  return concatenations
}

/** Counts up to the end of the statement. */
function openBracketsIn(code: string): number {
  const [statement = ''] = code.split(';', 1)
  return count(statement, /[([]/g) - count(statement, /[)\]]/g)
}

/** Returns what stands for the expression that `code` adds to a string. */
function textJoinedTo(value: string, code: string): string {
  if (code === '+') return ''
  if (/^\+\s*[\w.]*(NewLine|lineSeparator)/.test(code)) return LINE_BREAK
  // At the start of a line, a placeholder would become part of the next key.
  const endsLine = /[\n,][ \t]{0,200}$/.test(value)
  return endsLine ? '' : ` ${PLACEHOLDER} `
}

/** Returns undefined if the token is not a string. */
function valueOfString({ 0: token, groups = {} }: RegExpExecArray): string | undefined {
  const { raw, verbatim = groups.verbatimWithBraces, escaped = groups.escapedWithBraces } = groups
  const value =
    // Scala's `stripMargin` removes a bar from the start of each line.
    raw?.replace(/^[ \t]*\|/gm, '') ??
    verbatim?.replaceAll('""', '"') ??
    escaped?.replace(/\\(.)/g, (_, character: string) => ESCAPES[character] ?? character)
  const isInterpolated = /^@?\$@?"/.test(token)
  return isInterpolated ? value?.replace(BRACES, interpolate) : value
}

/** C# and F# double the braces of an interpolated string, and put expressions in single ones. */
function interpolate(braces: string): string {
  return braces === '{{' || braces === '}}' ? braces.charAt(0) : PLACEHOLDER
}
