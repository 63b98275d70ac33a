/** What a node did and what came of it, as events: its part of the trace. */
import type { Members } from '../../core/belief.ts'
import {
  BY_STREAM,
  createEventWriter,
  DELIVER,
  DOWN,
  GARBLED,
  headWord,
  LEFT,
  SEND,
  TICK,
  TOUCH,
  UP,
  WAKE,
} from '../../core/event.ts'
import type { Message } from '../../core/protocol.ts'
import { createMemberDiff } from './member-diff.ts'

export interface NodeRecord {
  /** It came up. */
  began(tick: number, members: Members): void
  /** It read a message. */
  read(tick: number, message: Message, members: Members): void
  /** It looked at its timers. */
  woke(tick: number, members: Members): void
  /** It said good-bye at the tick of what was written last. */
  left(): void
  /** It posted a message, whatever becomes of it. */
  sent(message: Message, isGarbled: boolean): void
  /** All since it was last asked, in the order of the ticks, each tick opened by a tick event; holds until more comes. */
  take(): Uint32Array<ArrayBuffer>
  /** Forgets what was not taken; `members` is what the trace knows already. */
  restart(members: Members): void
}

const TICK_HEAD = headWord(TICK, 0, 0)

/** The record of one node, of whom nothing is known. */
export function createNodeRecord(node: number, nodes: number): NodeRecord {
  const writer = createEventWriter()
  let diff = createMemberDiff(nodes)
  let writtenTick = -1
  const deliverHead = headWord(DELIVER, node, 0)
  const wakeHead = headWord(WAKE, node, 0)

  const openTick = (tick: number): void => {
    if (writtenTick !== tick) writer.write2(TICK_HEAD, tick)
    writtenTick = tick
  }
  const compare = (members: Members): void =>
    writer.fill(diff.mostWords(members), (words, at) => diff.compare(members, words, at))

  return {
    began(tick, members) {
      openTick(tick)
      writer.write1(headWord(UP, node, 0))
      compare(members)
    },
    read(tick, { from, seq }, members) {
      openTick(tick)
      writer.write3(deliverHead, from, seq)
      compare(members)
    },
    woke(tick, members) {
      openTick(tick)
      writer.write1(wakeHead)
      compare(members)
    },
    left: () => writer.write1(headWord(DOWN, node, LEFT)),
    sent({ to, kind, seq, dueTick, bytes, transport }, isGarbled) {
      const detail = transport === 'stream' ? kind + BY_STREAM : kind
      writer.write4(headWord(SEND, to, detail), seq, dueTick, bytes)
      if (isGarbled) writer.write4(headWord(TOUCH, to, GARBLED), node, seq, dueTick)
    },
    take() {
      writtenTick = -1
      return writer.lend()
    },
    restart(members) {
      writtenTick = -1
      diff = createMemberDiff(nodes)
      // What the trace knows already is no event.
      compare(members)
      writer.lend()
    },
  }
}
