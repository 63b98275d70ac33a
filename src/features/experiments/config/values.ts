/** Reads numbers and durations by each system's rules. */
import type { Setting, System } from '../advisor/systems.ts'

const GO_UNITS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
}
const HOCON_UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(ns|nanos?|nanoseconds?)$/, 1e-6],
  [/^(us|micros?|microseconds?)$/, 1e-3],
  [/^(|ms|millis?|milliseconds?)$/, 1],
  [/^(s|seconds?)$/, 1000],
  [/^(m|minutes?)$/, 60_000],
  [/^(h|hours?)$/, 3_600_000],
  [/^(d|days?)$/, 86_400_000],
]
const MAX_VALUE_LENGTH = 40

/** Reads a value as the system does, with times in ms; null if the system would reject it. */
export function parseValue({ id }: System, { unit }: Setting, text: string): number | null {
  if (text.length > MAX_VALUE_LENGTH) return null
  if (unit === 'decimal') return /^-?\d+(\.\d*)?$/.test(text) ? Number(text) : null
  if (unit === 'count' || id === 'redis') return /^-?\d+$/.test(text) ? Number(text) : null
  const tidy = (ms: number): number => Number(ms.toFixed(6))
  if (id === 'pekko' || id === 'akka') {
    const [, amount, name = '?'] = /^(-?\d+(?:\.\d+)?) *([a-z]*)$/.exec(text) ?? []
    const factor = HOCON_UNITS.find(([pattern]) => pattern.test(name))?.[1]
    return factor === undefined ? null : tidy(Number(amount) * factor)
  }
  if (text === '0') return 0
  // Go's durations end at hours, but Alertmanager's flag library adds days and weeks.
  if (id !== 'alertmanager' && /[dw]/.test(text)) return null
  const parts = [...text.matchAll(/(\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h|d|w)/gy)]
  if (text === '' || parts.map(([part]) => part).join('') !== text) return null
  return tidy(parts.reduce((sum, [, amount, name = '']) => sum + Number(amount) * (GO_UNITS[name] ?? 0), 0))
}
