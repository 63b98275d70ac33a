import { expect, test } from 'vitest'
import { readSpeed, TOP_SPEED, writeSpeed } from '../../../src/session/player/player-state.ts'

test('a speed is a positive number up to a thousand, or top speed', () => {
  expect([0.5, 1000, 1001, 'top'].map(readSpeed)).toEqual([0.5, 1000, 1000, TOP_SPEED])
  expect([0, -1, Number.NaN, '4', null].map(readSpeed)).toEqual(Array(5).fill(undefined))
})

test('links omit the default speed, and every other speed round-trips', () => {
  expect([1, 2, TOP_SPEED, undefined].map(writeSpeed)).toEqual([undefined, 2, 'top', undefined])
})
