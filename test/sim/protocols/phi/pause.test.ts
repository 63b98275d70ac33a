import { expect, test } from 'vitest'
import { mayConvict } from '../../../../src/sim/protocols/phi/arrivals.ts'

test('a node may convict after the maximum local pause, but not after a longer one', () => {
  const after = (ms: number) => mayConvict({ checkedMs: 0, pausedMs: Number.NEGATIVE_INFINITY }, ms, 50)
  expect([50, 51].map(after)).toEqual([true, false])
})
