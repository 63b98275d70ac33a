/** Records what one node does as trace events. */
import { ABSENT, type Members, UNKNOWN } from '../../core/members/belief.ts'
import type { Message } from '../../core/protocol.ts'
import {
  BY_STREAM,
  CELL,
  createEventWriter,
  DELIVER,
  DETAIL_BIT,
  DOWN,
  doubleWords,
  GARBLED,
  headWord,
  JUDGE,
  LEARN,
  LEFT,
  NODE_BIT,
  NOTE,
  SEND,
  TICK,
  TOUCH,
  UP,
  WAKE,
} from '../../core/records/event.ts'
import { spellKind } from '../undeclared-kinds.ts'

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
  let knownCells: readonly number[] = []
  let writtenTick = -1
  const deliverHead = headWord(DELIVER, node, 0)
  const wakeHead = headWord(WAKE, node, 0)

  const openTick = (tick: number): void => {
    if (writtenTick !== tick) writer.write2(TICK_HEAD, tick)
    writtenTick = tick
  }
  const compare = (members: Members): void => {
    writer.fill(diff.maxWords(members), (words, at) => diff.compare(members, words, at))
    if (!members.cells) return
    for (const [cell, value] of members.cells.entries())
      if (value !== (knownCells[cell] ?? ABSENT))
        writer.write3(headWord(CELL, 0, cell), ...doubleWords(value))
    knownCells = members.cells
  }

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
    sent({ to, kind, undeclaredKind, seq, dueTick, bytes, transport }, isGarbled) {
      if (undeclaredKind !== undefined) spellKind(undeclaredKind, writer)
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

/**
 * Diffs a node's member list after each step. This yields the learn, judge and note events, so protocols do
 * not have to report them.
 */
export interface MemberDiff {
  /** The maximum number of words that one comparison writes. */
  maxWords(members: Members): number
  /** Writes the events starting at `at` and returns the end offset. */
  compare(members: Members, words: Uint32Array, at: number): number
}

const LEARN_AND_JUDGE_WORDS = 4
const NOTE_WORDS = 2
const TWO_32 = 4294967296

/** Starts from an empty member list. */
export function createMemberDiff(nodes: number): MemberDiff {
  const stamps = new Float64Array(nodes).fill(ABSENT)
  const beliefs = new Uint8Array(nodes).fill(UNKNOWN)
  const notes: Int32Array[] = []

  return {
    maxWords: (members) => nodes * (LEARN_AND_JUDGE_WORDS + NOTE_WORDS * (members.notes?.length ?? 0)),

    compare(members, words, start) {
      let at = compareLists(stamps, beliefs, members, words, start)
      for (let note = 0; members.notes && note < members.notes.length; note++) {
        const known = notes[note] ?? new Int32Array(nodes)
        notes[note] = known
        at = compareNotes(note, known, members.notes[note] as Int32Array, words, at)
      }
      return at
    },
  }
}

/**
 * This loop runs after every step of every node, and each worker has to compile and optimise it separately,
 * so it makes no function call per event. Stores into `words` truncate to 32 bits.
 */
function compareLists(
  stamps: Float64Array,
  beliefs: Uint8Array,
  members: Members,
  words: Uint32Array,
  start: number,
): number {
  const { stamps: stampsNow, beliefs: beliefsNow } = members
  let at = start
  for (let subject = 0, nodes = stamps.length; subject < nodes; subject++) {
    const stamp = stampsNow[subject] as number
    if (stamp !== stamps[subject]) {
      stamps[subject] = stamp
      if (stamp !== ABSENT) {
        words[at++] = LEARN | (subject << NODE_BIT)
        words[at++] = stamp
        words[at++] = Math.floor(stamp / TWO_32)
      }
    }
    const belief = beliefsNow[subject] as number
    const before = beliefs[subject] as number
    if (belief !== before) {
      words[at++] = JUDGE | (subject << NODE_BIT) | ((before | (belief << 4)) << DETAIL_BIT)
      beliefs[subject] = belief
    }
  }
  return at
}

function compareNotes(
  note: number,
  known: Int32Array,
  values: Int32Array,
  words: Uint32Array,
  start: number,
): number {
  let at = start
  for (let subject = 0; subject < known.length; subject++) {
    const value = values[subject] as number
    if (value === known[subject]) continue
    known[subject] = value
    words[at++] = NOTE | (subject << NODE_BIT) | (note << DETAIL_BIT)
    words[at++] = value
  }
  return at
}
