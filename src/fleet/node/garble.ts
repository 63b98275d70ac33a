import { flipBit } from '../../core/bit.ts'
import type { Rng } from '../../core/dice.ts'
import type { Protocol } from '../../core/protocol.ts'

type Garbling = Pick<Protocol<never>, 'garble'>

/** How many low bits a random flip can hit. The error is about a minute, and occasionally 139 years. */
const BITS = 42

/**
 * Returns a copy of a body with one bit of a member's timestamp flipped, or the same body if it has no such
 * timestamp.
 */
export function corruptStamp(protocol: Garbling, body: unknown, subject: number, bit: number): unknown {
  if (protocol.garble) return protocol.garble(body, subject, bit)
  if (!(body instanceof Float64Array || Array.isArray(body)) || !Number.isFinite(body[subject])) return body
  const copy = body.slice()
  copy[subject] = flipBit(body[subject] as number, bit)
  return copy
}

/** Flips a random bit of a random timestamp in a body. */
export function corruptRandomStamp(protocol: Garbling, body: unknown, nodes: number, rng: Rng): unknown {
  const first = rng.below(nodes)
  const bit = rng.below(BITS)
  for (let i = 0; i < nodes; i++) {
    const garbled = corruptStamp(protocol, body, (first + i) % nodes, bit)
    if (garbled !== body) return garbled
  }
  return body
}
