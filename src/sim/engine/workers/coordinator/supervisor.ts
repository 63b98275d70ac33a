/**
 * Supervises the shard workers: sends them requests, collects their responses, ends processes and handles
 * workers that fail or time out.
 */
import type { NodeState } from '../../../core/protocol.ts'
import type { Scenario } from '../../../core/scenario.ts'
import { shardName, shardOf } from '../../../core/shards.ts'
import type { HostSnapshot } from '../../node/host.ts'
import type { ProcessEnd, WindowReport } from '../../tick-window.ts'
import { NOT_DOWNLOADED } from '../downloads.ts'
import { type BlockRecipient, unpackReports } from '../shard/packing.ts'
import type { FromShard } from '../thread-messages.ts'
import { SCRIPT_TIMEOUT_MS } from '../watchdog.ts'
import { createPendingRequests, type PendingRequests } from './pending-requests.ts'
import { createShardWorkers, type ShardWorker, type ShardWorkers } from './shard-workers.ts'

export interface Supervisor {
  readonly workers: ShardWorkers
  readonly responses: ShardResponses
  readonly lifecycle: Lifecycle
  /**
   * Sends a request to each shard, with limited concurrency, and waits until each has responded or is lost.
   */
  ask(shards: Iterable<number>, send: (shard: number) => void): Promise<void>
  /** Sets how many shards work at a time. */
  setConcurrency(shards: number): void
}

export interface SupervisorOptions {
  readonly scenario: Scenario
  /** The number of workers, at most one per node. */
  readonly shards: number
  /** Starts a worker that runs `runShard`. */
  launch(name: string): ShardWorker
  readonly placement: Placement
  /** Called with the final state of a process. */
  remember(node: number, memory: NodeState | null): void
  /** Called with all losses of one window, in node order. */
  crashed(lost: readonly NodeLoss[]): void
}

const RESPONSE_TIMEOUT_MS = 15_000

export function createSupervisor({
  scenario,
  shards,
  launch,
  placement,
  remember,
  crashed,
}: SupervisorOptions): Supervisor {
  const responses = createShardResponses(shards)
  const losses = createLosses(crashed)
  const nameOf = (shard: number): string => shardName(shard, scenario.nodes, shards)
  let concurrency = Number.POSITIVE_INFINITY

  const onMessage = (shard: number, event: MessageEvent<FromShard>): void => {
    const { data } = event
    if (data instanceof Uint32Array)
      responses.report(data).forEach((call, i) => {
        // Browsers create `event.ports` on first access, and most reports have none.
        workers.connect(shard, call.shard, event.ports[i] as MessagePort)
      })
    else if (data.type === 'rejected') onError(shard, data.message)
    else if (data.type === 'snapshots') responses.copy(data.hosts)
    else if (data.type === 'memories') for (const [node, memory] of data.memories) remember(node, memory)
    else if (data.type === 'threw') {
      // The other nodes of the shard still have to report.
      lifecycle.loseOne(shard, data.node, data.message)
      return
    }
    requests.settle(shard)
  }
  /** A worker that never started is a failure of the run, not a node crash. */
  const failToStart = (shard: number): void => requests.fail(new Error(`${nameOf(shard)} did not start`))
  const onError = (shard: number, message = NOT_DOWNLOADED): void => {
    // A script that did not arrive is no crash of the node.
    if (message.endsWith(NOT_DOWNLOADED))
      requests.fail(new Error(`${nameOf(shard)} did not start: ${message}`))
    else lifecycle.lose(shard, message)
  }
  const workers = createShardWorkers({
    shards,
    launch: (shard) => launch(nameOf(shard)),
    heard: onMessage,
    threw: onError,
  })
  const requests = createPendingRequests({
    timeoutMs: scenario.code ? SCRIPT_TIMEOUT_MS : RESPONSE_TIMEOUT_MS,
    isThere: workers.isThere,
    onTimeout(silent) {
      const absent = silent.find((shard) => !workers.hasAnswered(shard))
      if (absent !== undefined) failToStart(absent)
      else for (const shard of silent) lifecycle.lose(shard, 'no answer')
    },
    onComplete: losses.flush,
  })
  const ask: Supervisor['ask'] = (shards, send) => requests.ask([...shards], concurrency, send)
  const lifecycle = createLifecycle({ placement, workers, requests, losses, ask })
  return {
    workers,
    responses,
    lifecycle,
    ask,
    setConcurrency(count) {
      concurrency = count
    },
  }
}

/**
 * Collects the shards' responses in a window, in any order, and counts the message blocks that they sent to
 * each other.
 */
interface ShardResponses {
  /**
   * Stores a shard's report. Returns the shards to which it opened a channel, in the order of the attached
   * ports.
   */
  report(parcel: Uint32Array): readonly BlockRecipient[]
  /** Stores node snapshots. */
  copy(hosts: ReadonlyMap<number, HostSnapshot>): void
  /** The blocks sent to a shard in completed windows since its worker started or was restored. */
  posted(shard: number): number
  /** Resets the block count of a shard whose worker starts or is restored. */
  begin(shard: number): void
  /** The reports that have arrived in this window. */
  reports(): readonly WindowReport[]
  /** Ends the window and returns its nodes' reports. */
  takeReports(): readonly WindowReport[]
  takeCopies(): ReadonlyMap<number, HostSnapshot>
}

