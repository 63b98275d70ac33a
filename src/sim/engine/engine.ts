/** The interface through which a session drives the traced engine. */

import type { RoundDetails } from '../core/records/round-details.ts'
import type { Scenario } from '../core/scenario.ts'
import type { MessageStorm } from '../core/user-code/message-storm.ts'
import type { Chunk } from './traced/trace-writer.ts'

/** Runs the nodes of one scenario. The trace is the same in workers and on one thread. */
export interface Engine {
  /**
   * Settles the remaining rounds before `round` and returns them. `inBackground` runs slower and leaves the page's
   * thread time to draw, for rounds that nobody is waiting for. `isGuarded` stops a script whose messages may exhaust a
   * tab's memory; a later call without it goes on.
   */
  advance(round: number, inBackground?: boolean, isGuarded?: boolean): Promise<readonly Chunk[]>
  /** Returns the storm that ended the run, if `advance` has returned fewer rounds than it was asked for. */
  storm?(): Promise<MessageStorm | null>
  /**
   * Switches to a scenario that agrees with the old one before `tick`. Returns the first round to be
   * recomputed; earlier results from that round on are invalid.
   */
  fork(scenario: Scenario, tick: number): Promise<number>
  /** Replays the settled rounds in [from, to) without disturbing the run. */
  replay(from: number, to: number): Promise<readonly Chunk[]>
  /** Replays a round for the details that the trace leaves out, without disturbing the run. */
  inspect(round: number): Promise<RoundDetails>
  /** Moves a preview's nodes into their own workers now. Later calls wait for that. */
  handOver?(): Promise<void>
  dispose(): void
}

/** An unscheduled crash: one node that threw, or all nodes of a lost worker. */
export interface Crash {
  readonly nodes: readonly number[]
  readonly tick: number
  readonly message: string
  /** True if a script caused it, so that it happens on every run of the scenario. */
  readonly recurs?: boolean
}

/** Events that the engine reports to its owner. */
export interface EngineListener {
  /**
   * The run continues as if the crash had been scheduled. The owner adds it to the scenario unless it
   * `recurs`.
   */
  crashed(crash: Crash): void
  /** The engine itself has failed. Pending and later calls resolve to empty results. */
  failed(message: string): void
}
