/**
 * The share of their random cases that the tests try: 0.03 in `npm test`, 0.1 in `npm run test:full`, and all of them at
 * night. TEST_SAMPLE sets another, for example 50 for a long search.
 */
export const SAMPLE = Number(process.env.TEST_SAMPLE ?? 0.03)

/** Whether this is the full suite, which also uses larger clusters and longer runs. */
export const IS_FULL = SAMPLE >= 0.1

export const IS_NIGHTLY = SAMPLE >= 1

/** How many of `count` cases to try in this run. */
export function share(count: number, atLeast = 1): number {
  return Math.max(atLeast, Math.round(count * SAMPLE))
}
