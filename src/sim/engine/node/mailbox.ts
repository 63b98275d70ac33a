/** A node's inbox and outbox. */

import type { Message, Outgoing } from '../../core/protocol.ts'
import { LINK_COPY, MANUAL_COPY } from '../../core/records/event.ts'
import { type InboxEdit, packPosting } from '../tick-window.ts'
import { createDispatch, type DispatchOptions } from './dispatch.ts'
import type { NodeRecorder } from './node-recorder.ts'

/** Received messages that have not been read, whether due or not. */
export interface Inbox {
  /** The first message's due tick, or infinity. Valid only after `sort`. */
  readonly dueTick: number
  put(message: Message): void
  /** Sorts the messages into delivery order. */
  sort(): void
  /** Removes and returns the first message due by `tick`, if any. */
  takeDue(tick: number): Message | undefined
  /** Applies a message fault. Returns false if the message is not in the inbox. */
  edit(change: InboxEdit, flip: (body: unknown) => unknown): boolean
  all(): readonly Message[]
}

export function createInbox(messages: readonly Message[] = []): Inbox {
  let held = [...messages]
  let isSorted = false
  /** Read messages are removed together, because `shift` copies the whole of a long array. */
  let read = 0
  const dropRead = (): void => {
    if (read > 0) held = held.slice(read)
    read = 0
  }
  const dueTick = (): number => held[read]?.dueTick ?? Number.POSITIVE_INFINITY
  return {
    get dueTick() {
      return dueTick()
    },
    put(message) {
      isSorted = held.push(message) === 1
    },
    sort() {
      dropRead()
      if (!isSorted) held.sort(byDueTick)
      isSorted = true
    },
    takeDue(tick) {
      if (dueTick() <= tick) return held[read++]
      dropRead()
      return undefined
    },
    edit(change, flip) {
      dropRead()
      const at = held.findIndex(({ from, seq }) => from === change.from && seq === change.seq)
      const message = held[at]
      if (message === undefined) return false
      isSorted = false
      switch (change.does) {
        case 'drop':
          held = held.filter((other) => other !== message)
          break
        case 'move':
          held[at] = { ...message, dueTick: change.dueTick }
          break
        case 'copy':
          held.push({ ...message, seq: message.seq + MANUAL_COPY, dueTick: change.dueTick })
          break
        case 'flip':
          held[at] = { ...message, body: flip(message.body) }
      }
      return true
    },
    all: () => held.slice(read),
  }
}

/** Delivery order: by due tick, then sender, then sequence number. */
function byDueTick(a: Message, b: Message): number {
  return a.dueTick - b.dueTick || a.from - b.from || a.seq - b.seq
}

/** Numbers outgoing messages, passes them through the network and holds them until the window ends. */
export interface Outbox {
  /** The next sequence number. */
  readonly nextSeq: number
  /** Returns how many copies enter the network: two if it duplicates the message. */
  post(outgoing: Outgoing, tick: number): number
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
  onTransmit?(message: Message, isLost: boolean): void
}

export function createOutbox({ node, record, onTransmit, ...options }: OutboxOptions): Outbox {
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
      onTransmit?.(message, lost >= 0)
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
      const before = posted.length
      dispatch(node, seq, outgoing, tick)
      return (posted.length - before) / 2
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
