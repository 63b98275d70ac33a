/**
 * Where a MessagePack value ends. A stream has no length of its own, so that one must know when its message is whole
 * before it is read. And a few bytes can announce billions of values, or nest as deep as they are long: whoever has
 * measured a value knows that all that it counts is really there, and that it is not too much.
 */
import { type Decoded, got, refused } from './refusal.ts'

/** How many values a message of memberlist may hold; the largest have a dozen or two. */
const USUAL_VALUES = 1024

/** How many bytes follow the head of a value whose size is fixed. */
const FIXED: Readonly<Record<number, number>> = {
  192: 0,
  193: 0,
  194: 0,
  195: 0,
  202: 4,
  203: 8,
  204: 1,
  205: 2,
  206: 4,
  207: 8,
  208: 1,
  209: 2,
  210: 4,
  211: 8,
  212: 2,
  213: 3,
  214: 5,
  215: 9,
  216: 17,
}

/** Heads that a length follows: of how many bytes it is, and how many bytes come on top of what it counts. */
const BYTES: Readonly<Record<number, readonly [length: number, more: number]>> = {
  196: [1, 0],
  197: [2, 0],
  198: [4, 0],
  199: [1, 1],
  200: [2, 1],
  201: [4, 1],
  217: [1, 0],
  218: [2, 0],
  219: [4, 0],
}

/** Heads that a count follows: of how many bytes it is, and how many values each of the counted has. */
const VALUES: Readonly<Record<number, readonly [length: number, each: number]>> = {
  220: [2, 1],
  221: [4, 1],
  222: [2, 2],
  223: [4, 2],
}

/** Where the value that begins at `at` ends; truncated when the bytes end before it does. */
export function endOf(bytes: Uint8Array, at: number, mostValues = USUAL_VALUES): Decoded<number> {
  let pos = at
  let values = 0
  for (let left = 1; left > 0; left--) {
    if (values++ === mostValues) return refused('too-much')
    if (pos >= bytes.length) return refused('truncated')
    const head = bytes[pos++] as number
    const sized = BYTES[head]
    const counted = VALUES[head]
    if (sized !== undefined) {
      const [length, more] = sized
      if (length > bytes.length - pos) return refused('truncated')
      pos += length + more + wholeAt(bytes, pos, length)
    } else if (counted !== undefined) {
      const [length, each] = counted
      if (length > bytes.length - pos) return refused('truncated')
      left += each * wholeAt(bytes, pos, length)
      pos += length
    } else if (head >= 128 && head < 144) left += 2 * (head - 128)
    else if (head >= 144 && head < 160) left += head - 144
    else if (head >= 160 && head < 192) pos += head - 160
    else pos += FIXED[head] ?? 0
  }
  return pos <= bytes.length ? got(pos) : refused('truncated')
}

/** A whole number of so many bytes, the highest first. */
export function wholeAt(bytes: Uint8Array, at: number, length: number): number {
  let value = 0
  for (let i = at; i < at + length; i++) value = value * 256 + (bytes[i] as number)
  return value
}
