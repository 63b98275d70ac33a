/** Replacements for Math.log and Math.log10 that give the same bits in every JavaScript engine. */

/** ln 2 in two parts. The first has few enough digits for its integer multiples to be exact. */
export const LN2_HIGH = 0.6931471803691238
export const LN2_LOW = 1.9082149292705877e-10
const SQRT2 = Math.sqrt(2)
/** Terms s^(2i + 1) / (2i + 1) of 2·artanh s. Since s ≤ 0.172, the next one is below 1e-17. */
const LN_TERMS = 10
/** 10^22 is the last power of ten that a double holds exactly. */
const LAST_EXACT_POWER = 22
/** Subnormal numbers (below 2^-1022) are scaled by 2^54 to normalise them. */
const SMALLEST_NORMAL = 2.2250738585072014e-308
const LIFT = 54
const LIFTED = 18_014_398_509_481_984
/** A DataView has the same byte order on every platform. */
const BITS = new DataView(new ArrayBuffer(8))
const LN10 = ln(10)

/**
 * The natural logarithm: −∞ for 0, NaN for negative x. It splits x into 2^e · m with m between √½ and √2 and
 * sums the short series ln m = 2·artanh((m − 1) / (m + 1)), using only + − × ÷, comparisons and bit access.
 * The relative error is below 1e-15.
 */
export function ln(x: number): number {
  if (x === 0) return Number.NEGATIVE_INFINITY
  if (!(x > 0)) return Number.NaN
  if (x === Number.POSITIVE_INFINITY) return x
  const { fraction, exponent } = split(x)
  const s = (fraction - 1) / (fraction + 1)
  const square = s * s
  let sum = 0
  for (let i = LN_TERMS; i >= 1; i--) sum = square * (1 / (2 * i + 1) + sum)
  return exponent * LN2_HIGH + (2 * s + (2 * s * sum + exponent * LN2_LOW))
}

/** The logarithm to base 10; a whole power of ten from 1 to 10^22 gives its exponent exactly. */
export function log10(x: number): number {
  const y = ln(x) / LN10
  const whole = Math.floor(y + 0.5)
  if (!(whole <= LAST_EXACT_POWER)) return y
  let power = 1
  for (let i = 0; i < whole; i++) power *= 10
  return power === x ? whole : y
}

/**
 * Splits x into fraction · 2^exponent, with the fraction between √½ and √2. It reads the bits directly
 * because phi takes thousands of logarithms per round.
 */
function split(x: number): { fraction: number; exponent: number } {
  const isSmall = x < SMALLEST_NORMAL
  BITS.setFloat64(0, isSmall ? x * LIFTED : x)
  const high = BITS.getUint32(0)
  BITS.setUint32(0, (high & 0xfffff) | 0x3ff00000)
  const fraction = BITS.getFloat64(0)
  const exponent = (high >>> 20) - 1023 - (isSmall ? LIFT : 0)
  return fraction > SQRT2 ? { fraction: fraction / 2, exponent: exponent + 1 } : { fraction, exponent }
}
