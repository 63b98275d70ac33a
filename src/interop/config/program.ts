/** Takes the HOCON out of a program in F#, C#, Scala or Java. Every line keeps its number. */
import { blank, PLACEHOLDER, withoutComments } from './clean.ts'

/** A call that parses a string, or the declaration of a variable. */
const PROGRAM =
  /\b(parseString|Configuration\.parse|AddHocon)\b|^[ \t]*(\w+ ){0,4}(let|var|val|string) \w[^=\n]{0,200}=/im

const SOURCE_PATTERNS = {
  // The quotes in these three start no string that could be HOCON.
  comment: /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/,
  character: /'\\?"'/,
  joinedCall: /\+\s{0,200}[\w.]{0,200}\([^()\n]{0,200}\)/,

  raw: /\${0,2}"""(?<raw>[\s\S]*?)(?:"""(?!")|$)/,
  verbatim: /(?:\$@|@\$?)"(?<verbatim>[^"]*(?:""[^"]*)*)"?/,
  escaped: /\$?"(?<escaped>(?:[^"\\\n]|\\.)*)"?/,
}
const SOURCE_TOKEN = new RegExp(
  Object.values(SOURCE_PATTERNS)
    .map(({ source }) => source)
    .join('|'),
  'g',
)

/** `akka {` or `akka.cluster`, but not a flag such as `-Dakka.cluster`, or an address. */
const HOCON = /(?<![\w/-])(akka|pekko)(\s*\{|\.[\w.-]+\s*[={])/
const HOCON_OUTSIDE_STRINGS = /failure-detector|\b(akka|pekko)\s*\{/

/** In HOCON, a comma ends a value as a line break does. It leaves the lines' numbers as they are. */
const LINE_BREAK = ' ,'
const ESCAPES: Readonly<Record<string, string>> = { n: LINE_BREAK, r: '', t: ' ' }

/** Strings that are joined with `+`, or a single one. */
interface Concatenation {
  readonly start: number
  end: number
  value: string
}

/** Returns the text as it is, unless it is a program whose HOCON is all in strings. */
export function withoutProgram(text: string): string {
  if (!PROGRAM.test(text)) return text
  let hocon = ''
  let program = ''
  let position = 0
  for (const { start, end, value } of concatenationsIn(text)) {
    if (!HOCON.test(value)) continue
    const code = text.slice(position, start)
    hocon += blank(code) + value + LINE_BREAK
    program += code
    position = end
  }
  program += text.slice(position)
  return hocon === '' || HOCON_OUTSIDE_STRINGS.test(withoutComments(program)) ? text : hocon
}

function concatenationsIn(text: string): Concatenation[] {
  const strings = [...text.matchAll(SOURCE_TOKEN)].flatMap((token) => {
    const value = valueOfString(token)
    return value === undefined ? [] : { start: token.index, end: token.index + token[0].length, value }
  })
  const concatenations: Concatenation[] = []
  let open: Concatenation | undefined
  for (const [index, { start, end, value }] of strings.entries()) {
    if (!open) {
      open = { start, end, value: '' }
      concatenations.push(open)
    }
    const gap = text.slice(end, strings[index + 1]?.start)
    const code = withoutComments(gap).trim()
    open.value += value + textJoinedTo(value, code)
    open.end = end
    if (code.startsWith('+') && code.endsWith('+')) open.value += blank(gap)
    else open = undefined
  }
  return concatenations
}

/** Returns what stands for the expression that `code` adds to a string. */
function textJoinedTo(value: string, code: string): string {
  if (!code.startsWith('+') || code === '+') return ''
  if (/^\+\s*[\w.]*(NewLine|lineSeparator)/.test(code)) return LINE_BREAK
  // At the start of a line, a placeholder would become part of the next key.
  const endsLine = /[\n,][ \t]{0,200}$/.test(value)
  return endsLine ? '' : ` ${PLACEHOLDER} `
}

/** Returns undefined if the token is not a string. */
function valueOfString({ 0: token, groups = {} }: RegExpExecArray): string | undefined {
  const value =
    // Scala's `stripMargin` removes a bar from the start of each line.
    groups.raw?.replace(/^[ \t]*\|/gm, '') ??
    groups.verbatim?.replaceAll('""', '"') ??
    groups.escaped?.replace(/\\(.)/g, (_, character: string) => ESCAPES[character] ?? character)
  const isInterpolated = /^@?\$@?"/.test(token)
  return isInterpolated ? value?.replace(/\{\{|\}\}|\{[^{}\n]*\}/g, interpolate) : value
}

/** C# and F# double the braces of an interpolated string, and put variables in single ones. */
function interpolate(braces: string): string {
  return braces === '{{' || braces === '}}' ? braces.charAt(0) : PLACEHOLDER
}
