/** Parses a list of numbers, such as `8 16 32`, `5%, 10%`, `5,000 8,000` or `10 20 … 50`. */
import { fitsDecimals, withoutBinaryError } from '../math/decimals.ts'
import { fitsSpec, type NumberSpec, normalizeNumberText, parseNumber, type Reading } from './number-text.ts'

type ListReading = Reading<readonly number[]>

const ELLIPSIS = '…'
/** The longest sequence that an ellipsis expands to, and the longest text that is parsed. */
const MAX_LENGTH = 1000

/**
 * Parses the list. A space or a comma can stand between two numbers or inside one, so the text is split in
 * each plausible way, and the splits whose numbers all fit the spec are its readings.
 */
export function parseNumberList(text: string, spec: NumberSpec = {}): ListReading {
  if (text.length > MAX_LENGTH) return { kind: 'invalid' }
  const clean = normalizeNumberText(text)
    .replace(/\.{2,}|…+/g, ` ${ELLIPSIS} `)
    .replace(/[、;]|,(?!\d)|(?<!\d),/g, ';')
    // A unit belongs to the number before it.
    .replace(/(?<=\d) (?=[\p{L}%‰×])/gu, '')
  const items = splitAtSpaces(clean)
  if (items.length === 0) return { kind: 'empty' }
  // No number starts with 0 and has three digits, so the comma in 5,000 never separates.
  const atCommas = items.flatMap((item) => item.split(/,(?!0\d\d(?!\d))/))
  const [whole, split] = [readItems(items, spec), readItems(atCommas, spec)]
  const fitting = (reading: ListReading): readonly (readonly number[])[] =>
    readingsOf(reading).filter((list) => list.every((value) => fitsSpec(value, spec)))
  // Where something else separates the numbers, a comma is part of a number if it can be.
  // A loss is mostly whole, though, so "10,20 30" may well be three of them.
  const mayBeWhole = Boolean(spec.decimals) && !items.every((item) => item.includes(','))
  const isSettled = items.length > 1 && fitting(whole).length > 0 && !mayBeWhole
  const lists = distinct([...fitting(whole), ...(isSettled ? [] : fitting(split))])
  if (lists.length > 0) return toReading(lists)
  // Nothing fits. The likelier split gives the better error.
  const isWhole = readingsOf(whole).some((list) => list.every((value) => fitsDecimals(value, spec.decimals)))
  return isWhole || split.kind === 'invalid' ? whole : split
}

/** Spaces separate numbers, unless the text shows that they group digits: `5 000 8 000`, `1 500; 2 500`. */
function splitAtSpaces(text: string): readonly string[] {
  const parts = text.split(';').flatMap((part) => part.trim() || [])
  const areNumbers = parts.length > 1 && parts.every((part) => /^\d{1,3}( \d{3})+\D*$|^\S+$/.test(part))
  const hasGroups = areNumbers || /\d 0\d\d(?!\d)/.test(text)
  // A group follows one or two digits, or starts with 0: "250 500 1 000" is three numbers.
  const join = (part: string): string =>
    part.replace(/(?<![\d.,])\d{1,2}(?: \d{3}(?!\d))+|\d 0\d\d(?!\d)/g, group)
  const group = (digits: string): string => digits.replaceAll(' ', '_')
  return parts.flatMap((part) => (hasGroups ? join(part) : part).split(/ +/))
}

/** Reads each item. The writer is assumed to use one decimal mark throughout. */
function readItems(items: readonly string[], spec: NumberSpec): ListReading {
  const units = items.filter((item) => item !== ELLIPSIS).map((item) => /\D*$/.exec(item)?.[0] ?? '')
  const lastUnit = units.pop() ?? ''
  // In "1 2 5 s" the unit may be meant for all three.
  const suffixes = lastUnit !== '' && units.every((unit) => unit === '') ? ['', lastUnit] : ['']
  const lists: (readonly number[])[] = []
  for (const suffix of suffixes) {
    const entries: (readonly number[] | typeof ELLIPSIS)[] = []
    for (const item of items) {
      const reading = item === ELLIPSIS ? null : parseNumber(/\d$/.test(item) ? item + suffix : item, spec)
      if (reading !== null && readingsOf(reading).length === 0)
        return reading.kind === 'wrong-unit' ? reading : { kind: 'invalid' }
      entries.push(reading === null ? ELLIPSIS : readingsOf(reading))
    }
    for (const end of [0, -1]) {
      const list = expand(
        entries.map((entry) => (entry === ELLIPSIS ? entry : (entry.at(end) as number))),
        spec,
      )
      if (list !== null) lists.push(list)
    }
  }
  return toReading(distinct(lists))
}

/** Fills in each ellipsis. Two numbers continue arithmetically, and three geometrically if they fit. */
function expand(
  entries: readonly (number | typeof ELLIPSIS)[],
  { decimals }: NumberSpec,
): readonly number[] | null {
  const exact = (value: number): number => (decimals ? withoutBinaryError(value) : value)
  const numbers: number[] = []
  for (const [at, entry] of entries.entries()) {
    if (entry !== ELLIPSIS) {
      numbers.push(entry)
      continue
    }
    const [first, before, now, last] = [numbers.at(-3), numbers.at(-2), numbers.at(-1), entries[at + 1]]
    if (before === undefined || now === undefined || typeof last !== 'number') return null
    if (now <= before || last <= now) return null
    const isGeometric = first !== undefined && exact(first * now) === exact(before * before) && before > 0
    const next = (value: number): number =>
      exact(isGeometric ? value * (now / before) : value + (now - before))
    for (let value = next(now); value < last; value = next(value))
      if (numbers.push(value) > MAX_LENGTH) return null
  }
  return numbers
}

function readingsOf<T>(reading: Reading<T>): readonly T[] {
  return reading.kind === 'value' ? [reading.value] : reading.kind === 'ambiguous' ? reading.values : []
}

function toReading(lists: readonly (readonly number[])[]): ListReading {
  const [value] = lists
  if (value === undefined) return { kind: 'invalid' }
  return lists.length === 1 ? { kind: 'value', value } : { kind: 'ambiguous', values: lists }
}

function distinct(lists: readonly (readonly number[])[]): readonly (readonly number[])[] {
  return [...new Map(lists.map((list) => [list.join(), list])).values()]
}
