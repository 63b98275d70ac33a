import { expect, test } from 'vitest'
import { readFollowed, readHiddenNames, readNode, readPair, readView } from '../../src/session/view-state.ts'

test('a node index must be in range', () => {
  expect([0, 4, 5, -1, 1.5, '2', null].map((raw) => readNode(raw, 5))).toEqual([
    0,
    4,
    undefined,
    undefined,
    undefined,
    undefined,
    undefined,
  ])
  expect(readPair({ observer: 1, subject: 4 }, 5)).toEqual({ observer: 1, subject: 4 })
  expect(readPair({ observer: 5, subject: 4 }, 5)).toBeUndefined()
})

test('at most 32 distinct legend items are accepted, and view names are short', () => {
  const names = Array.from(
    { length: 33 },
    (_, i) => `sign ${'abcdefghijklmnopqrstuvwxyz'[i % 26]}${'-'.repeat(i)}`,
  )
  expect([readHiddenNames(names.slice(1))?.length, readHiddenNames(names)]).toEqual([32, undefined])
  expect(readHiddenNames(['live', 'live', 'stale', 7])).toEqual(['live', 'stale'])
  expect([readView('a'.repeat(20)), readView('a'.repeat(21))]).toEqual(['a'.repeat(20), undefined])
})

test('a value of the wrong type is rejected, even if it looks like a name or number', () => {
  const strange = [true, ['graph'], { toString: () => 'graph' }, null, undefined, 7]
  expect(strange.map(readView)).toEqual(strange.map(() => undefined))
  expect(readHiddenNames([true, ['live'], 'live'])).toEqual(['live'])
  expect([readHiddenNames('live'), readHiddenNames({ length: 1, 0: 'live' })]).toEqual([undefined, undefined])
  const followed = { member: 1, stamp: 5 }
  expect([readFollowed(followed, 2), readFollowed({ ...followed, next: true }, 2)]).toEqual([
    followed,
    { ...followed, next: true },
  ])
  for (const wrong of [
    null,
    'x',
    { member: 2, stamp: 5 },
    { member: 1, stamp: '5' },
    { member: 1, stamp: 0.5 },
  ])
    expect(readFollowed(wrong, 2)).toBeUndefined()
  expect(readFollowed({ ...followed, next: 1 }, 2)).toEqual(followed)
  for (const wrong of [
    null,
    'x',
    { observer: 1 },
    { observer: 1, subject: 5 },
    { observer: '1', subject: 0 },
  ])
    expect(readPair(wrong, 5)).toBeUndefined()
})
