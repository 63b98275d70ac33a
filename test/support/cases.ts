import { test } from 'vitest'
import { combinations, IS_FULL, IS_NIGHTLY, share, slowShare, TIMEOUT_MS } from './sample.ts'

export { combinations, IS_FULL, IS_NIGHTLY, share, slowShare, TIMEOUT_MS }

/** A test that needs many trials, a long run or a very large cluster. It runs in the full suite only. */
export const slowTest = test.runIf(IS_FULL)

/** A statistical test whose bound holds only for a very large sample, or a sweep that a quicker test samples. */
export const nightly = test.runIf(IS_NIGHTLY)

export const CASES = {
  /** A property of a single function. */
  plain: share(200, 25),
  /** An invariant over a whole run. */
  invariant: share(120),
  /** An invariant that needs several runs of one scenario. */
  costly: share(40),
}

/**
 * All of these cases in the full suite, and otherwise `count` of them, evenly spread. It is for seeds, sizes and slow
 * sweeps. A list of distinct, cheap cases runs whole.
 */
export function someOf<T>(cases: readonly T[], count: number): readonly T[] {
  const stride = IS_FULL ? 1 : Math.ceil(cases.length / count)
  return cases.filter((_, i) => i % stride === 0)
}
