import { LINK_COPY } from '../../core/event.ts'
import type { Message, Outgoing } from '../../core/protocol.ts'
import { packPosting } from '../posting.ts'
import { createDispatch, type DispatchOptions } from './dispatch.ts'
import type { NodeRecorder } from './node-record.ts'

/** Numbers outgoing messages, passes them through the network and holds them until the window ends. */
export interface Outbox {
  /** The next sequence number. */
  readonly nextSeq: number
  post(outgoing: Outgoing, tick: number): void
  /** The messages to deliver that have not been taken yet. */
  readonly messages: readonly Message[]
  /** Returns the messages to deliver, and a (`packPosting` word, due tick) pair for every message sent. */
  take(): { readonly messages: readonly Message[]; readonly posted: readonly number[] }
  /** Clears the outbox and continues at this sequence number. */
  restart(nextSeq: number): void
}

export interface OutboxOptions extends Omit<DispatchOptions, 'put'> {
  readonly node: number
  /** Null if nothing is recorded. */
  readonly record: NodeRecorder | null
  /** Called for every sent message, with whether the network drops it. */
  overhear?(message: Message, isLost: boolean): void
}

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
