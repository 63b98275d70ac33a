/**
 * Passes a node's outgoing messages through the simulated network, which may delay, drop, duplicate or
 * corrupt them.
 */

import type { Rng } from '../../core/math/rng.ts'
import { isSolicited, type Message, type Outgoing, type Protocol } from '../../core/protocol.ts'
import { flipBit, LINK_COPY } from '../../core/records/event.ts'
import { entryFor } from '../../core/records/round-details.ts'
import type { NodeEnvironment } from './environment.ts'

/**
 * Sends one message with sequence number `seq` through the network.
 * @throws if the receiver is invalid.
 */
export type Dispatch = (from: number, seq: number, outgoing: Outgoing, sentTick: number) => void

export interface DispatchOptions {
  readonly protocol: Pick<Protocol<never>, 'garble' | 'messageKinds' | 'dialsBack'>
  readonly nodes: number
  /** Its schedule holds the current network. */
  readonly world: Pick<NodeEnvironment, 'schedule' | 'env'>
  /** Called for each message and duplicate. `lost` is the drop reason, or −1. */
  put(message: Message, lost: number, isGarbled: boolean): void
}

/** Creates a dispatcher, which one node or all nodes may use. */
export function createDispatch({ protocol, nodes, world, put }: DispatchOptions): Dispatch {
  return (
    from,
    seq,
    { to, kind, undeclaredKind, body: original, bytes, transport = 'datagram' },
    sentTick,
  ) => {
    if (!(to >= 0 && to < nodes) || to === from) throw new Error(`invalid message to node ${to}`)
    const { network } = world.schedule
    const isReply = isSolicited(protocol, world.env.params, kind)
    const { ticks, lost, copyTicks, garbling } = network.judge(
      from,
      to,
      seq,
      kind,
      sentTick,
      transport,
      isReply,
    )
    const body = garbling === null ? original : corruptRandomStamp(protocol, original, nodes, garbling)
    const dueTick = sentTick + ticks
    const message = { from, to, seq, kind, body, bytes, transport, sentTick, dueTick }
    if (undeclaredKind !== undefined) Object.assign(message, { undeclaredKind })
    put(message, lost, body !== original)
    if (copyTicks < 0) return
    put({ ...message, seq: seq + LINK_COPY, dueTick: sentTick + copyTicks }, -1, body !== original)
  }
}

type Garbling = Pick<Protocol<never>, 'garble'>

/** How many low bits a random flip can hit. The error is about a minute, and occasionally 139 years. */
const BITS = 42

/**
 * Returns a copy of a body with one bit of a member's timestamp flipped, or the same body if it has no such
 * timestamp.
 */
export function corruptStamp(protocol: Garbling, body: unknown, subject: number, bit: number): unknown {
  if (protocol.garble) return protocol.garble(body, subject, bit)
  const stamp = entryFor(body, subject)
  if (!Number.isFinite(stamp)) return body
  const flipped = flipBit(stamp as number, bit)
  if (body instanceof Map) return new Map(body).set(body.has(subject) ? subject : String(subject), flipped)
  const copy = body instanceof Float64Array || Array.isArray(body) ? body.slice() : { ...(body as object) }
  return Object.assign(copy, { [subject]: flipped })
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
