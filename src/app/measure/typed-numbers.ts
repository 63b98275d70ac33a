/** Parses a list of numbers, in which an ellipsis continues a sequence: `1 2 4 … 64`. */

const ELLIPSIS = '…'
/** The longest sequence that an ellipsis expands to. */
const MAX_SEQUENCE_LENGTH = 1000

/**
 * Parses the list; invalid entries become NaN. Two numbers continue arithmetically, and three geometrically if
 * they fit.
 */
export function parseNumberList(typed: string): readonly number[] {
  const tokens = typed
    .replace(/\.{2,}|…+/g, ` ${ELLIPSIS} `)
    .split(/[\s,;，、]+/)
    .filter(Boolean)
  const numbers: number[] = []
  tokens.forEach((token, at) => {
    if (token !== ELLIPSIS) numbers.push(Number(token))
    else numbers.push(...continueSequence(numbers, Number(tokens[at + 1])))
  })
  return numbers
}

/** Returns the terms between the numbers so far and `last`. */
function continueSequence(numbers: readonly number[], last: number): readonly number[] {
  const [first = Number.NaN, second = Number.NaN, third] = numbers.slice(-3)
  const [before, now] = third === undefined ? [first, second] : [second, third]
  const isGeometric =
    third !== undefined && first * third === second * second && third - second !== second - first
  const next = (value: number): number => (isGeometric ? value * (now / before) : value + (now - before))
  const sequence: number[] = []
  for (let value = next(now); value < last && sequence.length < MAX_SEQUENCE_LENGTH; value = next(value))
    sequence.push(value)
  return now > before && last > now ? sequence : [Number.NaN]
}
