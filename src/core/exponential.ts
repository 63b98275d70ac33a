/** The exponential function. */

import { LN2_HIGH, LN2_LOW } from './logarithm.ts'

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
