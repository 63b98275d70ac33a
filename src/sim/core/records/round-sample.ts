/** What is recorded of a large cluster. The fast engine writes it, and the views read it. */
import { BELIEFS } from '../members/belief.ts'

/**
 * All beliefs about one member at the end of a round. Recording every pair would take megabytes per round.
 */
export interface RoundSample {
  /** The number of completed rounds, so what changed since the previous sample happened in `round - 1`. */
  readonly round: number
  readonly member: number
  /** By node: 1 if it is up. */
  readonly up: Uint8Array<ArrayBuffer>
  /** By observer: an index into BELIEFS. */
  readonly beliefs: Uint8Array<ArrayBuffer>
  /** The beliefs just before the member was killed, if that was after the round's first tick. */
  readonly beliefsAtKill?: Uint8Array<ArrayBuffer>
  /** By observer: an index into `stamps`. */
  readonly has: Uint16Array<ArrayBuffer>
  /** The distinct timestamps held for the member, ascending. The first is ABSENT. */
  readonly stamps: readonly number[]
  /** The round's messages as (sender, receiver) pairs, sorted by sender. */
  readonly calls: Uint16Array<ArrayBuffer>
  /** By message: 1 if it was dropped. */
  readonly lost: Uint8Array<ArrayBuffer>
  /** The node that was selected when the sample was taken, or null. */
  readonly close: number | null
  /** The selected node's belief about each member; null if none is selected or it is down. */
  readonly list: Uint8Array<ArrayBuffer> | null
  /** The timestamps in that list, by member; ABSENT where it has none. */
  readonly listStamps?: Float64Array<ArrayBuffer>
  /** The sampled belief matrix. It is slow to read, so it is present only on request. */
  readonly blocks?: BeliefBlocks
  /**
   * The fraction of all beliefs that are live: 1 in a converged cluster without suspicions. With timestamps it
   * is up to a round old, because a node counts only when it sends.
   */
  readonly live: number
  /** How many nodes are spreading a rumour. Absent in other protocols. */
  readonly spreaders?: number
}

/** The value for an observer that is down; it follows the last belief. */
export const OBSERVER_DOWN = BELIEFS.length
export const BLOCK_KINDS = BELIEFS.length + 1

/** A block's position in the matrix: observers in rows, members in columns. */
export interface BlockPosition {
  readonly row: number
  readonly column: number
}

export interface BeliefBlocks {
  /** Members per block, and blocks per row. */
  readonly side: number
  readonly across: number
  /** Pairs sampled per block. */
  readonly asked: number
  /** The number of sampled pairs, by block (row-major) and then by belief. */
  readonly counts: Uint8Array<ArrayBuffer>
  /** The selected block, and the belief of each of its pairs (row-major). */
  readonly place: BlockPosition
  readonly pairs: Uint8Array<ArrayBuffer>
}

/** Returns the members per block, chosen so that there are as many blocks per row as members per block. */
export function blockSide(nodes: number): number {
  return Math.ceil(Math.sqrt(nodes))
}
