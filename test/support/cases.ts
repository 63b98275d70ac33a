import { test } from 'vitest'

/**
 * The share of their random cases that the tests try: a small one in `npm test`, all of them in `npm run test:full`.
 * LAWS_RUNS sets another, for example 50 for a long search.
 */
const FACTOR = Number(process.env.LAWS_RUNS ?? 0.03)

export const IS_FULL = FACTOR >= 1

/** A test that needs many trials or a very large cluster. It runs in the full suite only. */
export const measured = test.runIf(IS_FULL)

/** A test's timeout, which grows with the sample. */
export const TIMEOUT_MS = 60_000 * Math.max(1, FACTOR)

export const CASES = {
  /** A property of a single function. */
  plain: Math.max(25, share(200)),
  /** An invariant over a whole run. */
  law: share(120),
  /** An invariant that needs several runs of one scenario. */
  costly: share(40),
}

/** How many of `count` cases to try in this run: at least one. */
export function share(count: number): number {
  return Math.max(1, Math.round(count * FACTOR))
}

/** All of these similar cases in the full suite, and otherwise `count` of them, evenly spread. */
export function someOf<T>(cases: readonly T[], count: number): readonly T[] {
  const stride = IS_FULL ? 1 : Math.ceil(cases.length / count)
  return cases.filter((_, i) => i % stride === 0)
}
