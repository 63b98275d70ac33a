import { LINK_COPY } from '../../core/event.ts'
import type { Message, Outgoing, Protocol } from '../../core/protocol.ts'
import { garbleAny } from './garble.ts'
import type { World } from './world.ts'

/**
 * Lets the network judge what becomes of what a node sends, as its message of a number.
 * @throws when the protocol names a receiver that cannot be.
 */
export type Dispatch = (from: number, seq: number, outgoing: Outgoing, sentTick: number) => void

export interface DispatchOptions {
  readonly protocol: Pick<Protocol<never>, 'garble'>
  readonly nodes: number
  /** Its plan has the network as it is now. */
  readonly world: Pick<World, 'plan'>
  /** Is given each message and each copy; `lost` says why it gets lost on the way, or is −1. */
  put(message: Message, lost: number, isGarbled: boolean): void
}

/** For all nodes of a fleet, or for one. */
export function createDispatch({ protocol, nodes, world, put }: DispatchOptions): Dispatch {
  return (from, seq, { to, kind, body: said, bytes, transport = 'datagram' }, sentTick) => {
    if (!(to >= 0 && to < nodes) || to === from) throw new Error(`a message to node ${to} cannot be`)
    const { network } = world.plan
    const { ticks, lost, copyTicks, garbling } = network.judge(from, to, seq, kind, sentTick, transport)
    const body = garbling === null ? said : garbleAny(protocol, said, nodes, garbling)
    const dueTick = sentTick + ticks
    const message = { from, to, seq, kind, body, bytes, transport, sentTick, dueTick }
    put(message, lost, body !== said)
    if (copyTicks < 0) return
    put({ ...message, seq: seq + LINK_COPY, dueTick: sentTick + copyTicks }, -1, body !== said)
  }
}
