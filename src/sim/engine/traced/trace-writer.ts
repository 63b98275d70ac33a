/**
 * Merges the events of the coordinator and the nodes into the trace, in a fixed order, one chunk per round.
 */
import { type Digest, EMPTY_DIGEST, foldDigest } from '../../core/records/digest.ts'
import { createEventWriter, EVENT_WORDS, eventKind, headWord, TICK } from '../../core/records/event.ts'
import type { WindowReport } from '../tick-window.ts'
import { numberKinds } from '../undeclared-kinds.ts'

/** One round of the trace. */
export interface Chunk {
  readonly round: number
  readonly words: Uint32Array<ArrayBuffer>
  /** The digest of the trace from its start to this round's end. */
  readonly digest: Digest
  /** The undeclared message kinds that a script has sent so far, if any. */
  readonly undeclaredKinds?: readonly string[]
}

export interface TraceWriter {
  /** The digest of the completed rounds. */
  readonly digest: Digest
  readonly undeclaredKinds: readonly string[]
  /** Records an event of the coordinator itself. */
  note(tick: number, ...words: number[]): void
  /**
   * Queues a window's events and settles all ticks before `until`. The reports must stay valid until they are
   * written.
   */
  enqueue(reports: readonly WindowReport[], until: number): void
  /** Writes the queued windows. Every read does this first. */
  write(): void
  takeChunks(): Chunk[]
}

/** A settled window that has not been written yet. */
interface Entry {
  readonly noted: readonly Segment[]
  readonly reports: readonly WindowReport[]
  readonly until: number
}

/** Creates a trace writer, optionally resuming at a round boundary. `declaredKinds` is set if a script runs. */
export function createTraceWriter(
  ticksPerRound: number,
  from?: { readonly now: number; readonly digest: Digest; readonly undeclaredKinds?: readonly string[] },
  declaredKinds?: number,
): TraceWriter {
  const writer = createEventWriter()
  let digest = from?.digest ?? EMPTY_DIGEST
  const kinds = [...(from?.undeclaredKinds ?? [])]
  let chunks: Chunk[] = []
  let round = Math.floor((from?.now ?? 0) / ticksPerRound)
  let ownSegments: Segment[] = []
  let writtenTick = -1
  const queued: Entry[] = []

  /** Emits a chunk for each completed round, even an empty one. */
  const closeRounds = (until: number): void => {
    while ((round + 1) * ticksPerRound <= until) {
      const written = writer.take()
      const words = declaredKinds === undefined ? written : numberKinds(written, declaredKinds, kinds)
      digest = foldDigest(digest, words)
      chunks.push({ round: round++, words, digest, ...(kinds.length > 0 && { undeclaredKinds: [...kinds] }) })
    }
  }

  const writeEntry = ({ noted, reports, until }: Entry): void => {
    const segments = [...noted]
    for (const { node, words } of reports)
      for (const segment of segmentsOf(node, words)) segments.push(segment)
    for (const { tick, words, start, end } of segments.sort(byTickAndNode)) {
      closeRounds(tick)
      // A tick in which a node left is written in two parts.
      if (tick !== writtenTick) writer.write2(headWord(TICK, 0, 0), tick)
      writtenTick = tick
      writer.append(words, start, end)
    }
    closeRounds(until)
  }
  const write = (): void => queued.splice(0).forEach(writeEntry)

  return {
    get digest() {
      write()
      return digest
    },
    get undeclaredKinds() {
      write()
      return kinds
    },
    note: (tick, ...words) =>
      ownSegments.push({ tick, node: -1, words: Uint32Array.from(words), start: 0, end: words.length }),
    enqueue(reports, until) {
      queued.push({ noted: ownSegments, reports, until })
      ownSegments = []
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

/** The events of one node at one tick, as a range of its reported words. Node −1 is the coordinator. */
interface Segment {
  readonly tick: number
  readonly node: number
  readonly words: Uint32Array
  readonly start: number
  /** Exclusive. */
  readonly end: number
}

/** Splits a report's words at its tick events. */
export function segmentsOf(node: number, words: Uint32Array): Segment[] {
  const segments: Segment[] = []
  let at = 0
  while (at < words.length) {
    const tick = words[at + 1] as number
    const start = at + 2
    at = start
    while (at < words.length && eventKind(words[at] as number) !== TICK)
      at += EVENT_WORDS[eventKind(words[at] as number)] as number
    segments.push({ tick, node, words, start, end: at })
  }
  return segments
}

/** The trace's order: by tick, then the coordinator, then the nodes by index. */
export function byTickAndNode(a: Segment, b: Segment): number {
  return a.tick - b.tick || a.node - b.node
}
