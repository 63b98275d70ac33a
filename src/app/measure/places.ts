/** Where the values of an axis and the steps of a scale are. */
import type { ParameterValue } from '../../core/parameter.ts'

/** Values that reach so far are told apart by how often one is the other. */
const WIDE = 8

/** Whether values are told apart by how often one is the other, and not by how much lies between them. */
export function isLogarithmic(values: readonly ParameterValue[]): boolean {
  const [least = 0] = values
  const most = values.at(-1)
  const isOrdered = values.every((value) => typeof value === 'number')
  return isOrdered && Number(least) > 0 && Number(most) / Number(least) >= WIDE
}

/** Where each value stands, from 0 to 1: by its size, or evenly where it has none. The first and last leave some room. */
export function placesOf(values: readonly ParameterValue[]): readonly number[] {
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

/** How high a chart's values stand. */
export interface ChartScale {
  /** The values that are written beside it. */
  readonly steps: readonly number[]
  /** From 0 to 1. */
  at(value: number): number
}

/** From 0 to a round number that is at least `most`, in about so many steps. */
export function evenScale(most: number, count: number): ChartScale {
  const rough = most / count
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= rough) ?? rough
  const last = Math.ceil(most / step)
  const steps = Array.from({ length: last + 1 }, (_, at) => at * step)
  return { steps, at: (value) => value / (last * step) }
}

/** In powers of ten around what was seen. What never was, 0, stands on the ground, a step below all that was. */
export function powerScale(values: readonly number[]): ChartScale {
  const logs = values.filter((value) => value > 0).map(Math.log10)
  const ground = Math.floor(Math.min(...logs)) - 1
  const last = Math.ceil(Math.max(...logs)) - ground
  const steps = Array.from({ length: last + 1 }, (_, at) => (at === 0 ? 0 : 10 ** (ground + at)))
  return { steps, at: (value) => (value > 0 ? Math.max(0, Math.log10(value) - ground) / last : 0) }
}

/** Round numbers on a logarithmic scale: 1, 2 and 5 of each power of ten between two bounds. */
export function logSteps(from: number, to: number): readonly number[] {
  const first = Math.floor(Math.log10(from))
  const powers = Array.from({ length: Math.ceil(Math.log10(to)) - first + 1 }, (_, at) => 10 ** (first + at))
  return powers
    .flatMap((power) => [1, 2, 5].map((factor) => factor * power))
    .filter((step) => step >= from && step <= to)
}
