import { clockAt, firstTickAfter, NEVER, type TimeBase } from './clock.ts'
import type { NodeClock } from './node-clock.ts'
import type { ActiveFault } from './span.ts'

/** A clock for measuring durations. */
export type MonotonicClock = Pick<NodeClock, 'at' | 'tickAfter'>

/** From `fromTick` on, the clock advances from `fromMs` at `speed` thousandths of the true rate. */
interface Segment {
  readonly fromTick: number
  readonly fromMs: number
  readonly speed: number
}

const TRUE_SPEED = 1000

/**
 * Creates a node's monotonic clock, which can drift but cannot be set and never goes back. As in real failure
 * detectors, timeouts measured with it are unaffected by a step of the wall clock.
 */
export function createMonotonicClock(
  spans: readonly ActiveFault[],
  node: number,
  pace: TimeBase,
): MonotonicClock {
  const drifts = spans.flatMap(({ fault, action, from, until }) =>
    fault.question === 'clock' && fault.node(action) === node && fault.drift && until > from
      ? [{ from, until, ppt: fault.drift(action) }]
      : [],
  )
  if (drifts.length === 0)
    return { at: (tick) => clockAt(tick, pace), tickAfter: (ms) => firstTickAfter(ms, pace) }

  const segments: Segment[] = [{ fromTick: 0, fromMs: 0, speed: TRUE_SPEED }]
  const readingIn = ({ fromTick, fromMs, speed }: Segment, tick: number): number =>
    fromMs + Math.floor(((clockAt(tick, pace) - clockAt(fromTick, pace)) * speed) / TRUE_SPEED)
  const at = (tick: number): number => readingIn(segmentAt(tick), tick)
  const segmentAt = (tick: number): Segment =>
    segments.findLast(({ fromTick }) => fromTick <= tick) as Segment

  const changes = [...new Set(drifts.flatMap(({ from, until }) => [from, until]))].sort((a, b) => a - b)
  for (const fromTick of changes.filter((change) => change < NEVER)) {
    let speed = TRUE_SPEED
    for (const { from, until, ppt } of drifts) if (fromTick >= from && fromTick < until) speed += ppt
    segments.push({ fromTick, fromMs: at(fromTick), speed: Math.max(0, speed) })
  }

  return {
    at,
    tickAfter(ms, now) {
      const segment = segmentAt(now)
      const { fromTick, fromMs, speed } = segment
      if (fromMs > ms) return fromTick
      if (speed === 0) return NEVER
      const neededMs = Math.ceil(((ms + 1 - fromMs) * TRUE_SPEED) / speed)
      return firstTickAfter(clockAt(fromTick, pace) + neededMs - 1, pace)
    },
  }
}