function createShardResponses(shards: number): ShardResponses {
  const posted: number[] = Array.from({ length: shards }, () => 0)
  let reports: WindowReport[] = []
  let calls: BlockRecipient[] = []
  let copies = new Map<number, HostSnapshot>()
  return {
    report(parcel) {
      const report = unpackReports(parcel)
      reports.push(...report.reports)
      calls.push(...report.calls)
      return report.calls.filter(({ isFirst }) => isFirst)
    },
    copy(hosts) {
      for (const [node, host] of hosts) copies.set(node, host)
    },
    posted: (shard) => posted[shard] as number,
    begin(shard) {
      posted[shard] = 0
    },
    reports: () => reports,
    takeReports() {
      for (const { shard } of calls) posted[shard] = (posted[shard] as number) + 1
      const taken = reports
      reports = []
      calls = []
      return taken
    },
    takeCopies() {
      const taken = copies
      copies = new Map()
      return taken
    },
  }
}

/** Ends processes, scheduled or not. A worker ends with its last process. */
interface Lifecycle {
  /** Ends processes after they have reported their final state. */
  end(downs: readonly ProcessEnd[]): Promise<void>
  /** Handles the loss of a worker and all its processes. */
  lose(shard: number, message: string): void
  /** Handles the loss of one node, and ends its worker if it was the last one there. */
  loseOne(shard: number, node: number, message: string): void
}

interface LifecycleParts {
  readonly placement: Placement
  readonly workers: ShardWorkers
  readonly requests: PendingRequests
  readonly losses: Losses
  /** Sends a request to each shard, with the current window's concurrency. */
  ask(shards: Iterable<number>, send: (shard: number) => void): Promise<void>
}

function createLifecycle({ placement, workers, requests, losses, ask }: LifecycleParts): Lifecycle {
  const lose = (shard: number, message: string): void => {
    const nodes = [...placement.nodesIn(shard)]
    nodes.forEach(placement.remove)
    workers.terminate([shard])
    if (nodes.length > 0) losses.add({ nodes, message })
    requests.settle(shard)
    if (!requests.isPending()) losses.flush()
  }
  return {
    lose,
    loseOne(shard, node, message) {
      if (!placement.nodesIn(shard).has(node)) return
      if (placement.nodesIn(shard).size === 1) lose(shard, message)
      else {
        placement.remove(node)
        losses.add({ nodes: [node], message })
      }
    },
    async end(downs) {
      const ending = placement.sort(
        downs.filter(({ node }) => placement.remove(node)),
        ({ node }) => node,
      )
      const peers = workers.running()
      await ask(ending.keys(), (shard) =>
        workers.post(shard, {
          type: 'end',
          peers,
          nodes: (ending.get(shard) ?? []).map(({ node }) => node),
        }),
      )
      const empty = [...ending.keys()].filter((shard) => placement.nodesIn(shard).size === 0)
      const crashing = empty.filter((shard) => ending.get(shard)?.some(({ crash }) => crash))
      workers.terminate(empty.filter((shard) => !crashing.includes(shard)))
      await ask(crashing, (shard) => workers.post(shard, { type: 'crash' }))
    },
  }
}

/** An unscheduled loss: one node that threw, or all nodes of a lost worker. */
export interface NodeLoss {
  readonly nodes: readonly number[]
  readonly message: string
}

/** Buffers losses so that thread timing cannot affect the order in which they are reported. */
interface Losses {
  add(loss: NodeLoss): void
  flush(): void
}

/** On `flush`, `crashed` receives all buffered losses in node order. */
function createLosses(crashed: (lost: readonly NodeLoss[]) => void): Losses {
  let lost: NodeLoss[] = []
  return {
    add: (loss) => lost.push(loss),
    flush() {
      if (lost.length === 0) return
      const all = lost.sort((a, b) => (a.nodes[0] as number) - (b.nodes[0] as number))
      lost = []
      crashed(all)
    },
  }
}

// Tracks which nodes run in which shard.

interface Placement {
  /** The shard that a node is assigned to. */
  shardOf(node: number): number
  /** The nodes that have a process in a shard. */
  nodesIn(shard: number): ReadonlySet<number>
  /** Records that a node has a process. */
  add(node: number): void
  /** Records that a node's process ended. Returns false if it had none. */
  remove(node: number): boolean
  /** Groups items by the shard of their node. */
  sort<Item>(items: Iterable<Item>, nodeOf: (item: Item) => number): ReadonlyMap<number, readonly Item[]>
}

export function createPlacement(nodes: number, shards: number): Placement {
  const processes = Array.from({ length: shards }, () => new Set<number>())
  const homeOf = (node: number): number => shardOf(node, nodes, shards)
  const nodesIn = (shard: number): Set<number> => processes[shard] as Set<number>
  return {
    shardOf: homeOf,
    nodesIn,
    add: (node) => nodesIn(homeOf(node)).add(node),
    remove: (node) => nodesIn(homeOf(node)).delete(node),
    sort<Item>(items: Iterable<Item>, nodeOf: (item: Item) => number) {
      const sorted = new Map<number, Item[]>()
      for (const item of items) {
        const shard = homeOf(nodeOf(item))
        const others = sorted.get(shard)
        if (others) others.push(item)
        else sorted.set(shard, [item])
      }
      return sorted
    },
  }
}
