import { expect, test } from 'vitest'
import { mayAccuse } from '../../../src/protocols/parts/pause.ts'

test('a node may accuse after the longest stop that is allowed, and not after a longer one', () => {
  const after = (ms: number) => mayAccuse({ lookedMs: 0, stoppedMs: Number.NEGATIVE_INFINITY }, ms, 50)
  expect([50, 51].map(after)).toEqual([true, false])
})
