/** The trace as it is written: what the conductor and the nodes did, in its one fixed order, cut into rounds. */
import { type Digest, EMPTY_DIGEST, foldDigest } from '../../core/digest.ts'
import { createEventWriter, headWord, TICK } from '../../core/event.ts'
import type { Account } from '../tick-window.ts'
import { byTickAndNode, type Segment, segmentsOf } from './segment.ts'

/** One round of the trace. */
export interface Chunk {
  readonly round: number
  readonly words: Uint32Array<ArrayBuffer>
  /** The digest of the trace from its start to this round's end. */
  readonly digest: Digest
}

export interface Ledger {
  /** Of the rounds that are whole. */
  readonly digest: Digest
  /** Notes down what the conductor itself did. */
  note(tick: number, ...words: number[]): void
  /** Takes what was noted and reported; all before `until` is settled then. The accounts must hold until they are written. */
  enter(accounts: readonly Account[], until: number): void
  /** Writes down what was entered, as happens by itself before anything is read. */
  write(): void
  takeChunks(): Chunk[]
}

/** A window that is settled and not yet written down. */
interface Entry {
  readonly noted: readonly Segment[]
  readonly accounts: readonly Account[]
  readonly until: number
}

/** A ledger that goes on from between two rounds. */
export function createLedger(
  ticksPerRound: number,
  from?: { readonly now: number; readonly digest: Digest },
): Ledger {
  const writer = createEventWriter()
  let digest = from?.digest ?? EMPTY_DIGEST
  let chunks: Chunk[] = []
  let round = Math.floor((from?.now ?? 0) / ticksPerRound)
  let own: Segment[] = []
  let writtenTick = -1
  const entered: Entry[] = []

  /** Closes the rounds that are settled whole; a quiet round has a chunk too, if an empty one. */
  const closeRounds = (until: number): void => {
    while ((round + 1) * ticksPerRound <= until) {
      const words = writer.take()
      digest = foldDigest(digest, words)
      chunks.push({ round: round++, words, digest })
    }
  }

  const writeEntry = ({ noted, accounts, until }: Entry): void => {
    const segments = [...noted]
    for (const { node, words } of accounts)
      for (const segment of segmentsOf(node, words)) segments.push(segment)
    for (const { tick, words, start, end } of segments.sort(byTickAndNode)) {
      closeRounds(tick)
      // A tick in which somebody took leave is written in two parts.
      if (tick !== writtenTick) writer.write2(headWord(TICK, 0, 0), tick)
      writtenTick = tick
      writer.append(words, start, end)
    }
    closeRounds(until)
  }
  const write = (): void => entered.splice(0).forEach(writeEntry)

  return {
    get digest() {
      write()
      return digest
    },
    note: (tick, ...words) =>
      own.push({ tick, node: -1, words: Uint32Array.from(words), start: 0, end: words.length }),
    enter(accounts, until) {
      entered.push({ noted: own, accounts, until })
      own = []
    },
    write,
    takeChunks() {
      write()
      const taken = chunks
      chunks = []
      return taken
    },
  }
}
