/** Records what one node does as trace events. */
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

export interface NodeRecorder {
  /** The node started. */
  began(tick: number, members: Members): void
  /** The node read a message. */
  read(tick: number, message: Message, members: Members): void
  /** The node ran its timers. */
  woke(tick: number, members: Members): void
  /** The node left, at the tick of the last event. */
  left(): void
  /** The node sent a message, whether or not it will arrive. */
  sent(message: Message, isGarbled: boolean): void
  /**
   * Returns the events since the last call, each tick starting with a tick event. Valid until the next write.
   */
  take(): Uint32Array<ArrayBuffer>
  /** Discards pending events. `members` is the list that the trace already knows. */
  restart(members: Members): void
}

const TICK_HEAD = headWord(TICK, 0, 0)

export function createNodeRecorder(node: number, nodes: number): NodeRecorder {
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
      // Prime the diff and discard its events, which the trace already has.
      compare(members)
      writer.lend()
    },
  }
}
