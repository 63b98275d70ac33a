/**
 * Parses numbers as people write them: with units, a decimal comma, digit groups or any script's digits. It
 * never rounds or clamps, and it reports text that has two meanings. `docs/input.md` states the rules.
 */

import { fitsDecimals, withoutBinaryError } from '../math/decimals.ts'
import type { Unit } from '../parameters/parameter.ts'
import type { TimeBase } from '../time/clock.ts'

/** What a number is for. A `NumberParameter` is one. */
export interface NumberSpec {
  /** The unit of the result. Defaults to `count`. */
  readonly unit?: NumberUnit | undefined
  /** The unit of a number that is written without one, such as `s`. Defaults to the unit of the result. */
  readonly bareUnit?: string | undefined
  /** Lets times be converted to and from rounds and ticks. */
  readonly timeBase?: TimeBase | undefined
  /** Whether the number may have any number of decimals. Like the bounds, this only rules out readings. */
  readonly fractional?: boolean | undefined
  /** How many decimals a number that is not `fractional` may have. Defaults to none. */
  readonly decimals?: number | undefined
  readonly minimum?: number | undefined
  readonly maximum?: number | undefined
}

export type NumberUnit = Unit | 'rounds' | 'factor' | 'px'

/** The meaning of a text. The value may still be out of range, or have too many decimals. */
export type Reading<T> =
  | { readonly kind: 'value'; readonly value: T }
  | { readonly kind: 'ambiguous'; readonly values: readonly T[] }
  | { readonly kind: 'wrong-unit'; readonly unit: string }
  | { readonly kind: 'empty' }
  | { readonly kind: 'invalid' }

type Amount = readonly [size: number, unit: NumberUnit | 'any']

const MS: Amount = [1, 'ms']
const SECOND: Amount = [1000, 'ms']
const MINUTE: Amount = [60_000, 'ms']
const HOUR: Amount = [3_600_000, 'ms']
const DAY: Amount = [86_400_000, 'ms']
const COUNT: Amount = [1, 'count']
const FACTOR: Amount = [1, 'factor']

/** Every language's units are accepted whatever the page's language, because files have none. */
// biome-ignore format: one line for each unit.
const UNITS: ReadonlyMap<string, Amount> = new Map(Object.entries<Amount>({
  us: [0.001, 'ms'], µs: [0.001, 'ms'], μs: [0.001, 'ms'], 微秒: [0.001, 'ms'],
  ms: MS, msec: MS, milli: MS, millisecond: MS, 毫秒: MS,
  s: SECOND, sec: SECOND, second: SECOND, 秒: SECOND, 秒钟: SECOND,
  m: MINUTE, min: MINUTE, minute: MINUTE, 分: MINUTE, 分钟: MINUTE,
  h: HOUR, hr: HOUR, hour: HOUR, 时: HOUR, 小时: HOUR, 个小时: HOUR,
  d: DAY, day: DAY, 天: DAY,
  round: [1, 'rounds'], 轮: [1, 'rounds'], tick: [1, 'ticks'],
  '%': [1, 'percent'], percent: [1, 'percent'], '‰': [1, 'ppt'],
  node: COUNT, member: COUNT, run: COUNT, trial: COUNT, 个: COUNT, 节点: COUNT, 个节点: COUNT, 次: COUNT,
  x: FACTOR, '×': FACTOR, time: FACTOR, 倍: FACTOR,
  px: [1, 'px'], pixel: [1, 'px'], 像素: [1, 'px'],
  k: [1000, 'any'], 千: [1000, 'any'], 万: [10_000, 'any'],
}))

/** Longer text is rejected without parsing. */
const MAX_LENGTH = 1000
const INVALID = { kind: 'invalid' } as const

/** Parses one number, such as `5s`, `1m30s`, `2,5`, `5 000`, `10%` or `n3`. */
export function parseNumber(text: string, spec: NumberSpec = {}): Reading<number> {
  if (text.length > MAX_LENGTH) return INVALID
  const clean = normalizeNumberText(text)
  if (clean === '') return { kind: 'empty' }
  const sign = clean.startsWith('-') ? -1 : 1
  const unsigned = clean.replace(spec.unit === 'member' ? /^(?:[+-]|node|n) ?/ : /^[+-] ?/, '')
  const terms = splitTerms(unsigned)
  if (terms === null) return INVALID
  // The two sums differ only where a lone mark precedes three digits.
  let [usual, other] = [0, 0]
  let lastSize = Number.POSITIVE_INFINITY
  for (const { digits, unit } of terms) {
    const values = readDigits(digits)
    if (values === null) return INVALID
    const size = unitSize(unit || (spec.bareUnit ?? ''), spec)
    if (size === null) return terms.length > 1 ? INVALID : { kind: 'wrong-unit', unit }
    // Only a duration has several terms, from the largest unit down.
    if (terms.length > 1 && (amountOf(unit)?.[1] !== 'ms' || size >= lastSize)) return INVALID
    lastSize = size
    usual += values[0] * size
    other += values[1] * size
  }
  if (!Number.isFinite(usual + other)) return INVALID
  const isScaled = terms.length > 1 || lastSize !== 1
  // Removes the binary error of a conversion (1.1 × 1000), and turns −0 into 0.
  const exact = (sum: number): number => sign * (isScaled ? withoutBinaryError(sum) : sum) + 0
  // Where three decimals are too many, three digits after a mark are a group. After a conversion, as from
  // seconds to ticks, they may be decimals even if the result has to be whole.
  const prefersGroups = !spec.fractional && (spec.decimals ?? 0) < 3 && !isScaled
  const isGrouped = prefersGroups && unsigned.includes(',')
  return choose(exact(usual), exact(isGrouped ? usual : other), spec, prefersGroups)
}

