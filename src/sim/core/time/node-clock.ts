/** A node's wall clock and monotonic clock, with the scenario's clock faults applied. */

import type { ActiveFault } from '../actions/active-fault.ts'
import { clockAt, firstTickAfter, NEVER, type TimeBase } from './clock.ts'

/** A node's wall clock, in whole ms. */
export interface NodeClock {
  at(tick: number): number
  /**
   * Returns the first tick, possibly in the past, at which the clock reads more than `ms` if it keeps running
   * as it does at `now`. A node cannot foresee clock faults, so it is woken at each one and asks again.
   */
  tickAfter(ms: number, now: number): number
  /**
   * Returns the highest reading so far, advanced to `tick`, even if the clock has since been set back. It
   * exceeds anything that an earlier process counted up from its own start, in rounds or in ms.
   */
  latest(tick: number): number
  /** Returns the first tick after `tick` at which a clock fault starts or ends, or NEVER. */
  nextChange(tick: number): number
}

/** Creates a node's wall clock from the scenario's faults. */
export function createNodeClock(
  activeFaults: readonly ActiveFault[],
  node: number,
  timeBase: TimeBase,
): NodeClock {
  const clockFaults = activeFaults.filter(
    ({ fault, action, from, until }) =>
      fault.category === 'clock' && fault.node(action) === node && until > from,
  )
  if (clockFaults.length === 0)
    return {
      at: (tick) => clockAt(tick, timeBase),
      tickAfter: (ms) => firstTickAfter(ms, timeBase),
      latest: (tick) => clockAt(tick, timeBase),
      nextChange: () => NEVER,
    }
  const changes = [...new Set(clockFaults.flatMap(({ from, until }) => [from, until]))].sort((a, b) => a - b)

  /** The last clock change at or before `tick`. */
  const lastChange = (tick: number): number => changes.findLast((change) => change <= tick) ?? 0
  /** The reading at `tick` under the faults that are active at `now`. */
  const rawAt = (tick: number, now: number): number => {
    const trueMs = clockAt(tick, timeBase)
    let ms = trueMs
    for (const { fault, action, from, until } of clockFaults)
      if (fault.category === 'clock' && now >= from && now < until)
        ms += fault.aheadMs(action, trueMs - clockAt(from, timeBase))
    return ms
  }
  /** Between two changes the clock never runs backward; it stops instead. */
  const readingAt = (tick: number, now: number): number =>
    Math.max(rawAt(tick, now), rawAt(lastChange(now), now))

  return {
    at: (tick) => readingAt(tick, tick),
    latest: (tick) =>
      changes
        .filter((change) => change > 0 && change <= tick)
        .map(
          (change) =>
            readingAt(change - 1, change - 1) + clockAt(tick, timeBase) - clockAt(change - 1, timeBase),
        )
        .reduce((latest, reading) => Math.max(latest, reading), readingAt(tick, tick)),
    tickAfter(ms, now) {
      let low = lastChange(now)
      if (readingAt(low, now) > ms) return low
      let high = NEVER
      if (readingAt(high, now) <= ms) return NEVER
      while (high - low > 1) {
        const middle = low + Math.floor((high - low) / 2)
        if (readingAt(middle, now) > ms) high = middle
        else low = middle
      }
      return high
    },
    nextChange: (tick) => changes.find((change) => change > tick) ?? NEVER,
  }
}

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
  activeFaults: readonly ActiveFault[],
  node: number,
  timeBase: TimeBase,
): MonotonicClock {
  const drifts = activeFaults.flatMap(({ fault, action, from, until }) =>
    fault.category === 'clock' && fault.node(action) === node && fault.drift && until > from
      ? [{ from, until, ppt: fault.drift(action) }]
      : [],
  )
  if (drifts.length === 0)
    return { at: (tick) => clockAt(tick, timeBase), tickAfter: (ms) => firstTickAfter(ms, timeBase) }

  const segments: Segment[] = [{ fromTick: 0, fromMs: 0, speed: TRUE_SPEED }]
  const readingIn = ({ fromTick, fromMs, speed }: Segment, tick: number): number =>
    fromMs + Math.floor(((clockAt(tick, timeBase) - clockAt(fromTick, timeBase)) * speed) / TRUE_SPEED)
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
      return firstTickAfter(clockAt(fromTick, timeBase) + neededMs - 1, timeBase)
    },
  }
}
