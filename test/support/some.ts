/** Helpers that keep a check of many items from passing vacuously when there are none. */
import { expect } from 'vitest'

/** Returns the items and fails if there are none, because a loop over nothing would pass vacuously. */
export function some<T>(things: Iterable<T>): readonly T[] {
  const all = [...things]
  if (all.length === 0) throw new Error('there is nothing of which this could be claimed')
  return all
}

/**
 * Asserts a predicate for every item of a non-empty collection, and lists the failing items. It uses a single
 * assertion, because thousands would take longer than the code under test.
 */
export function expectOfEach<T>(things: Iterable<T>, isSo: (thing: T) => boolean): void {
  expect(some(things).filter((one) => !isSo(one))).toEqual([])
}
