// A part of all mutants, drawn by chance, and how far a share found in it may be from the whole's.

/** Mulberry32: the same seed draws the same sample. @param {number} seed */
const dice = (seed) => {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296
  }
}

/**
 * So many of them, in the order in which they are drawn: the first few are a sample, too.
 * @template T
 * @param {readonly T[]} all
 * @param {number} count
 * @param {number} seed
 */
export const sampleOf = (all, count, seed) => {
  const roll = dice(seed)
  return all
    .map((one) => ({ one, at: roll() }))
    .sort((a, b) => a.at - b.at)
    .slice(0, count)
    .map(({ one }) => one)
}

/**
 * The standard error of a share found in a sample without replacement.
 * @param {number} share
 * @param {number} count how many were drawn
 * @param {number} all of how many
 */
export const standardError = (share, count, all) =>
  count < 2 || all < 2 ? 0 : Math.sqrt(((share * (1 - share)) / (count - 1)) * (1 - count / all))
