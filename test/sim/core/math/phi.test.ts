import { describe, expect, test } from 'vitest'
import {
  exceedsPhiThreshold,
  normalCdf,
  normalPhi,
  type PhiRules,
  phiOf,
  scaledPhi,
} from '../../../../src/sim/core/math/phi.ts'
import {
  type Arrivals,
  addInterval,
  clearIntervals,
  emptyArrivals,
  meanMs,
  phiAt,
  recordArrival,
  sdMs,
} from '../../../../src/sim/protocols/phi/arrivals.ts'

const PEKKO: PhiRules = {
  form: 'pekko',
  threshold: 8,
  window: 1000,
  estimateMs: 1000,
  maxIntervalMs: 0,
  minSdMs: 100,
  pauseMs: 3000,
}
const CASSANDRA: PhiRules = { ...PEKKO, form: 'cassandra', estimateMs: 2000, maxIntervalMs: 2000 }
const CHITCHAT: PhiRules = { ...PEKKO, form: 'chitchat', estimateMs: 5000, maxIntervalMs: 10_000 }

/** A member with heartbeats at these times. */
function arrivalsAt(rules: PhiRules, ...times: number[]): Arrivals {
  const arrivals = emptyArrivals()
  for (const nowMs of times) recordArrival(arrivals, nowMs, rules)
  return arrivals
}

/** Returns the first millisecond after the last heartbeat at which the member is convicted. */
function goneAfter(arrivals: Arrivals, rules: PhiRules): number {
  let elapsedMs = 0
  while (!exceedsPhiThreshold(phiAt(arrivals, (arrivals.lastMs as number) + elapsedMs, rules), rules))
    elapsedMs++
  return elapsedMs
}

const everySecond = Array.from({ length: 1200 }, (_, i) => i * 1000)

describe('in the form of Pekko, φ', () => {
  test.each([
    [1000, 0.301],
    [1100, 0.8],
    [1200, 1.643],
    [1300, 2.91],
    [1400, 4.737],
    [1500, 7.3],
    [1600, 10.78],
    [1700, 15.37],
  ])('after %i ms, for a mean of 1000 and an sd of 100, is %d', (elapsedMs, phi) =>
    expect(Math.abs(normalPhi(elapsedMs, 1000, 100) - phi)).toBeLessThan(phi > 10 ? 0.01 : 0.001),
  )

  test('reaches 8 after 5.226 sd', () => {
    expect(normalPhi(5.2255, 0, 1)).toBeLessThan(8)
    expect(normalPhi(5.2265, 0, 1)).toBeGreaterThan(8)
  })

  test('convicts a steady member 4.523 s after its last heartbeat, and with an sd of 250 ms after 5.31 s', () => {
    expect(goneAfter(arrivalsAt(PEKKO, ...everySecond), PEKKO)).toBe(4523)
    const unsteady = everySecond.map((ms, i) => ms + (i % 2 === 0 ? 125 : -125))
    const arrivals = arrivalsAt(PEKKO, ...unsteady)
    expect(sdMs(arrivals)).toBeCloseTo(250, 0)
    expect(Math.abs(goneAfter(arrivals, PEKKO) - 5310)).toBeLessThan(10)
  })

  test('is 0 before the first heartbeat, and infinite after a very long time', () => {
    expect(phiAt(emptyArrivals(), 5000, PEKKO)).toBe(0)
    expect(phiAt(arrivalsAt(PEKKO, ...everySecond), 1e9, PEKKO)).toBe(Number.POSITIVE_INFINITY)
  })

  test('uses the initial estimate after one heartbeat', () => {
    expect(arrivalsAt(PEKKO, 0).intervals).toEqual([750, 1250])
    expect(arrivalsAt({ ...PEKKO, estimateMs: 1001 }, 0).intervals).toEqual([751, 1251])
  })

  test('does not record the interval of an outage', () => {
    const arrivals = arrivalsAt(PEKKO, 0, 1000, 2000)
    recordArrival(arrivals, 100_000, PEKKO)
    recordArrival(arrivals, 101_000, PEKKO)
    expect(arrivals.intervals).toEqual([750, 1250, 1000, 1000, 1000])
  })
})

