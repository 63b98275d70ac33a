import { turnBit } from '../../core/bit.ts'
import type { Dice } from '../../core/dice.ts'
import type { Protocol } from '../../core/protocol.ts'

type Garbling = Pick<Protocol<never>, 'garble'>

/** How many low bits a random flip can hit. The error is about a minute, and occasionally 139 years. */
const BITS = 42

/**
 * Returns a copy of a body with one bit of a member's timestamp flipped, or the same body if it has no such
 * timestamp.
 */
export function garbleStamp(protocol: Garbling, body: unknown, subject: number, bit: number): unknown {
  if (protocol.garble) return protocol.garble(body, subject, bit)
  if (!(body instanceof Float64Array || Array.isArray(body)) || !Number.isFinite(body[subject])) return body
  const copy = body.slice()
  copy[subject] = turnBit(body[subject] as number, bit)
  return copy
}

/** Flips a random bit of a random timestamp in a body. */
export function garbleAny(protocol: Garbling, body: unknown, nodes: number, dice: Dice): unknown {
  const first = dice.below(nodes)
  const bit = dice.below(BITS)
  for (let i = 0; i < nodes; i++) {
    const garbled = garbleStamp(protocol, body, (first + i) % nodes, bit)
    if (garbled !== body) return garbled
  }
  return body
}
