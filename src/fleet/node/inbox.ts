/** A node's inbox and outbox. */
import { MANUAL_COPY } from '../../core/event.ts'
import type { Message } from '../../core/protocol.ts'
import type { InboxEdit } from '../tick-window.ts'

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
  return {
    get dueTick() {
      return held[0]?.dueTick ?? Number.POSITIVE_INFINITY
    },
    put(message) {
      isSorted = held.push(message) === 1
    },
    sort() {
      if (!isSorted) held.sort(byDueTick)
      isSorted = true
    },
    takeDue: (tick) => ((held[0]?.dueTick ?? Number.POSITIVE_INFINITY) <= tick ? held.shift() : undefined),
    edit(change, flip) {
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
    all: () => held,
  }
}

/** Delivery order: by due tick, then sender, then sequence number. */
export function byDueTick(a: Message, b: Message): number {
  return a.dueTick - b.dueTick || a.from - b.from || a.seq - b.seq
}
