/**
 * The share of their random cases that the tests try: 0.03 in `npm test`, 0.1 in `npm run test:full`, and all of them at
 * night. TEST_SAMPLE sets another, for example 50 for a long search.
 */
const SAMPLE = Number(process.env.TEST_SAMPLE ?? 0.03)

/** Whether this is the full suite, which also uses larger clusters and longer runs. */
export const IS_FULL = SAMPLE >= 0.1

export const IS_NIGHTLY = SAMPLE >= 1

/** A unit test's timeout. Beyond the full suite's sample, it grows with the number of cases. */
export const TIMEOUT_MS = 60_000 * Math.max(1, 10 * SAMPLE)

/** How many of `count` cases to try in this run. */
export function share(count: number, atLeast = 1): number {
  return Math.max(atLeast, Math.round(count * SAMPLE))
}

/** Like `share`, for random cases that are slow: the full suite tries half as many, except at night. */
export function slowShare(count: number): number {
  return share(IS_FULL && !IS_NIGHTLY ? count / 2 : count)
}

/**
 * Combines one value from each list, such as a language and a viewport. The nightly run gets every combination. Other
 * runs get the fewest that still include every value: the first values together, then the second ones, and so on.
 */
export function combinations<const Lists extends readonly (readonly unknown[])[]>(...lists: Lists) {
  type Combination = { [Index in keyof Lists]: Lists[Index][number] }
  if (IS_NIGHTLY) {
    let rows: unknown[][] = [[]]
    for (const list of lists) rows = rows.flatMap((row) => list.map((value) => [...row, value]))
    return rows as Combination[]
  }
  const length = Math.max(...lists.map((list) => list.length))
  return Array.from({ length }, (_, row) => lists.map((list) => list[row % list.length]) as Combination)
}

/** Further cases for the nightly run, of a kind that other cases already cover. */
export function atNight<const Case>(cases: readonly Case[]): readonly Case[] {
  return IS_NIGHTLY ? cases : []
}
