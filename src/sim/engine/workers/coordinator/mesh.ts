/**
 * The coordinator's view of all shards: runs windows on them, takes snapshots and restores checkpoints. The nodes'
 * messages do not pass through here. The shards open MessageChannels to each other, in `../shard/peers.ts`.
 */
import type { NodeState } from '../../../core/protocol.ts'
import type { Scenario } from '../../../core/scenario.ts'
import { isHeavy } from '../../message-load.ts'
import type { HostSnapshot } from '../../node/host.ts'
import { remainingAfter, type StartOrder, type TickWindow, type WindowReport } from '../../tick-window.ts'
import { type Checkpoint, liveHostSnapshots } from '../../traced/checkpoint.ts'
import { packWork, type ShardWork } from '../shard/packing.ts'
import { createPlacement, createSupervisor, type SupervisorOptions } from './supervisor.ts'

export interface Mesh {
  /**
   * Runs a window. Nodes missing from the returned reports have crashed.
   * @throws if a worker does not start, as do the other methods.
   */
  settle(window: TickWindow, inBackground: boolean): Promise<readonly WindowReport[]>
  /** Takes a snapshot of every running node. Call it between windows. */
  snapshots(): Promise<ReadonlyMap<number, HostSnapshot>>
  /** Restores every node from a checkpoint. */
  restore(checkpoint: Pick<Checkpoint, 'hosts' | 'memories'>): Promise<void>
  /** Switches to a scenario that agrees with the old one up to now. */
  follow(scenario: Scenario): void
  /** By node: the final state of its previous process. */
  readonly memories: readonly (NodeState | null)[]
  /** Sets the final state of a process that could not report it. */
  remember(node: number, memory: NodeState | null): void
  /** Terminates all workers. */
  terminate(): void
}

export type MeshOptions = Omit<SupervisorOptions, 'placement' | 'remember'>

/** In the background, few shards run at a time so that they do not starve the page's thread. */
const BACKGROUND_CONCURRENCY = 2

/** Creates a mesh without workers. A shard's worker lives as long as it has a process. */
export function createMesh(options: MeshOptions): Mesh {
  const { scenario: first, shards } = options
  const placement = createPlacement(first.nodes, shards)
  let scenario = first
  let memories: readonly (NodeState | null)[] = Array.from({ length: first.nodes }, () => null)
  let window = 0
  const remember = (node: number, memory: NodeState | null): void => {
    memories = memories.with(node, memory)
  }
  const { workers, responses, lifecycle, ask, setConcurrency } = createSupervisor({
    ...options,
    placement,
    remember,
  })

  const withMemory = (start: StartOrder) => ({
    start,
    memory: start.memory ? (memories[start.node] ?? null) : null,
  })
  /** Starts the workers that these nodes need. */
  const ensureWorkers = (nodes: Iterable<number>): void => {
    for (const node of nodes) {
      const shard = placement.shardOf(node)
      if (!workers.isThere(shard)) {
        workers.spawn(shard, scenario)
        responses.begin(shard)
      }
      placement.add(node)
    }
  }
  return {
    get memories() {
      return memories
    },
    remember,
    terminate: () => workers.terminate(workers.running()),
    follow(next) {
      scenario = next
      workers.broadcast({ type: 'follow', scenario })
    },

    async settle({ downs, starts, opens, ...bounds }, inBackground) {
      if (isHeavy(bounds)) setConcurrency(1)
      else setConcurrency(inBackground ? BACKGROUND_CONCURRENCY : shards)
      if (downs.length > 0) await lifecycle.end(downs)
      ensureWorkers(starts.map(({ node }) => node))
      window++
      const starting = placement.sort(starts, ({ node }) => node)
      const opening = placement.sort(opens, ({ node }) => node)
      const workOf = (shard: number): ShardWork => ({
        window,
        expect: responses.posted(shard),
        ...remainingAfter(bounds, responses.reports()),
        opens: opening.get(shard) ?? [],
        starts: starting.get(shard)?.map(withMemory) ?? [],
      })
      await ask(new Set([...starting.keys(), ...opening.keys()]), (shard) => {
        workers.post(shard, packWork(workOf(shard)))
      })
      const reports = responses.takeReports()
      const leavers = opens.filter(({ leaves }) => leaves)
      if (leavers.length > 0) await lifecycle.end(leavers.map(({ node }) => ({ node, crash: false })))
      return reports
    },

    async snapshots() {
      window++
      await ask(workers.running(), (shard) =>
        workers.post(shard, { type: 'snapshot', window, expect: responses.posted(shard) }),
      )
      return responses.takeCopies()
    },

    async restore(checkpoint) {
      window++
      // The user waits for a rewind, so run at full speed.
      setConcurrency(shards)
      memories = checkpoint.memories
      const hosts = placement.sort(liveHostSnapshots(checkpoint), ([node]) => node)
      workers.terminate(workers.running().filter((shard) => !hosts.has(shard)))
      for (let node = 0; node < first.nodes; node++) placement.remove(node)
      ensureWorkers(liveHostSnapshots(checkpoint).keys())
      for (let shard = 0; shard < shards; shard++) responses.begin(shard)
      await ask(hosts.keys(), (shard) =>
        workers.post(shard, { type: 'restore', window, hosts: new Map(hosts.get(shard)) }),
      )
    },
  }
}