/** Whether a value is one that the spec allows. */
export function fitsSpec(value: number, spec: NumberSpec): boolean {
  const { fractional, minimum = Number.NEGATIVE_INFINITY, maximum = Number.POSITIVE_INFINITY } = spec
  return value >= minimum && value <= maximum && (fractional === true || fitsDecimals(value, spec.decimals))
}

/** Converts digits, full-width and typographic characters to lower-case ASCII, and collapses spaces. */
export function normalizeNumberText(text: string): string {
  // NFKC would do most of this, but it also turns 10² into 102.
  return text
    .replace(/[\uff01-\uff5e]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/(?!\d)\p{Nd}/gu, toAsciiDigit)
    .replace(/\p{Cf}/gu, '')
    .replace(/[−–]/g, '-')
    .replace(/[。\u066b]/g, '.') // U+066B and U+066C are the Arabic decimal and group marks.
    .replace(/[’\u066c]/g, "'")
    .replace(/\s+/g, ' ')
    .trim()
    .toLowerCase()
}

/** Unicode encodes each set of decimal digits in a row, from 0 to 9. Some sets directly follow another. */
function toAsciiDigit(digit: string): string {
  const code = digit.codePointAt(0) as number
  let zero = code
  while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--
  return String((code - zero) % 10)
}

/** `usual` reads a dot as the decimal mark and a comma as a group mark; `other` reads them the other way. */
function choose(usual: number, other: number, spec: NumberSpec, prefersGroups: boolean): Reading<number> {
  if (usual === other || !fitsSpec(other, spec)) return { kind: 'value', value: usual }
  // If the usual reading is too fine, the other one is either meant, or too far off to be offered.
  if (!spec.fractional && !fitsDecimals(usual, spec.decimals))
    return { kind: 'value', value: prefersGroups ? other : usual }
  return { kind: 'ambiguous', values: [usual, other].sort((a, b) => a - b) }
}

const TERM = /([.,]?\d(?:[\d.,'_]| (?=\d))*(?:e[+-]?\d+)?) ?(?:([\p{L}%‰×]+)(?:\.$)?)? ?/uy

function splitTerms(text: string): readonly { readonly digits: string; readonly unit: string }[] | null {
  const terms = []
  TERM.lastIndex = 0
  do {
    const match = TERM.exec(text)
    if (match === null) return null
    terms.push({ digits: match[1] as string, unit: match[2] ?? '' })
  } while (TERM.lastIndex < text.length)
  return terms
}

/** Groups of three. Indian grouping has pairs before the last group. */
const GROUPED = /^[1-9]\d{0,2}([.,'_ ])(?:\d{3}\1)*\d{3}$|^[1-9]\d?(?:,\d\d)+,\d{3}$/

/** Returns the usual and the other reading of a number without sign or unit. Mostly they are the same. */
function readDigits(text: string): readonly [number, number] | null {
  const [mantissa = '', exponent = '0'] = text.split('e')
  const toNumber = (whole: string, decimals = ''): number =>
    Number(`0${whole.replace(/\D/g, '')}.${decimals}e${exponent}`)
  const [, whole = '', mark = '', decimals] = /^(.*)([.,])(\d*)$/.exec(mantissa) ?? []
  const hasDecimals = mark !== '' && (/^\d*$/.test(whole) || (GROUPED.test(whole) && !whole.includes(mark)))
  const asDecimal = hasDecimals ? toNumber(whole, decimals) : null
  const asWhole = /^\d+$/.test(mantissa) || GROUPED.test(mantissa) ? toNumber(mantissa) : null
  const usual = mark === ',' ? (asWhole ?? asDecimal) : (asDecimal ?? asWhole)
  if (usual === null) return null
  return [usual, (mark === ',' ? asDecimal : asWhole) ?? usual]
}

function amountOf(unit: string): Amount | undefined {
  return UNITS.get(unit) ?? (unit.length > 2 ? UNITS.get(unit.replace(/s$/, '')) : undefined)
}

/** Returns how many of the spec's units one written unit is; null if it cannot be converted. */
function unitSize(written: string, { unit = 'count', timeBase }: NumberSpec): number | null {
  if (written === '') return 1
  const [size, from] = amountOf(written) ?? []
  if (size === undefined || from === undefined) return null
  if (from === unit || from === 'any') return size
  const ms: Partial<Record<NumberUnit, number>> = timeBase
    ? { ms: 1, rounds: timeBase.roundMs, ticks: timeBase.roundMs / timeBase.ticksPerRound }
    : {}
  const shares: typeof ms = { percent: 10, ppt: 1 }
  for (const scale of [ms, shares]) {
    const [source, target] = [scale[from], scale[unit]]
    if (source && target) return (size * source) / target
  }
  return null
}
