/** A shard's channels to the other shards. Messages go directly from port to port. */
import type { FromPeer } from '../thread-messages.ts'
import { createDrain, DRAIN_MESSAGES } from './drain.ts'
import { blockWindow, type MessageBlock } from './packing.ts'

export interface Peers {
  /** Accepts the port of a channel that a peer opened. */
  accept(peer: number, port: MessagePort): void
  /** Posts a block. If that opens a new channel, returns the port for the peer. */
  post(peer: number, block: MessageBlock): MessagePort | null
  /** Stops posting to a peer whose worker has ended. */
  hangUp(peer: number): void
  /** Calls `done` once these peers have received everything posted to them. */
  whenDrained(peers: readonly number[], done: () => void): void
}

/** `onBlock` is called with each incoming block and the window in which it was sent. */
export function createPeers(onBlock: (window: number, block: MessageBlock) => void): Peers {
  const ports = new Map<number, MessagePort>()
  const drain = createDrain()

  const listen = (peer: number, port: MessagePort): void => {
    port.onmessage = ({ data }: MessageEvent<FromPeer>) => {
      if (data === DRAIN_MESSAGES.request) port.postMessage(DRAIN_MESSAGES.response)
      else if (data === DRAIN_MESSAGES.response) drain.settle(peer)
      else onBlock(blockWindow(data), data)
    }
  }

  return {
    accept(peer, port) {
      // If both sides connected at once, each sends on its own channel and listens on both.
      listen(peer, port)
      if (!ports.has(peer)) ports.set(peer, port)
    },
    post(peer, block) {
      const known = ports.get(peer)
      if (known) {
        known.postMessage(block)
        return null
      }
      const { port1, port2 } = new MessageChannel()
      listen(peer, port1)
      ports.set(peer, port1)
      port1.postMessage(block)
      return port2
    },
    hangUp(peer) {
      // Leave the port open: blocks from the ended worker may still be queued in it.
      ports.delete(peer)
      drain.settle(peer)
    },
    whenDrained(peers, done) {
      drain.ask(
        peers.filter((peer) => ports.has(peer)),
        (peer) => ports.get(peer)?.postMessage(DRAIN_MESSAGES.request),
        done,
      )
    },
  }
}
