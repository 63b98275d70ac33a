import type { FromPeer } from '../thread/wire.ts'
import { type Block, windowOf } from './block.ts'
import { ALL_CAME, createLastWords } from './last-words.ts'

/** The channels of a shard to its peers, through which messages go straight from port to port. */
export interface Peers {
  /** A peer has dialled, and this is its end of the channel. */
  accept(peer: number, port: MessagePort): void
  /** Posts a block, and answers with the peer's end of a new channel if there was none. */
  post(peer: number, block: Block): MessagePort | null
  /** A peer's worker has ended: nothing more is posted there. */
  hangUp(peer: number): void
  /** Goes on when all that was ever posted has come in at these peers. */
  whenHeard(peers: readonly number[], goOn: () => void): void
}

/** Nobody has dialled yet; `arrived` is given each block that comes in, with the window in which it was posted. */
export function createPeers(arrived: (window: number, block: Block) => void): Peers {
  const ports = new Map<number, MessagePort>()
  const lastWords = createLastWords()

  const listen = (peer: number, port: MessagePort): void => {
    port.onmessage = ({ data }: MessageEvent<FromPeer>) => {
      if (data === ALL_CAME.question) port.postMessage(ALL_CAME.answer)
      else if (data === ALL_CAME.answer) lastWords.settle(peer)
      else arrived(windowOf(data), data)
    }
  }

  return {
    accept(peer, port) {
      // When both dialled at once, each speaks through its own channel and hears both.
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
      // The port is not closed: blocks of the ended worker may still be in it.
      ports.delete(peer)
      lastWords.settle(peer)
    },
    whenHeard(peers, goOn) {
      lastWords.ask(
        peers.filter((peer) => ports.has(peer)),
        (peer) => ports.get(peer)?.postMessage(ALL_CAME.question),
        goOn,
      )
    },
  }
}