describe('in the form of Cassandra, φ', () => {
  test('is measured in means, and convicts after 18.42 of them', () => {
    const arrivals = arrivalsAt({ ...CASSANDRA, window: 1000 }, ...everySecond)
    expect(meanMs(arrivals, CASSANDRA)).toBe(1000)
    expect(phiAt(arrivals, 1_199_000 + 5000, CASSANDRA)).toBe(5)
    expect(goneAfter(arrivals, CASSANDRA)).toBe(18_421)
    expect(scaledPhi(Math.LN10, 'cassandra')).toBeCloseTo(1, 12)
  })

  test('starts with two intervals, and does not record overlong ones', () => {
    const arrivals = arrivalsAt(CASSANDRA, 0, 1000, 4001, 6001)
    expect(arrivals.intervals).toEqual([2000, 1000, 2000])
    expect(phiAt(emptyArrivals(), 5000, CASSANDRA)).toBeNull()
    expect(exceedsPhiThreshold(null, CASSANDRA)).toBe(false)
  })

  // ArrivalWindowTest.testWithNanoTime
  test('matches Cassandra’s own test for a window of four', () => {
    const rules = { ...CASSANDRA, window: 4 }
    const arrivals = arrivalsAt(rules, 111, 222, 333, 444, 555)
    expect(phiAt(arrivals, 666, rules)).toBeCloseTo(1, 2)
    expect(phiAt(arrivals, 3000, rules)).toBeCloseTo(22.03, 2)
  })
})

describe('in the form of chitchat, φ', () => {
  test('is measured in smoothed means, and convicts after 8 of them', () => {
    const arrivals = arrivalsAt(CHITCHAT, 0, 1000, 3000)
    expect(meanMs(arrivals, CHITCHAT)).toBe((3000 + 5 * 5000) / 7)
    expect(goneAfter(arrivals, CHITCHAT)).toBe(32_001)
  })

  test('is null before the first interval, and the member counts as dead', () => {
    const arrivals = arrivalsAt(CHITCHAT, 0)
    expect(phiAt(arrivals, 1, CHITCHAT)).toBeNull()
    expect(exceedsPhiThreshold(null, CHITCHAT)).toBe(true)
    recordArrival(arrivals, 1000, CHITCHAT)
    expect(exceedsPhiThreshold(phiAt(arrivals, 1000, CHITCHAT), CHITCHAT)).toBe(false)
    clearIntervals(arrivals)
    expect(exceedsPhiThreshold(phiAt(arrivals, 1000, CHITCHAT), CHITCHAT)).toBe(true)
  })

  test('does not record intervals over ten seconds', () =>
    expect(arrivalsAt(CHITCHAT, 0, 10_000, 20_001).intervals).toEqual([10_000]))
})

describe('the sampling window', () => {
  test('evicts the oldest interval', () => {
    const arrivals = emptyArrivals()
    for (const interval of [1, 2, 3, 4, 5, 6, 7]) addInterval(arrivals, interval, { window: 3 })
    expect(meanMs(arrivals, PEKKO)).toBe(6)
    expect(sdMs(arrivals)).toBeCloseTo(Math.sqrt(2 / 3), 12)
    expect([...arrivals.intervals].sort()).toEqual([5, 6, 7])
  })

  test('has a positive mean even if all heartbeats arrive at once', () => {
    const rules = { ...CASSANDRA, window: 2 }
    expect(phiOf(1, meanMs(arrivalsAt(rules, 5, 5, 5), rules), 0, rules)).toBeGreaterThan(0)
  })
})

test('the logistic approximation matches the normal CDF to three decimals, and φ is its tail', () => {
  const table = [
    [-2, 0.0228],
    [-1, 0.1587],
    [0, 0.5],
    [1, 0.8413],
    [2, 0.9772],
    [3, 0.9987],
  ] as const
  for (const [deviations, share] of table) {
    const found = normalCdf(1000 + 50 * deviations, 1000, 50)
    expect(Math.abs(found - share)).toBeLessThan(0.0005)
    expect(10 ** -normalPhi(1000 + 50 * deviations, 1000, 50)).toBeCloseTo(1 - found, 10)
  }
})
