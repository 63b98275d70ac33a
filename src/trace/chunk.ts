import type { Digest } from '../core/digest.ts'

/** One round of the trace, as the engine delivers it. */
export interface TraceChunk {
  readonly round: number
  readonly words: Uint32Array
  /** The digest of the trace from its start to this round's end. */
  readonly digest: Digest
}

/** The rounds in [from, to). */
export interface RoundSpan {
  readonly from: number
  readonly to: number
}
