import { describe, expect, test } from 'vitest'
import { type Checkpoint, createCheckpoints } from '../../../../src/sim/engine/traced/checkpoint.ts'

const at = (now: number): Checkpoint => ({
  coordinator: { now, digest: { high: 0, low: 0 }, nodes: [], traffic: { pending: [], waiting: [] } },
  hosts: [],
  memories: [],
})
const nearest = (checkpoints: ReturnType<typeof createCheckpoints>, tick: number) =>
  checkpoints.nearest(tick)?.coordinator.now

describe('checkpoints', () => {
  test('return the latest one at or before a tick', () => {
    const checkpoints = createCheckpoints(12)
    expect(nearest(checkpoints, 5)).toBe(undefined)
    for (const now of [10, 20, 30]) checkpoints.add(at(now))
    expect([9, 10, 19, 20, 99].map((tick) => nearest(checkpoints, tick))).toEqual([undefined, 10, 10, 20, 30])
  })

  test('can be discarded after a tick', () => {
    const checkpoints = createCheckpoints(12)
    for (const now of [10, 20, 30]) checkpoints.add(at(now))
    checkpoints.cut(20)
    expect(nearest(checkpoints, 99)).toBe(20)
  })

  test('are limited to about twenty for 256 nodes, to fit a browser’s memory', () => {
    const checkpoints = createCheckpoints(256)
    for (let now = 10; now <= 210; now += 10) checkpoints.add(at(now))
    const stay = () => [10, 20, 30, 40].map((tick) => nearest(checkpoints, tick))
    expect(stay()).toEqual([10, 20, 30, 40])
    checkpoints.add(at(220))
    expect(stay()).toEqual([10, 10, 30, 30])
  })

  test('are thinned in a long run: the first stays, the newest are dense, and the count is bounded', () => {
    // With so many nodes only eight fit.
    const checkpoints = createCheckpoints(4096)
    for (let now = 10; now <= 10_000; now += 10) checkpoints.add(at(now))
    expect(nearest(checkpoints, 5000)).not.toBe(undefined)
    expect(nearest(checkpoints, 10)).toBe(10)
    expect(nearest(checkpoints, 9999)).toBe(9990)
    const stored = new Set<number | undefined>()
    for (let tick = 10; tick <= 10_000; tick += 10) stored.add(nearest(checkpoints, tick))
    expect(stored.size).toBeLessThanOrEqual(8)
    expect(stored.size).toBeGreaterThan(3)
  })
})

test('the ninth checkpoint of a large cluster thins the older half and keeps the newer half', () => {
  const checkpoints = createCheckpoints(4096)
  const ticks = [0, 1, 2, 3, 4, 5, 6, 7, 8]
  for (const now of ticks) checkpoints.add(at(now))
  expect(ticks.map((tick) => nearest(checkpoints, tick))).toEqual([0, 0, 2, 2, 4, 5, 6, 7, 8])
})
