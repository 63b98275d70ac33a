import { expect, test } from 'vitest'
import { createPaceMeter } from '../../../src/run/player/pace-meter.ts'

function playedAt(perSecond: number, asked: number) {
  const meter = createPaceMeter()
  for (let frame = 0; frame < 200; frame++) meter.note(16, (16 / 1000) * perSecond, asked)
  return meter
}

test('a run that is played as fast as was asked for has nothing to say', () => {
  expect(playedAt(2, 2).reachedPerSecond).toBeNull()
  expect(playedAt(1.9, 2).reachedPerSecond).toBeNull()
  expect(playedAt(40, Number.POSITIVE_INFINITY).reachedPerSecond).toBeNull()
})

test('a run that is slower says how fast it is, until it rests', () => {
  const meter = playedAt(0.78, 2)
  expect(meter.reachedPerSecond).toBe(0.8)
  meter.rest()
  expect(meter.reachedPerSecond).toBeNull()
})

test('a little less than was asked for is not worth a word, and a second is no pause', () => {
  const reached = (elapsedMs: number, rounds: number) => {
    const meter = createPaceMeter()
    for (let elapsed = 0; elapsed < 2000; elapsed += elapsedMs) meter.note(elapsedMs, rounds, 4)
    return meter.reachedPerSecond
  }
  expect([reached(500, 1.72), reached(500, 1.68)]).toEqual([null, 3.4])
  expect([reached(1000, 1), reached(1001, 1)]).toEqual([1, null])
})

test('another wish is measured anew', () => {
  const meter = playedAt(0.78, 2)
  meter.note(16, 0.01, 0.5)
  expect(meter.reachedPerSecond).toBeNull()
})

test('a picture that was kept waiting in a hidden tab makes nothing slower', () => {
  const meter = createPaceMeter()
  for (let i = 0; i < 9; i++) meter.note(60_000, 0.2, 2)
  expect(meter.reachedPerSecond).toBeNull()
})

test('a pace is told of two seconds, and of none that were before a rest', () => {
  const meter = createPaceMeter()
  const note = () => meter.note(500, 0.4, 2)
  for (const _ of [0, 1, 2]) note()
  expect(meter.reachedPerSecond).toBeNull()
  note()
  expect(meter.reachedPerSecond).toBe(0.8)
  for (const _ of [0, 1, 2]) note()
  meter.rest()
  for (const _ of [0, 1, 2]) note()
  expect(meter.reachedPerSecond).toBeNull()
  note()
  expect(meter.reachedPerSecond).toBe(0.8)
})
