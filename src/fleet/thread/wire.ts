/** The messages between the threads, as plain types; ports travel beside them. */

import type { RoundDetails } from '../../core/inspection.ts'
import type { NodeState } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Chunk } from '../conductor/ledger.ts'
import type { Crash } from '../fleet.ts'
import type { HostSnapshot } from '../node/host.ts'
import type { Block } from '../shard/block.ts'
import type { ALL_CAME } from '../shard/last-words.ts'
import type { Holding, WorkOrder } from '../shard/work-order.ts'
import type { WorkerScript } from './script-url.ts'

/** What the code of a thread needs of it: a worker's own scope has it, and two ends of a channel in a test. */
export interface Thread<In, Out> {
  onmessage: ((event: MessageEvent<In>) => void) | null
  postMessage(message: Out): void
  postMessage(message: Out, transfer: Transferable[]): void
}

/** From the conductor to a shard. */
export type ToShard =
  /** It is one of so many shards. */
  | { readonly type: 'begin'; readonly scenario: Scenario; readonly shards: number }
  | WorkOrder
  /** Ends processes, and asks what they leave behind as soon as all that the shard said has come in at these peers. */
  | { readonly type: 'end'; readonly nodes: readonly number[]; readonly peers: readonly number[] }
  /** From now on the scenario is another, which agrees with the old one up to now. */
  | { readonly type: 'follow'; readonly scenario: Scenario }
  /** Peers have dialled; the ends of their channels come along. */
  | { readonly type: 'dialled'; readonly callers: readonly number[] }
  /** A peer's worker has ended, and every channel to it. */
  | { readonly type: 'hangup'; readonly peer: number }
  | ({ readonly type: 'snapshot' } & Holding)
  /** Puts the nodes back. What was posted before this window belongs to a future that was left. */
  | { readonly type: 'restore'; readonly window: number; readonly hosts: ReadonlyMap<number, HostSnapshot> }
  | { readonly type: 'crash' }

/** From a shard to the conductor. */
export type FromShard =
  /** What its nodes did in a window, packed; the ends of new channels come along. */
  | Uint32Array
  | { readonly type: 'snapshots'; readonly hosts: ReadonlyMap<number, HostSnapshot> }
  | { readonly type: 'memories'; readonly memories: ReadonlyMap<number, NodeState | null> }
  | { readonly type: 'restored' }
  /** A node has thrown an exception, which ended it; the others go on. */
  | { readonly type: 'threw'; readonly node: number; readonly message: string }
  /** The worker is of no use any more. */
  | { readonly type: 'rejected'; readonly message: string }

/** What comes through the port of a peer. */
export type FromPeer = Block | (typeof ALL_CAME)[keyof typeof ALL_CAME]

/** From the page to the conductor. */
export type ToConductor =
  | {
      readonly type: 'begin'
      readonly scenario: Scenario
      /** In how many workers the nodes run; left out, in the usual number. */
      readonly shards?: number | undefined
      readonly script: WorkerScript
    }
  | { readonly type: 'advance'; readonly call: number; readonly round: number; readonly calmly: boolean }
  | { readonly type: 'fork'; readonly call: number; readonly scenario: Scenario; readonly tick: number }
  | { readonly type: 'recall'; readonly call: number; readonly from: number; readonly to: number }
  | { readonly type: 'inspect'; readonly call: number; readonly round: number }

/** What a call is answered with: rounds, a round's details, or from which round on they are settled anew. */
export type ConductorAnswer = readonly Chunk[] | RoundDetails | number

/** From the conductor to the page. */
export type FromConductor =
  /** It is there: said at first, and then again and again, so that the page notices when it is not. */
  | { readonly type: 'alive' }
  | { readonly type: 'answer'; readonly call: number; readonly answer: ConductorAnswer }
  | { readonly type: 'crashed'; readonly crash: Crash }
  | { readonly type: 'failed'; readonly message: string }

/** A scenario that one worker runs alone, and for how many rounds. */
export interface Trial {
  readonly scenario: Scenario
  readonly rounds: number
}
