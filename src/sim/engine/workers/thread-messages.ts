/**
 * The types of the messages between the page, the coordinator and the shards. Ports are transferred
 * alongside.
 */

import type { NodeState } from '../../core/protocol.ts'
import type { RoundDetails } from '../../core/records/round-details.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Engine } from '../engine.ts'
import type { HostSnapshot } from '../node/host.ts'
import type { Chunk } from '../traced/trace-writer.ts'
import type { DRAIN_MESSAGES } from './shard/drain.ts'
import type { MessageBlock, WindowBarrier, WorkOrder } from './shard/packing.ts'
import type { WorkerScript } from './start-worker.ts'

/** A message endpoint: a worker's global scope, or a channel's port in a test. */
export interface Thread<In, Out> {
  onmessage: ((event: MessageEvent<In>) => void) | null
  postMessage(message: Out): void
  postMessage(message: Out, transfer: Transferable[]): void
}

/** From the coordinator to a shard. */
export type ToShard =
  /** Initialises the worker as one of `shards` shards. */
  | { readonly type: 'begin'; readonly scenario: Scenario; readonly shards: number }
  | WorkOrder
  /** Ends processes. The shard returns their final states once `peers` have received all its messages. */
  | { readonly type: 'end'; readonly nodes: readonly number[]; readonly peers: readonly number[] }
  /** Switches to a scenario that agrees with the old one up to now. */
  | { readonly type: 'follow'; readonly scenario: Scenario }
  /** Peers have opened channels; the ports are attached. */
  | { readonly type: 'dialled'; readonly callers: readonly number[] }
  /** A peer's worker has ended, along with its channels. */
  | { readonly type: 'hangup'; readonly peer: number }
  | ({ readonly type: 'snapshot' } & WindowBarrier)
  /** Restores the nodes. Blocks sent before this window belong to the abandoned timeline. */
  | { readonly type: 'restore'; readonly window: number; readonly hosts: ReadonlyMap<number, HostSnapshot> }
  | { readonly type: 'crash' }

/** From a shard to the coordinator. */
export type FromShard =
  /** The packed reports of a window; the ports of new channels are attached. */
  | Uint32Array
  | { readonly type: 'snapshots'; readonly hosts: ReadonlyMap<number, HostSnapshot> }
  | { readonly type: 'memories'; readonly memories: ReadonlyMap<number, NodeState | null> }
  | { readonly type: 'restored' }
  /** A node threw and ended. The others continue. */
  | { readonly type: 'threw'; readonly node: number; readonly message: string }
  /** The worker is unusable. */
  | { readonly type: 'rejected'; readonly message: string }

/** From one shard to another. */
export type FromPeer = MessageBlock | (typeof DRAIN_MESSAGES)[keyof typeof DRAIN_MESSAGES]

/** What the page can call in the coordinator's worker. */
export type CoordinatorCalls = Required<Omit<Engine, 'dispose' | 'handOver'>> &
  PreviewCalls & {
    /** `script` starts a shard. The number of `shards` defaults to `workersFor(scenario)`. */
    begin(scenario: Scenario, script: WorkerScript, shards: number | undefined): Promise<void>
    /** Terminates the shards. */
    end(): void
  }

/** The calls of `Engine`, for runs that the coordinator computes on its own thread. */
type PreviewCalls = {
  beginPreview(id: number, scenario: Scenario): void
  advancePreview(id: number, round: number): Promise<readonly Chunk[]> | undefined
  forkPreview(id: number, scenario: Scenario, tick: number): Promise<number> | undefined
  replayPreview(id: number, from: number, to: number): Promise<readonly Chunk[]> | undefined
  inspectPreview(id: number, round: number): Promise<RoundDetails> | undefined
  endPreview(id: number): void
}

/** A scenario for one worker to run alone, and its length in rounds. */
export interface Trial {
  readonly scenario: Scenario
  readonly rounds: number
}

export type TrialCalls = { run(trial: Trial): Promise<readonly Chunk[]> }

/** Returns the buffers of a result that consists of chunks, so that they are moved instead of copied. */
export function chunkBuffers(result: unknown): Transferable[] {
  return Array.isArray(result) ? result.map(({ words }: Chunk) => words.buffer) : []
}
