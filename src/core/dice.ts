/**
 * Keyed dice: every random choice of a run comes from a stream that is keyed by (seed, node, tick, purpose),
 * so a changed fault or parameter changes what it touches and no other choice.
 *
 * The generator is xoroshiro64** (Blackman and Vigna 2018), the key is mixed by the finalizer of MurmurHash3
 * (Appleby 2011). Both use 32-bit integers only: the same bits in every engine.
 */
export interface Dice {
  /** The next 32 bits, 0 … 2³²−1. */
  next(): number
  /** A whole number from 0 to `count − 1`, each as likely as any other; `count` from 1 to 2³². */
  below(count: number): number
}

const TWO_32 = 4294967296
/** To pick so few, one looks back through all throws sooner than into a table. */
const FEW = 8
const purposeKeys = new Map<string, number>()

/** Opens the stream of one purpose; `salt` tells apart several streams of one purpose at one tick. */
export function openDice(seed: number, node: number, tick: number, purpose: string, salt = 0): Dice {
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
 * What `below(count)` of such a stream says first, for whoever asks nothing else: a network asks for every message, and so
 * need not open a stream for each.
 */
export function throwOnce(
  count: number,
  seed: number,
  node: number,
  tick: number,
  purpose: string,
  salt = 0,
): number {
  const value = scramble(mix(keyOf(seed, node, tick, purpose, salt), 1))
  return value < limitFor(count) ? value % count : openDice(seed, node, tick, purpose, salt).below(count)
}

/** Picks `count` different items by a partial shuffle (Fisher and Yates 1938); all of them when there are fewer. */
export function pickSome<T>(items: readonly T[], count: number, dice: Dice): T[] {
  return pickPlaces(items.length, count, dice).map((place) => items[place] as T)
}

/** The same for items that are only counted: which places, from 0 on, are picked among so many. */
export function pickPlaces(length: number, count: number, dice: Dice): number[] {
  // The first of a shuffle needs none.
  if (count === 1 && length > 0) return [dice.below(length)]
  const most = Math.min(count, length)
  if (most > FEW) return pickMany(length, most, dice)
  const thrown: number[] = []
  const picked: number[] = []
  for (let i = 0; i < most; i++) {
    const j = i + dice.below(length - i)
    // Who stands there now came from the place whose throw it was, and there perhaps from an earlier one.
    let place = j
    for (let k = i - 1; k >= 0; k--) if (thrown[k] === place) place = k
    thrown.push(j)
    picked.push(place)
  }
  return picked
}

function pickMany(length: number, count: number, dice: Dice): number[] {
  /** Who has changed places; all others stand where they stood. */
  const moved = new Map<number, number>()
  return Array.from({ length: count }, (_, i) => {
    const j = i + dice.below(length - i)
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
 * What lies above the last whole multiple of `count` is thrown again, otherwise small numbers would come more often.
 * (2³² − count) mod count is 2³² mod count, in whole numbers of 32 bits, which are quicker to divide.
 */
function limitFor(count: number): number {
  return TWO_32 - ((-count >>> 0) % count)
}

function keyOf(seed: number, node: number, tick: number, purpose: string, salt: number): number {
  return mix(mix(mix(mix(mix(0x67_6f_73_73, seed), node), tick), purposeKey(purpose)), salt)
}

/** The number that the generator says when its state begins with this one. */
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

/** A number that stands for a text, so that it can be part of a key. */
export function textKey(text: string): number {
  let key = 0
  for (let i = 0; i < text.length; i++) key = mix(key, text.charCodeAt(i))
  return key
}

function purposeKey(purpose: string): number {
  let key = purposeKeys.get(purpose)
  if (key === undefined) {
    key = textKey(purpose)
    purposeKeys.set(purpose, key)
  }
  return key
}
