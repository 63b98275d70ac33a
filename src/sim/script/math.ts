/** The functions of Math that only scripts need. Like those in `core/math.ts`, they give the same bits in every engine. */
import { exp, ln } from '../core/math/math.ts'

// biome-ignore lint/nursery/noJsRestrictedProperties: constants are the same in every engine.
const PI = Math.PI
/** Terms of the series of the arctangent; up to tan(π / 8), the next one is below 1e-17. */
const ATAN_TERMS = 21
/** Above this, x² ± 1 rounds to x². */
const LARGE = 1e9

export function atan(x: number): number {
  if (Math.abs(x) > 1) return (Math.sign(x) * PI) / 2 - atan(1 / x)
  // Halving the angle shortens the series.
  const half = x / (1 + Math.sqrt(1 + x * x))
  let sum = 0
  for (let i = ATAN_TERMS; i >= 0; i--) sum = 1 / (2 * i + 1) - half * half * sum
  return 2 * half * sum
}

export function atan2(y: number, x: number): number {
  if (!Number.isFinite(x) && !Number.isFinite(y)) return atan2(Math.sign(y), Math.sign(x))
  const angle = y === 0 ? y : atan(y / x)
  if (!isNegative(x)) return angle
  return isNegative(y) ? angle - PI : angle + PI
}

function isNegative(x: number): boolean {
  return x < 0 || Object.is(x, -0)
}

export function asin(x: number): number {
  return atan(x / Math.sqrt((1 - x) * (1 + x)))
}

export function acos(x: number): number {
  return 2 * atan(Math.sqrt((1 - x) / (1 + x)))
}

/** ln(1 + x). The quotient cancels the rounding error of the sum. */
export function log1p(x: number): number {
  const sum = 1 + x
  return sum === 1 || sum === Number.POSITIVE_INFINITY ? x : ln(sum) * (x / (sum - 1))
}

/** e^x − 1. The quotient cancels the rounding error of the power. */
export function expm1(x: number): number {
  const power = exp(x)
  if (Math.abs(x) > 1) return power - 1
  return power === 1 ? x : (power - 1) * (x / ln(power))
}

export function sinh(x: number): number {
  return (expm1(x) - expm1(-x)) / 2
}

export function cosh(x: number): number {
  return (exp(x) + exp(-x)) / 2
}

export function tanh(x: number): number {
  const decay = expm1(-2 * Math.abs(x))
  return (Math.sign(x) * -decay) / (decay + 2)
}

export function asinh(x: number): number {
  if (x < 0) return -asinh(-x)
  return x > LARGE ? ln(x) + ln(2) : log1p(x + (x * x) / (1 + Math.sqrt(1 + x * x)))
}

export function acosh(x: number): number {
  return asinh(Math.sqrt(x - 1) * Math.sqrt(x + 1))
}

export function atanh(x: number): number {
  return (log1p(x) - log1p(-x)) / 2
}
