/** Axis positions and scale ticks for the experiment charts. */
import type { ParameterValue } from '../../sim/core/parameter.ts'

/** From this ratio of last to first value, an axis is logarithmic. */
const LOG_AXIS_RATIO = 8

/** Whether these values get a logarithmic axis. */
export function isLogarithmic(values: readonly ParameterValue[]): boolean {
  const [lowest = 0] = values
  const max = values.at(-1)
  const isOrdered = values.every((value) => typeof value === 'number')
  return isOrdered && Number(lowest) > 0 && Number(max) / Number(lowest) >= LOG_AXIS_RATIO
}

/**
 * Returns each value's position from 0 to 1, with a margin at both ends. Non-numeric values are spaced
 * evenly.
 */
export function axisPositionsOf(values: readonly ParameterValue[]): readonly number[] {
  const numbers = values.filter((value) => typeof value === 'number')
  const isOrdered = numbers.length === values.length && numbers.length > 1
  const sizes = isOrdered
    ? isLogarithmic(values)
      ? numbers.map(Math.log)
      : numbers
    : values.map((_, at) => at)
  const [first = 0] = sizes
  const span = (sizes.at(-1) ?? 0) - first
  return sizes.map((size) => 0.06 + 0.88 * (span === 0 ? 0.5 : (size - first) / span))
}

/** A vertical scale. */
export interface ChartScale {
  /** The tick values. */
  readonly steps: readonly number[]
  /** Maps a value to the range 0 to 1. */
  at(value: number): number
}

/** Returns a linear scale with about `count` ticks, from 0 to a round number at or above the maximum. */
export function linearChartScale(max: number, count: number): ChartScale {
  const rough = max / count
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= rough) ?? rough
  const last = Math.ceil(max / step)
  const steps = Array.from({ length: last + 1 }, (_, at) => at * step)
  return { steps, at: (value) => value / (last * step) }
}

/** Returns a scale in powers of ten around the values. Zero sits on the baseline, one step below the rest. */
export function logChartScale(values: readonly number[]): ChartScale {
  const logs = values.filter((value) => value > 0).map(Math.log10)
  const baseline = Math.floor(Math.min(...logs)) - 1
  const last = Math.ceil(Math.max(...logs)) - baseline
  const steps = Array.from({ length: last + 1 }, (_, at) => (at === 0 ? 0 : 10 ** (baseline + at)))
  return { steps, at: (value) => (value > 0 ? Math.max(0, Math.log10(value) - baseline) / last : 0) }
}

/** Returns the ticks 1, 2 and 5 of each power of ten between two bounds. */
export function logTicks(from: number, to: number): readonly number[] {
  const first = Math.floor(Math.log10(from))
  const powers = Array.from({ length: Math.ceil(Math.log10(to)) - first + 1 }, (_, at) => 10 ** (first + at))
  return powers
    .flatMap((power) => [1, 2, 5].map((factor) => factor * power))
    .filter((step) => step >= from && step <= to)
}
