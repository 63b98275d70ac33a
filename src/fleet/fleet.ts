import type { RoundDetails } from '../core/inspection.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Chunk } from './conductor/ledger.ts'

/** Whoever runs the nodes of one run: in workers or on one thread, with the same trace. */
export interface Fleet {
  /**
   * Settles all rounds before `round` that are not settled yet, and answers with them. Calmly, it takes longer and leaves
   * the page's thread room to draw, for when nobody waits for them.
   */
  advance(round: number, calmly?: boolean): Promise<readonly Chunk[]>
  /**
   * Goes on under another scenario that agrees with the old one before `tick`, and answers with the first round that
   * is settled anew. What was settled from there on is void.
   */
  fork(scenario: Scenario, tick: number): Promise<number>
  /** Computes settled rounds again, from `from` up to, and not including, `to`. The run itself is not disturbed. */
  recall(from: number, to: number): Promise<readonly Chunk[]>
  /** Replays a round for the details that the trace leaves out. The run itself is not disturbed. */
  inspect(round: number): Promise<RoundDetails>
  dispose(): void
}

/** Nodes that went down together, which nobody had planned: one by its exception, or all that were in a lost worker. */
export interface Crash {
  readonly nodes: readonly number[]
  readonly tick: number
  readonly message: string
  /** It happens each time that the scenario is run, because the text that a node lives by ends it. */
  readonly recurs?: boolean
}

/** What a fleet tells its owner unasked. */
export interface FleetListener {
  /** The run goes on as if the scenario had said so; its owner writes the crash into it, if it does not recur anyway. */
  crashed(crash: Crash): void
  /** The fleet itself is lost, and why. What it is still asked, or was, it answers with nothing. */
  failed(message: string): void
}
