/** Decides which of a setting's values is in force. One replaces another only by a rule of the format or the product. */
import type { Setting, System } from '../advisor/systems.ts'
import { PLACEHOLDER } from './clean.ts'
import type { Entry } from './entries.ts'
import type { Problems } from './problems.ts'
import { isAkkaOrPekko } from './syntaxes.ts'
import { parseValue } from './values.ts'
import { wrapperOf } from './wrappers.ts'

/** The places that give a setting a value. */
export interface Written {
  readonly system: System
  readonly setting: Setting
  readonly entries: readonly Entry[]
}

export interface FoundSetting {
  readonly setting: Setting
  readonly value: number
  /** The value as written, if the simulator needs it rounded to a whole number; otherwise null. */
  readonly exact: number | null
  readonly line: number
  /** Every line that gives it a value. */
  readonly lines: readonly number[]
}

const isFlag = ({ spelling }: Entry): boolean => /^(-|memberlist\.[a-z-]+$)/.test(spelling?.name ?? '')
const isStructured = ({ path }: Entry): boolean => path.includes('structuredConfig.')

/** Whether it is in the system's own file. A directive of redis.conf is a name and a value on a line of their own. */
export function isInFile({ spelling }: Entry): boolean {
  if (!spelling) return true
  const { before, name, separator } = spelling
  return /^cluster-/i.test(name) && /(^|\n)[ \t]*$/.test(before) && /^[ \t]+$/.test(separator)
}

/** In redis.conf, HOCON and cassandra.yaml, the later line wins. Consul, Loki and Alertmanager promise no such thing. */
function isLaterInFile(one: Entry, other: Entry, { system, setting }: Written, parts: readonly number[]) {
  const isSameKey = one.path === other.path && one.within === other.within
  const isSameFile = parts.length > 0 && parts[one.line - 1] === parts[other.line - 1]
  if (!isSameKey || !isSameFile || !isInFile(one) || !isInFile(other)) return false
  if (system.id === 'redis') return one.spelling !== undefined && other.spelling !== undefined
  return isAkkaOrPekko(system) || (system.id === 'cassandra' && one.path === setting.key)
}

/** Returns the entries that no other overrides. Without `parts`, the order of the lines decides nothing. */
export function withoutOverridden(written: Written, parts: readonly number[]): readonly Entry[] {
  const { entries } = written
  const hasFlag = entries.some(isFlag)
  // Grafana's Helm charts merge structuredConfig over their other values.
  const chart = entries.findLast(isStructured)?.path.replace(/structuredConfig\..*/, '')
  return entries.filter((one, index) => {
    if (hasFlag && isInFile(one) && wrapperOf(one) === '') return false
    if (chart !== undefined && isInFile(one) && !isStructured(one))
      return !(one.within ?? one.path).startsWith(chart)
    const next = entries[index + 1]
    return !next || !isLaterInFile(next, one, written, parts)
  })
}

/** Returns the entries that give the value in force, even if another with that value overrides them. */
export function entriesWithValue(written: Written): readonly Entry[] {
  const { system, setting, entries } = written
  const numberIn = (entry?: Entry): number | null => parseValue(system, setting, entry?.text.trim() ?? '')
  const value = numberIn(withoutOverridden(written, []).at(-1))
  return entries.filter((entry) => numberIn(entry) === value)
}

/** Reads the value that all of `inForce` give. If there is none, it adds an error. */
export function readValue(
  { system, setting, entries }: Written,
  inForce: readonly Entry[],
  { errors, warnings }: Problems,
): readonly FoundSetting[] {
  const numberIn = ({ text }: Entry): number | null => parseValue(system, setting, text.trim())
  const last = inForce.findLast((one) => numberIn(one) === null) ?? (inForce.at(-1) as Entry)
  const exact = numberIn(last)
  const { line } = last
  const at = { line, system, setting }
  const isVariable = last.text.includes(PLACEHOLDER) || /\$|^(var|local)\./.test(last.text)
  const rival = inForce.find((one) => numberIn(one) !== exact)
  if (exact === null) errors.push({ code: isVariable ? 'placeholder' : 'bad-value', ...at })
  else if (rival) {
    const [first, second] = [Math.min(line, rival.line), Math.max(line, rival.line)]
    errors.push({ code: 'conflict', ...at, line: first, otherLine: second })
  } else if (exact < setting.minimum || exact > setting.maximum) errors.push({ code: 'out-of-range', ...at })
  else {
    const other = entries.findLast((one) => (numberIn(one) ?? exact) !== exact)
    if (other) warnings.push({ code: 'overridden', ...at, line: other.line })
    const value = Math.round(exact)
    const lines = [...new Set(entries.map((one) => one.line))].sort((a, b) => a - b)
    return [{ setting, value, exact: value === exact ? null : exact, line, lines }]
  }
  return []
}
