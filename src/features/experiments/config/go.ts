/** Reads the settings of memberlist or Serf from Go. Only constant expressions have a value. */
import { type Setting, SYSTEMS, type System } from '../advisor/systems.ts'
import { blank, lineAt, PLACEHOLDER } from './clean.ts'
import { findConditionalInGo } from './conditions.ts'
import type { Written } from './precedence.ts'
import type { ConfigError } from './problems.ts'

const GO_SYSTEMS = SYSTEMS.filter(({ id }) => /^(memberlist|serf)/.test(id))
const FIELDS = GO_SYSTEMS[0]?.settings.map(({ key }) => key).join('|')
const SIGN = new RegExp(
  String.raw`\b(Default(LAN|WAN|Local)Config|serf\.DefaultConfig)\(\)|\bmemberlist\.Config\{|\.(${FIELDS}) *=|\b(${FIELDS}):.{0,40}\btime\.`,
)
const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|'\\?["`]'|"(?:[^"\\\n]|\\.)*"?/g
const PROFILE = /\bDefault(LAN|WAN|Local)Config\(\)/g
const SERF = /\bserf\.(DefaultConfig|Create)\(|\bMemberlistConfig\b/
/** Finding a match's line takes a pass over the text. */
const MAX_MATCHES = 50

interface GoConfig {
  /** Undefined if neither the code nor the user says whose defaults apply. */
  readonly system: System | undefined
  /** Whether only the user's choice says so. */
  readonly isChosen: boolean
  readonly written: readonly Written[]
  readonly errors: readonly ConfigError[]
  /** To report unless a value has an error of its own. */
  readonly conditional?: readonly ConfigError[]
}

/** Returns null if the text is not Go that configures memberlist. */
export function readGo(text: string, chosenId?: string): GoConfig | null {
  if (!SIGN.test(text)) return null
  const code = text.replace(COMMENT_OR_STRING, blank).replace(/^[ \t]*#.*/gm, '')
  if (!SIGN.test(code)) return null
  const errors: ConfigError[] = []
  const profiles = [...code.matchAll(PROFILE)]
  const [first] = profiles
  const profile = first?.[1]?.toLowerCase()
  const isSerf = SERF.test(code) || (chosenId === 'serf' && first !== undefined)
  const other = profiles.find(([, name]) => name !== first?.[1])
  if (first && other)
    errors.push({
      code: 'two-clusters',
      line: lineAt(code, first.index),
      otherLine: lineAt(code, other.index),
    })
  else if (first && isSerf && profile !== 'lan')
    errors.push({ code: 'serf-profile', line: lineAt(code, first.index) })
  const tcpPings = code.search(/\bDisableTcpPings *[=:](?!=| *false\b)/)
  if (tcpPings >= 0) errors.push({ code: 'tcp-pings', line: lineAt(code, tcpPings) })

  const named = GO_SYSTEMS.find(({ preset }) => preset === (isSerf ? 'serf' : profile))
  const system = named ?? GO_SYSTEMS.find(({ id }) => id === chosenId)
  const written = (system?.settings ?? []).flatMap((setting) => {
    const entries = assignmentsTo(setting, code)
    return system && entries.length > 0 ? { system, setting, entries } : []
  })
  // The fields that a literal leaves out are zero, and not a profile's defaults.
  const isLiteral = !first && /\bmemberlist\.Config\{/.test(code)
  if (!system || isLiteral)
    return { system: undefined, isChosen: false, written: [], errors: [{ code: 'no-profile' }] }
  const createdAt = first?.index ?? code.indexOf('serf.DefaultConfig(')
  const conditional = findConditionalInGo(written, code, createdAt)
  return { system, isChosen: named === undefined, written, errors, conditional }
}

/** Finds assignments and the fields of literals. Any other change, such as `*=` or one through a pointer, has no value. */
function assignmentsTo(setting: Setting, code: string): Written['entries'] {
  const { key } = setting
  const plain = String.raw`(?:\.${key}\s*=(?!=)|(?<![.\w])${key}:(?!=))\s*(?<expression>(?:[-+*/]\s*\n|[^,;}\n])*)`
  const indirect = String.raw`\.${key} *(?:[-+*/]=|\+\+|--|,[\w., ]{0,200}=(?!=))|&[\w.]{1,200}\.${key}\b`
  return [...code.matchAll(new RegExp(`${plain}|${indirect}`, 'g'))]
    .slice(-MAX_MATCHES)
    .map(({ groups, index }) => {
      const value = evaluate(groups?.expression ?? '')
      // A time.Duration counts nanoseconds.
      const text = Number.isFinite(value) ? `${value}${setting.unit === 'ms' ? 'ns' : ''}` : PLACEHOLDER
      return { path: key, text, line: lineAt(code, index) }
    })
}

const NANOSECONDS = new Map([
  ['time.Nanosecond', 1],
  ['time.Microsecond', 1e3],
  ['time.Millisecond', 1e6],
  ['time.Second', 1e9],
  ['time.Minute', 60e9],
  ['time.Hour', 3600e9],
])

/** Evaluates a sum of products of numbers and units, such as `time.Second + time.Second/2`. Anything else is NaN. */
function evaluate(expression: string): number {
  const flat = expression.replace(/\s/g, '').replace(/(?<![\w./])(?:time\.Duration)?\(([\w.*]+)\)/g, '$1')
  const numberIn = (word: string): number =>
    /^\d[\d_]*(\.\d+)?$/.test(word) ? Number(word.replaceAll('_', '')) : (NANOSECONDS.get(word) ?? Number.NaN)
  const multiply = (product: number, factor: string): number => {
    const value = numberIn(factor.slice(1))
    // Go divides whole numbers without a remainder.
    return factor.startsWith('/') ? Math.trunc(product / value) : product * value
  }
  return flat.split('+').reduce((sum, term) => sum + `*${term}`.split(/(?=[*/])/).reduce(multiply, 1), 0)
}
