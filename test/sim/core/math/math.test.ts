/** Compares ln, log10 and exp with the Math functions, which are accurate to all but the last digit. */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { exp, ln, log10 } from '../../../../src/sim/core/math/math.ts'
import { share } from '../../../support/cases.ts'

const TOLERANCE = 1e-12
/** Far more runs than the other property tests use, because each is cheap. */
const RUNS = share(20_000)

/** Any positive number. Drawing the bits makes small and large magnitudes equally likely. */
const positive = fc.double({ min: 0, minExcluded: true, noNaN: true, noDefaultInfinity: true })
const nearOne = fc.double({ min: -0.5, max: 0.5, noNaN: true }).map((x) => 1 + x * x * x)

function expectClose(found: number, wanted: number, what: string): void {
  const error = Math.abs(found - wanted)
  if (!(error <= TOLERANCE * Math.abs(wanted))) throw new Error(`${what} is ${found} and not ${wanted}`)
}

async function check(numbers: fc.Arbitrary<number>, claim: (x: number) => void): Promise<void> {
  await fc.assert(fc.property(numbers, claim), { numRuns: RUNS })
}

describe('the logarithm', () => {
  test('is accurate to 1e-12 for every positive number', async () => {
    await check(positive, (x) => expectClose(ln(x), Math.log(x), `ln ${x}`))
    await check(positive, (x) => expectClose(log10(x), Math.log10(x), `log10 ${x}`))
  })

  test('keeps the exact bits that published runs depend on', () => {
    expect([1e-310, 0.3, 1.4, 1.5, 2.9, 7, 1e9].map(ln)).toEqual([
      -713.8013788281542, -1.2039728043259361, 0.33647223662121284, 0.4054651081081644, 1.0647107369924282,
      1.9459101490553132, 20.72326583694641,
    ])
  })

  test('keeps full precision near 1', async () => {
    await check(nearOne, (x) => expectClose(ln(x), Math.log(x), `ln ${x}`))
    await check(nearOne, (x) => expectClose(log10(x), Math.log10(x), `log10 ${x}`))
  })

  test('is accurate at all powers of two, from the smallest to the largest', () => {
    for (let exponent = -1074; exponent <= 1023; exponent++) {
      const x = 2 ** exponent
      expectClose(ln(x), Math.log(x), `ln 2^${exponent}`)
      expectClose(log10(x), Math.log10(x), `log10 2^${exponent}`)
    }
    for (const x of [Number.MIN_VALUE, 3 * Number.MIN_VALUE, 2.2250738585072014e-308, Number.MAX_VALUE])
      expectClose(ln(x), Math.log(x), `ln ${x}`)
    for (const x of [Math.SQRT2, Math.SQRT1_2, 1 + Number.EPSILON, 1 - Number.EPSILON / 2])
      expectClose(ln(x), Math.log(x), `ln ${x}`)
  })

  test('is accurate to 2e-15 at the range reduction boundaries', () => {
    for (const x of [0.71, 0.72, 1.4, 1.42, 1.5, 1.6, 1.7, 1.9, 2.8, 2.9])
      expect(Math.abs(ln(x) / Math.log(x) - 1), `ln ${x}`).toBeLessThan(2e-15)
  })

  test('handles the edge cases', () => {
    for (const logarithm of [ln, log10]) {
      expect(logarithm(1)).toBe(0)
      expect(logarithm(0)).toBe(Number.NEGATIVE_INFINITY)
      expect(logarithm(-0)).toBe(Number.NEGATIVE_INFINITY)
      expect(logarithm(Number.POSITIVE_INFINITY)).toBe(Number.POSITIVE_INFINITY)
      for (const x of [-1, Number.NEGATIVE_INFINITY, Number.NaN]) expect(logarithm(x)).toBeNaN()
    }
  })

  test('to base 10 is exact at exactly representable powers of ten', () => {
    for (let exponent = 0; exponent <= 22; exponent++) expect(log10(Number(`1e${exponent}`))).toBe(exponent)
  })
})

describe('the exponential function', () => {
  test('is accurate to 1e-12 for normal results', async () => {
    await check(fc.double({ min: -708, max: 709, noNaN: true }), (x) =>
      expectClose(exp(x), Math.exp(x), `exp ${x}`),
    )
    await check(fc.double({ min: -1, max: 1, noNaN: true }), (x) =>
      expectClose(exp(x), Math.exp(x), `exp ${x}`),
    )
  })

  test('is accurate to the last digit for subnormal results', () =>
    check(fc.double({ min: -746, max: -708, noNaN: true }), (x) => {
      const wanted = Math.exp(x)
      const error = Math.abs(exp(x) - wanted)
      expect(error).toBeLessThanOrEqual(Math.max(Number.MIN_VALUE, TOLERANCE * wanted))
    }))

  test('handles the edge cases', () => {
    expect(exp(0)).toBe(1)
    expect(exp(-0)).toBe(1)
    expect(exp(Number.POSITIVE_INFINITY)).toBe(Number.POSITIVE_INFINITY)
    expect(exp(710)).toBe(Number.POSITIVE_INFINITY)
    expect(exp(Number.NEGATIVE_INFINITY)).toBe(0)
    expect(exp(-746)).toBe(0)
    expect(exp(Number.NaN)).toBeNaN()
  })

  test('keeps the exact bits that published runs depend on', () => {
    expect([-740, -20.5, -0.3, 0.1, 2.5, 700].map(exp)).toEqual([
      4.2e-322, 1.2501528663867428e-9, 0.7408182206817179, 1.1051709180756477, 12.182493960703473,
      1.0142320547350045e304,
    ])
  })

  test('inverts the logarithm', () =>
    check(fc.double({ min: 1e-300, max: 1e300, noNaN: true }), (x) =>
      expectClose(exp(ln(x)), x, `exp ln ${x}`),
    ))
})
