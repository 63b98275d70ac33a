/** Decimal fractions, which binary floating point holds only approximately. */

/** Removes the binary error of a calculation: 0.07 × 100 is 7, not 7.000000000000001. */
export function withoutBinaryError(value: number): number {
  return Number(value.toPrecision(14))
}

/** Rounds to a number of decimals. */
export function roundTo(value: number, decimals = 0): number {
  return Number(value.toFixed(decimals))
}

/** Whether a value has at most this many decimals. A whole number must be exact; a fraction cannot be. */
export function fitsDecimals(value: number, decimals = 0): boolean {
  return decimals === 0 ? Number.isInteger(value) : roundTo(value, decimals) === withoutBinaryError(value)
}

/** The smallest positive number with this many decimals. */
export function smallestStep(decimals = 0): number {
  return Number(`1e-${decimals}`)
}
