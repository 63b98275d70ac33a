import { expect, test } from 'vitest'
import { createSpeedMeter } from '../../../src/session/player/playback-loop.ts'

function playedAt(perSecond: number, asked: number) {
  const meter = createSpeedMeter()
  for (let frame = 0; frame < 200; frame++) meter.note(16, (16 / 1000) * perSecond, asked)
  return meter
}

test('nothing is reported while playback keeps up', () => {
  expect(playedAt(2, 2).reachedPerSecond).toBeNull()
  expect(playedAt(1.9, 2).reachedPerSecond).toBeNull()
  expect(playedAt(40, Number.POSITIVE_INFINITY).reachedPerSecond).toBeNull()
})

test('slower playback reports its speed until reset', () => {
  const meter = playedAt(0.78, 2)
  expect(meter.reachedPerSecond).toBe(0.8)
  meter.reset()
  expect(meter.reachedPerSecond).toBeNull()
})

test('a small shortfall is not reported, and a one-second gap still counts', () => {
  const reached = (elapsedMs: number, rounds: number) => {
    const meter = createSpeedMeter()
    for (let elapsed = 0; elapsed < 2000; elapsed += elapsedMs) meter.note(elapsedMs, rounds, 4)
    return meter.reachedPerSecond
  }
  expect([reached(500, 1.72), reached(500, 1.68)]).toEqual([null, 3.4])
  expect([reached(1000, 1), reached(1001, 1)]).toEqual([1, null])
})

test('a new requested speed restarts the measurement', () => {
  const meter = playedAt(0.78, 2)
  meter.note(16, 0.01, 0.5)
  expect(meter.reachedPerSecond).toBeNull()
})

test('a frame delayed in a hidden tab does not lower the speed', () => {
  const meter = createSpeedMeter()
  for (let i = 0; i < 9; i++) meter.note(60_000, 0.2, 2)
  expect(meter.reachedPerSecond).toBeNull()
})

test('the speed is averaged over two seconds since the last reset', () => {
  const meter = createSpeedMeter()
  const note = () => meter.note(500, 0.4, 2)
  for (const _ of [0, 1, 2]) note()
  expect(meter.reachedPerSecond).toBeNull()
  note()
  expect(meter.reachedPerSecond).toBe(0.8)
  for (const _ of [0, 1, 2]) note()
  meter.reset()
  for (const _ of [0, 1, 2]) note()
  expect(meter.reachedPerSecond).toBeNull()
  note()
  expect(meter.reachedPerSecond).toBe(0.8)
})
