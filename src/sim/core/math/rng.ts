/**
 * Keyed random number generator. Every random choice comes from a stream keyed by (seed, node, tick,
 * purpose), so changing a fault or parameter does not disturb unrelated choices.
 *
 * The generator is xoroshiro64** (Blackman and Vigna 2018) and the key is mixed by the MurmurHash3 finalizer
 * (Appleby 2011). Both use only 32-bit integers, so every JavaScript engine gives the same bits.
 */
export interface Rng {
  /** The next 32 bits, 0 … 2³²−1. */
  next(): number
  /** A uniform integer from 0 to `count − 1`, for `count` from 1 to 2³². */
  below(count: number): number
}

const TWO_32 = 4294967296
/** Up to this many picks, scanning the earlier draws is faster than a Map. */
const FEW = 8
const purposeKeys = new Map<string, number>()

/** Opens the stream for a purpose. `salt` distinguishes streams with the same purpose and tick. */
export function createRng(seed: number, node: number, tick: number, purpose: string, salt = 0): Rng {
  const key = keyOf(seed, node, tick, purpose, salt)
  let s0 = mix(key, 1)
  // The generator's state must not be all zeros, whatever the key is.
  let s1 = mix(key, 2) || 1
  const next = (): number => {
    const result = scramble(s0)
    s1 ^= s0
    s0 = ((s0 << 26) | (s0 >>> 6)) ^ s1 ^ (s1 << 9)
    s1 = (s1 << 13) | (s1 >>> 19)
    return result
  }
  return { next, below: (count) => below(next, count) }
}

/**
 * Returns the stream's first `below(count)` without allocating the stream. The network calls this for every
 * message.
 */
export function drawOnce(
  count: number,
  seed: number,
  node: number,
  tick: number,
  purpose: string,
  salt = 0,
): number {
  const value = scramble(mix(keyOf(seed, node, tick, purpose, salt), 1))
  return value < limitFor(count) ? value % count : createRng(seed, node, tick, purpose, salt).below(count)
}

/**
 * Picks `count` different items by a partial shuffle (Fisher and Yates 1938); all of them when there are
 * fewer.
 */
export function pickSome<T>(items: readonly T[], count: number, rng: Rng): T[] {
  return pickIndexes(items.length, count, rng).map((index) => items[index] as T)
}

/** Like `pickSome`, but returns distinct indexes below `length`. */
export function pickIndexes(length: number, count: number, rng: Rng): number[] {
  // A single pick needs no shuffle.
  if (count === 1 && length > 0) return [rng.below(length)]
  const max = Math.min(count, length)
  if (max > FEW) return pickMany(length, max, rng)
  const draws: number[] = []
  const picked: number[] = []
  for (let i = 0; i < max; i++) {
    const j = i + rng.below(length - i)
    // Undo the earlier swaps to find the item that is now at j.
    let index = j
    for (let k = i - 1; k >= 0; k--) if (draws[k] === index) index = k
    draws.push(j)
    picked.push(index)
  }
  return picked
}

function pickMany(length: number, count: number, rng: Rng): number[] {
  /** The swapped positions; all others still hold their own index. */
  const moved = new Map<number, number>()
  return Array.from({ length: count }, (_, i) => {
    const j = i + rng.below(length - i)
    const picked = moved.get(j) ?? j
    moved.set(j, moved.get(i) ?? i)
    return picked
  })
}

function below(next: () => number, count: number): number {
  const limit = limitFor(count)
  let value = next()
  while (value >= limit) value = next()
  return value % count
}

/**
 * Draws at or above the last multiple of `count` are rejected to avoid modulo bias. (2³² − count) mod count
 * equals 2³² mod count and stays within 32 bits, which divide faster.
 */
function limitFor(count: number): number {
  return TWO_32 - ((-count >>> 0) % count)
}

function keyOf(seed: number, node: number, tick: number, purpose: string, salt: number): number {
  return mix(mix(mix(mix(mix(0x67_6f_73_73, seed), node), tick), purposeKey(purpose)), salt)
}

/** The generator's output function. */
function scramble(s0: number): number {
  const product = Math.imul(s0, 0x9e3779bb)
  return Math.imul((product << 5) | (product >>> 27), 5) >>> 0
}

function mix(hash: number, value: number): number {
  let h = Math.imul(hash ^ value, 0x85ebca6b) + 0x9e3779b9
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b)
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35)
  return h ^ (h >>> 16)
}

/** Hashes a string to 32 bits for use in a key. */
export function hashString(text: string): number {
  let key = 0
  for (let i = 0; i < text.length; i++) key = mix(key, text.charCodeAt(i))
  return key
}

function purposeKey(purpose: string): number {
  let key = purposeKeys.get(purpose)
  if (key === undefined) {
    key = hashString(purpose)
    purposeKeys.set(purpose, key)
  }
  return key
}
