/** Fits measured spread times to the logarithm of n, for cases that have no theory. */
import type { SweepPlan } from '../../lab/sweep/plan.ts'
import type { Row } from '../../lab/sweep/table.ts'

/** `first + each · log₂ n`. */
export interface LogFit {
  readonly intercept: number
  readonly slope: number
}

/** Two parameters fit any two points. */
const MIN_POINTS = 3

/**
 * Fits each line's means by least squares; null if there are too few points or the sweep is not spread time over
 * node count.
 */
export function logFitsOf({ measure, across }: SweepPlan, rows: readonly Row[]): readonly (LogFit | null)[] {
  const count = across.values.length
  const lines = Array.from({ length: rows.length / count }, (_, line) =>
    rows.slice(line * count, (line + 1) * count),
  )
  const isOfNodes = measure.name === 'spreading' && across.name === 'nodes'
  return lines.map((own) => {
    const points = own.flatMap(({ across: nodes, mean }) =>
      mean === null ? [] : [{ x: Math.log2(Number(nodes)), y: mean }],
    )
    return isOfNodes && points.length >= MIN_POINTS ? leastSquares(points) : null
  })
}

/** Evaluates the fit at each measured cell. It does not extrapolate. */
export function fittedValues(
  growth: readonly (LogFit | null)[],
  rows: readonly Row[],
): readonly (number | null)[] {
  const count = rows.length / growth.length
  return rows.map(({ across: nodes, mean }, at) => {
    const line = growth[Math.floor(at / count)] ?? null
    return mean === null ? null : line && line.intercept + line.slope * Math.log2(Number(nodes))
  })
}

function leastSquares(points: readonly { readonly x: number; readonly y: number }[]): LogFit {
  const meanOf = (values: readonly number[]): number =>
    values.reduce((sum, value) => sum + value, 0) / values.length
  const x = meanOf(points.map((point) => point.x))
  const y = meanOf(points.map((point) => point.y))
  const covariance = meanOf(points.map((point) => (point.x - x) * (point.y - y)))
  const slope = covariance / meanOf(points.map((point) => (point.x - x) ** 2))
  return { intercept: y - slope * x, slope }
}
