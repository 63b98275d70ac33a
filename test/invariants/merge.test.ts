/** Merging lists by maximum is a join: order, grouping and repetition do not matter. */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ABSENT, type Members } from '../../src/sim/core/members/belief.ts'
import { merge } from '../../src/sim/protocols/timestamps.ts'
import { CASES } from '../support/cases.ts'
import { observer } from '../support/timestamps-node.ts'

const NODES = 6
const CLOCK_MS = 10_000

const stamp = fc.oneof(
  fc.constant(ABSENT),
  fc.integer({ min: -5, max: 20_000 }),
  // Values at the boundaries of too old and too far in the future.
  fc.constantFrom(CLOCK_MS - 2001, CLOCK_MS - 2000, CLOCK_MS - 1999, CLOCK_MS + 1000, CLOCK_MS + 1001),
)
const list = fc
  .array(stamp, { minLength: NODES, maxLength: NODES })
  .map((stamps) => Float64Array.from(stamps))
const params = fc.record({ tFailMs: fc.constant(2000), maxFutureMs: fc.constantFrom(0, 1000) })

/** Returns the beliefs after receiving the lists in order. */
function mergeAll(given: Record<string, number>, lists: readonly Float64Array[]): Members {
  const { env, state } = observer({ nodes: NODES, clockMs: CLOCK_MS, params: given })
  for (const one of lists) merge(state, one, env.params, env)
  return { stamps: state.stamps, beliefs: state.beliefs }
}

type Claim = (given: Record<string, number>, a: Float64Array, b: Float64Array, c: Float64Array) => void

async function check(claim: Claim): Promise<void> {
  const property = fc.property(params, list, list, list, (given, a, b, c) => {
    claim(given, a, b, c)
  })
  await fc.assert(property, { numRuns: CASES.plain })
}

describe('merging', () => {
  test('is commutative', () =>
    check((given, a, b) => expect(mergeAll(given, [a, b])).toEqual(mergeAll(given, [b, a]))))

  test('is idempotent', () =>
    check((given, a, b) => expect(mergeAll(given, [a, b, a])).toEqual(mergeAll(given, [a, b]))))

  test('is associative: merging a merged list equals merging both', () =>
    check((given, a, b, c) => {
      const both = mergeAll(given, [b, c]).stamps
      expect(mergeAll(given, [a, both])).toEqual(mergeAll(given, [a, b, c]))
    }))

  test('never decreases a timestamp', () =>
    check((given, a, b) => {
      const before = mergeAll(given, [a]).stamps
      const after = mergeAll(given, [a, b]).stamps
      for (const [member, stampMs] of after.entries())
        expect(stampMs).toBeGreaterThanOrEqual(before[member] as number)
    }))
})
