import { exp, ln, log10 } from '../../src/sim/core/math/math.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import { digestHex, EMPTY_DIGEST, foldDigest } from '../../src/sim/core/records/digest.ts'

/** Returns a digest of the exact bits of `log` and `exp` for numbers with random bits. */
export function logarithmDigest(seed: number, count: number): string {
  const rng = createRng(seed, 0, 0, 'logarithms')
  const words = new Uint32Array(2)
  const drawn = new Float64Array(words.buffer)
  const results: number[] = []
  for (let i = 0; i < count; i++) {
    // Every second number lies between 1 and 2, and every one is positive and finite.
    words[0] = rng.next()
    words[1] = i % 2 === 0 ? 0x3ff00000 + rng.below(0x100000) : rng.below(0x7ff00000)
    const x = drawn[0] as number
    results.push(ln(x), log10(x), exp(ln(x)))
  }
  return digestHex(foldDigest(EMPTY_DIGEST, new Uint32Array(Float64Array.from(results).buffer)))
}
