/** Replacements for the transcendental functions of Math that give the same bits in every JavaScript engine. */

/** ln 2 in two parts. The first has few enough digits for its integer multiples to be exact. */
const LN2_HIGH = 0.6931471803691238
const LN2_LOW = 1.9082149292705877e-10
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

/** Terms of the series r^i / i!; the next one is below 1e-17. */
const EXP_TERMS = 14
/** Beyond these, exp overflows to infinity or underflows to 0. */
const MAX_EXP_ARGUMENT = 709.782712893384
const MIN_EXP_ARGUMENT = -745.1332191019412

/**
 * A replacement for Math.exp that gives the same bits in every JavaScript engine, using only + − × ÷,
 * comparisons and bit access. With k the integer nearest to x / ln 2, e^x = 2^k · e^r where |r| ≤ ½ ln 2, so
 * the series is short. The relative error is below 1e-15; subnormal results are rounded as usual.
 */
export function exp(x: number): number {
  if (x < MIN_EXP_ARGUMENT) return 0
  if (x > MAX_EXP_ARGUMENT) return Number.POSITIVE_INFINITY
  const k = Math.floor(x / (LN2_HIGH + LN2_LOW) + 0.5)
  const r = x - k * LN2_HIGH - k * LN2_LOW
  let sum = 1
  for (let i = EXP_TERMS; i >= 1; i--) sum = 1 + (r * sum) / i
  // Scale in two steps, because 2^k itself may overflow or underflow.
  const half = Math.floor(k / 2)
  return sum * powerOfTwo(half) * powerOfTwo(k - half)
}

/** A DataView has the same byte order on every platform. */
const POWER_BITS = new DataView(new ArrayBuffer(8))

/** 2 to the power of a whole number from −1022 to 1023. */
function powerOfTwo(exponent: number): number {
  POWER_BITS.setUint32(0, (exponent + 1023) << 20)
  return POWER_BITS.getFloat64(0)
}

/** The logarithm to base 2; a power of two gives its exponent exactly. */
export function log2(x: number): number {
  if (!(x > 0 && Number.isFinite(x))) return ln(x)
  const { fraction, exponent } = split(x)
  return exponent + ln(fraction) / (LN2_HIGH + LN2_LOW)
}

/** Above this exponent, repeated squaring loses more precision than the logarithm does. */
const MAX_SQUARED_EXPONENT = 1023

/** Raises to a power. Whole powers and whole roots are exact if a double can hold them. */
export function pow(base: number, exponent: number): number {
  const size = Math.abs(exponent)
  if (Number.isInteger(exponent) && size <= MAX_SQUARED_EXPONENT) {
    let power = 1
    for (let bits = size, square = base; bits > 0; bits >>= 1, square *= square) if (bits & 1) power *= square
    return exponent < 0 ? 1 / power : power
  }
  if (base < 0 && Number.isFinite(base) && size % 1 > 0) return Number.NaN
  if (exponent === 0.5) return Math.sqrt(Math.abs(base))
  // This keeps powers such as 4 ** 1.5 exact.
  const root = Math.sqrt(base)
  if (Number.isSafeInteger(root) && root * root === base && [0.25, 0.5, 0.75].includes(size % 1))
    return pow(root, 2 * exponent)
  const power = exp(exponent * ln(Math.abs(base)))
  const whole = Math.round(power)
  if (size < 1 && Number.isInteger(1 / exponent) && pow(whole, 1 / exponent) === base) return whole
  return base < 0 && size % 2 === 1 ? -power : power
}

export function cbrt(x: number): number {
  return Math.sign(x) * pow(Math.abs(x), 1 / 3)
}

/** π / 2 in two parts, like ln 2. */
const HALF_PI_HIGH = 1.5707963267341256
const HALF_PI_LOW = 6.077100506506192e-11
/** Terms of the series of sine and cosine; up to π / 4, the next one is below 1e-17. */
const SINE_TERMS = 9

export function sin(x: number): number {
  return shiftedSine(x, 0)
}

export function cos(x: number): number {
  return shiftedSine(x, 1)
}

/** sin(x + quarters · π / 2). The error is below 1e-15 up to |x| = 1e6, and grows beyond that. */
function shiftedSine(x: number, quarters: number): number {
  const k = Math.round(x / (HALF_PI_HIGH + HALF_PI_LOW))
  const r = x - k * HALF_PI_HIGH - k * HALF_PI_LOW
  const quadrant = (k + quarters) & 3
  const isSine = quadrant % 2 === 0
  let sum = 1
  for (let n = 2 * SINE_TERMS + Number(isSine); n > 1; n -= 2) sum = 1 - (r * r * sum) / (n * (n - 1))
  const value = isSine ? r * sum : sum
  return quadrant < 2 ? value : -value
}
