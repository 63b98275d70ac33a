/** What the views read of a large cluster: one sample per round, of all beliefs about the focus member. */

import type { GossipMode, SpreadTheory } from '../../sim/core/math/spread-theory.ts'
import type { BlockPosition, RoundSample } from '../../sim/core/records/round-sample.ts'
import type { Result } from '../../sim/core/result.ts'

/** Above this live fraction the nodes know each other, and the remaining suspicions hardly affect a spread. */
export const CONVERGED_FRACTION = 0.99

/** Progress of a replay from the start. */
export interface ReplayProgress {
  readonly round: number
  readonly until: number
}

/**
 * The sample of round r is the state after r rounds, with the messages that led to it. Reads never wait: what
 * is missing is computed in the background, and `version` changes when it arrives.
 */
export interface RoundSamples {
  readonly version: number
  /** The focus member, from the view state. */
  readonly member: number
  /**
   * The sample of the last whole round at the drawn position; null until the nodes have started. Just after
   * the focus or the selection has changed, it is still about the previous one: check `member` and `close`.
   */
  readonly current: RoundSample | null
  /** The replay that is running, or null. */
  readonly progress: ReplayProgress | null
  /** A stored sample. That of the round after `current` has the messages that are in flight. */
  at(round: number): RoundSample | null
  /**
   * The focus member's consecutive samples from a round up to `current`, as far back as they are stored.
   * Missing ones are replayed in a second cluster, so ask only for what you show.
   */
  history(fromRound: number): readonly RoundSample[]
  /** Samples the belief matrix into `blocks`, with one block in full. It is slow, so stop it with null. */
  selectBlock(block: BlockPosition | null): void
  /** The expected spread for this node count; null while it is being computed. */
  theory(mode: GossipMode): SpreadTheory | null
  /** Computes a round's sample about any member, with any node's list. The focus stays as it is. */
  read(round: number, member: number, node: number | null): Promise<Result<RoundSample>>
}
