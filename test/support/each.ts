import { expect } from 'vitest'
import { some } from './some.ts'

/**
 * Asserts a predicate for every item of a non-empty collection, and lists the failing items. It uses a single
 * assertion, because thousands would take longer than the code under test.
 */
export function expectOfEach<T>(things: Iterable<T>, isSo: (thing: T) => boolean): void {
  expect(some(things).filter((one) => !isSo(one))).toEqual([])
}
