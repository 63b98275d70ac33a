import { LINK_COPY } from '../../core/event.ts'
import type { Message, Outgoing } from '../../core/protocol.ts'
import { packPosting } from '../posting.ts'
import { createDispatch, type DispatchOptions } from './dispatch.ts'
import type { NodeRecord } from './node-record.ts'

/** What a node posts: numbered, judged by the network, and kept until its window is over. */
export interface Outbox {
  /** The number of the next message. */
  readonly nextSeq: number
  post(outgoing: Outgoing, tick: number): void
  /** The messages that travel and were not taken yet. */
  readonly messages: readonly Message[]
  /** The messages that travel, and all that was posted as `posting.ts` packs it, each with its due tick. */
  take(): { readonly messages: readonly Message[]; readonly posted: readonly number[] }
  /** Forgets what was not taken, and goes on with this number. */
  restart(nextSeq: number): void
}

export interface OutboxOptions extends Omit<DispatchOptions, 'put'> {
  readonly node: number
  /** Where it is written down; null where nobody wants to know. */
  readonly record: NodeRecord | null
  /** Who wants to know only of what is sent, and whether it is lost on the way. */
  overhear?(message: Message, isLost: boolean): void
}

/** An outbox from which nothing was posted. */
export function createOutbox({ node, record, overhear, ...options }: OutboxOptions): Outbox {
  let messages: Message[] = []
  let posted: number[] = []
  let nextSeq = 0

  const dispatch = createDispatch({
    ...options,
    put(message, lost, isGarbled) {
      const { to, seq, dueTick, transport } = message
      if (lost < 0) messages.push(message)
      posted.push(packPosting(to, lost, seq >= LINK_COPY, transport === 'stream'), dueTick)
      record?.sent(message, isGarbled)
      overhear?.(message, lost >= 0)
    },
  })
  return {
    get nextSeq() {
      return nextSeq
    },
    get messages() {
      return messages
    },
    post(outgoing, tick) {
      const seq = nextSeq++
      dispatch(node, seq, outgoing, tick)
    },
    take() {
      const taken = { messages, posted }
      messages = []
      posted = []
      return taken
    },
    restart(seq) {
      nextSeq = seq
      messages = []
      posted = []
    },
  }
}
