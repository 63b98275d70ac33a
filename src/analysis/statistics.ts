/** Summary statistics, and two-sided 90 % confidence intervals for means and for counts of rare events. */

/** Summary statistics of a sample. */
export interface Summary {
  readonly mean: number
  /** The sample standard deviation. */
  readonly sd: number
  readonly quantiles: { readonly p05: number; readonly p50: number; readonly p95: number }
}

/** Summarises a non-empty sample. */
export function summarize(values: Float64Array): Summary {
  const sorted = values.slice().sort()
  const mean = sum(values) / values.length
  const squares = sum(values.map((value) => (value - mean) * (value - mean)))
  const sd = Math.sqrt(squares / Math.max(1, values.length - 1))
  const quantile = (percent: number): number =>
    rounded(sorted[Math.max(0, Math.ceil((values.length * percent) / 100) - 1)] as number)
  return {
    mean: rounded(mean),
    sd: rounded(sd),
    quantiles: { p05: quantile(5), p50: quantile(50), p95: quantile(95) },
  }
}

/** Rounds to six decimals, more than any experiment can resolve. */
export function rounded(value: number): number {
  return Math.round(value * 1e6) / 1e6
}

function sum(values: Float64Array): number {
  return values.reduce((total, value) => total + value, 0)
}

export interface ConfidenceInterval {
  readonly low: number
  readonly high: number
}

/** The 95 % quantile of the normal distribution. */
const Z = 1.6448536269514722
/**
 * The rule of three: if none of N trials had an event, fewer than 3/N of all trials have one, with 95 % confidence
 * (Hanley and Lippman-Hand 1983). That does not bound the mean count, since one trial may have a burst of any size.
 */
const RULE_OF_THREE = 3

/** Returns the 90 % confidence interval of a mean (Student's t), or null for a single sample. */
export function intervalOfMean(mean: number, sd: number, count: number): ConfidenceInterval | null {
  if (count < 2) return null
  const halfWidth = (studentQuantile(count - 1) * sd) / Math.sqrt(count)
  return { low: rounded(mean - halfWidth), high: rounded(mean + halfWidth) }
}

/**
 * Returns the 90 % confidence interval of the mean count of rare events per trial. Independent events are
 * Poisson. Bursts are allowed for by dividing the count by the variance-to-mean ratio.
 */
export function intervalOfCounts(counts: readonly number[]): ConfidenceInterval {
  const all = counts.length
  const total = counts.reduce((sum, count) => sum + count, 0)
  if (total === 0) return { low: 0, high: rounded(RULE_OF_THREE / all) }
  const mean = total / all
  const squares = counts.reduce((sum, count) => sum + (count - mean) * (count - mean), 0)
  const dispersion = Math.max(1, squares / Math.max(1, all - 1) / mean)
  const bursts = total / dispersion
  return {
    low: rounded((poissonBound(bursts, -Z) * dispersion) / all),
    high: rounded((poissonBound(bursts + 1, Z) * dispersion) / all),
  }
}

/** Garwood's exact bounds (1936), in the approximation of Wilson and Hilferty (1931). */
function poissonBound(events: number, z: number): number {
  const root = 1 - 1 / (9 * events) + z / (3 * Math.sqrt(events))
  return events * Math.max(0, root) * Math.max(0, root) * Math.max(0, root)
}

/** The 95 % quantile of Student's t for 1 to 4 degrees of freedom, where the series below is too small. */
const FIRST_QUANTILES = [6.313752, 2.919986, 2.353363, 2.131847]

/** The 95 % quantile of Student's t: Abramowitz and Stegun (1964), 26.7.5. */
function studentQuantile(freedom: number): number {
  const tabulated = FIRST_QUANTILES[freedom - 1]
  if (tabulated !== undefined) return tabulated
  const z2 = Z * Z
  const first = (Z * (z2 + 1)) / 4
  const second = (Z * ((5 * z2 + 16) * z2 + 3)) / 96
  const third = (Z * (((3 * z2 + 19) * z2 + 17) * z2 - 15)) / 384
  return Z + first / freedom + second / freedom ** 2 + third / freedom ** 3
}
