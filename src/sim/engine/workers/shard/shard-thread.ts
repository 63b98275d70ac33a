/**
 * The worker side of a shard: runs its nodes on the coordinator's orders and sends their messages directly to
 * the other shards.
 */
import type { Message } from '../../../core/protocol.ts'
import type { Scenario } from '../../../core/scenario.ts'
import { shardOf } from '../../../core/shards.ts'
import { isHeavy } from '../../message-load.ts'
import type { HostReport } from '../../node/host.ts'
import { type NodeOpening, remainingAfter } from '../../tick-window.ts'
import { createShard, type Shard, type ShardRegistry } from '../../traced/shard.ts'
import type { FromShard, Thread, ToShard } from '../thread-messages.ts'
import {
  type BlockRecipient,
  type BufferPool,
  callersIn,
  createBufferPool,
  type MessageBlock,
  packBlock,
  packReports,
  restoreBodies,
  type ShardWork,
  unpackBlock,
  unpackWork,
  type WindowBarrier,
} from './packing.ts'
import { createPeers, type Peers } from './peers.ts'

/** Starts handling the coordinator's messages. `registryFor` may load code asynchronously. */
export function runShard(
  thread: Thread<ToShard, FromShard>,
  registryFor: (scenario: Scenario) => ShardRegistry | Promise<ShardRegistry>,
): void {
  let shard: Shard
  let homeOf: (node: number) => number
  const gate = createGate<MessageBlock>()
  const peers = createPeers(gate.arrive)
  const blockPool = createBufferPool<Float64Array>(Float64Array)
  const reportPool = createBufferPool<Uint32Array>(Uint32Array)

  const post = (message: FromShard, transfer?: Transferable[]): void =>
    transfer ? thread.postMessage(message, transfer) : thread.postMessage(message)
  /**
   * Waits for all blocks sent before the order's window, delivers them to the running nodes and then
   * proceeds.
   */
  const afterDelivery = <Order extends WindowBarrier>(order: Order, proceed: (order: Order) => void): void =>
    gate.whenReceived(order.expect, order.window, (blocks) => {
      for (let i = 0; i < blocks.length; i++) unpackBlock(blocks[i] as MessageBlock).forEach(shard.receive)
      proceed(order)
    })
  /** Queues the coordinator's messages until the registry has loaded. */
  const beginWhenLoaded = (scenario: Scenario, loading: Promise<ShardRegistry>): void => {
    const waiting: MessageEvent<ToShard>[] = []
    thread.onmessage = (event) => waiting.push(event)
    loading
      .then((registry) => {
        shard = createShard({ scenario, registry, records: true })
        thread.onmessage = handle
        waiting.forEach(handle)
      })
      .catch((error: unknown) => post({ type: 'rejected', message: String(error) }))
  }

  const accept = (callers: readonly number[], event: MessageEvent): void => {
    for (let i = 0; i < callers.length; i++) peers.accept(callers[i] as number, event.ports[i] as MessagePort)
  }
  const work = (what: ShardWork): void =>
    runShardWindow({ shard, peers, blockPool, reportPool, homeOf, post }, what)

  const handle = (event: MessageEvent<ToShard>): void => {
    const { data } = event
    if (!('type' in data)) {
      accept(callersIn(data), event)
      afterDelivery(unpackWork(data), work)
      return
    }
    switch (data.type) {
      case 'begin': {
        const { scenario, shards } = data
        homeOf = (node) => shardOf(node, scenario.nodes, shards)
        const registry = registryFor(scenario)
        if (registry instanceof Promise) beginWhenLoaded(scenario, registry)
        else shard = createShard({ scenario, registry, records: true })
        break
      }
      case 'open':
        afterDelivery(data, work)
        break
      case 'dialled':
        accept(data.callers, event)
        break
      case 'hangup':
        peers.hangUp(data.peer)
        break
      case 'snapshot':
        afterDelivery(data, () => post({ type: 'snapshots', hosts: shard.snapshots() }))
        break
      case 'end': {
        const memories = new Map(data.nodes.map((node) => [node, shard.end(node)]))
        peers.whenDrained(data.peers, () => post({ type: 'memories', memories }))
        break
      }
      case 'follow':
        shard.follow(data.scenario)
        break
      case 'restore':
        gate.reset(data.window)
        shard.restore(data.hosts)
        post({ type: 'restored' })
        break
      case 'crash':
        throw new Error('this worker was made to crash')
    }
  }
  thread.onmessage = handle
}

interface ShardWorkOptions {
  readonly shard: Shard
  readonly peers: Peers
  readonly blockPool: BufferPool<Float64Array>
  readonly reportPool: BufferPool<Uint32Array>
  /** Returns a node's shard. */
  homeOf(node: number): number
  post(message: FromShard, transfer?: Transferable[]): void
}

/**
 * Runs a window, posts the nodes' messages to the peers and reports to the coordinator.
 *
 * A node with its own worker gets here once per round, too rarely for the browser to optimise the code. Hence
 * the indexed loops, here and in the packing code: in unoptimised code an iterator costs more than its one or
 * two items.
 */
function runShardWindow(options: ShardWorkOptions, work: ShardWork): void {
  const { shard, peers, blockPool, reportPool, homeOf, post } = options
  if (work.starts.length > 0) startNodes(options, work)
  const reports: HostReport[] = []
  for (let i = 0; i < work.opens.length; i++) {
    const opening = work.opens[i] as NodeOpening
    try {
      reports.push(shard.open(remainingAfter(work, reports), opening))
    } catch (error) {
      endNode(options, opening.node, error)
    }
  }

  const calls: BlockRecipient[] = []
  const sharesStrings = isHeavy(remainingAfter(work, reports))
  const ends: MessagePort[] = []
  sortMessages(reports, shard, homeOf).forEach((messages, peer) => {
    const block = packBlock(work.window, messages, blockPool, sharesStrings)
    const end = peers.post(peer, block)
    // A built-in node's body may be part of its state.
    restoreBodies(block)
    if (end) ends.push(end)
    calls.push({ shard: peer, isFirst: end !== null })
  })
  post(packReports(reports, calls, reportPool), ends.length > 0 ? ends : undefined)
}

function startNodes(options: ShardWorkOptions, { starts }: ShardWork): void {
  for (const { start, memory } of starts)
    try {
      options.shard.start(start, memory)
    } catch (error) {
      endNode(options, start.node, error)
    }
}

/** An exception ends only the node that threw it. */
function endNode({ shard, post }: ShardWorkOptions, node: number, error: unknown): void {
  shard.end(node)
  post({ type: 'threw', node, message: String(error) })
}

/** Delivers local messages and returns the others grouped by the receiver's shard. */
function sortMessages(
  reports: readonly HostReport[],
  shard: Shard,
  homeOf: (node: number) => number,
): ReadonlyMap<number, readonly Message[]> {
  const blocks = new Map<number, Message[]>()
  for (let i = 0; i < reports.length; i++) {
    const { node, messages } = reports[i] as HostReport
    for (let j = 0; j < messages.length; j++) {
      const message = messages[j] as Message
      const peer = homeOf(message.to)
      const block = blocks.get(peer)
      if (peer === homeOf(node)) shard.receive(message)
      else if (block) block.push(message)
      else blocks.set(peer, [message])
    }
  }
  return blocks
}

// Holds a shard back until all message blocks sent in earlier windows have arrived. A peer's block from the
// current window can overtake an older block on another port, so blocks are counted by the window in which
// they were sent.

export interface Gate<Block> {
  /** Adds a block that was sent in `window`. */
  arrive(window: number, block: Block): void
  /**
   * Calls `run` with the new blocks from before `window`, once `expect` such blocks have arrived in total.
   */
  whenReceived(expect: number, window: number, run: (blocks: readonly Block[]) => void): void
  /** Resets the count and ignores blocks sent before `window` from now on. */
  reset(window: number): void
}

interface Arrived<Block> {
  readonly window: number
  readonly block: Block
}

export function createGate<Block>(): Gate<Block> {
  let first = 0
  let arrived: Arrived<Block>[] = []
  /** The number of blocks passed on so far. */
  let handed = 0
  let waiting: {
    readonly expect: number
    readonly window: number
    run(blocks: readonly Block[]): void
  } | null = null

  const tryRun = (): void => {
    if (waiting === null || handed + arrived.length < waiting.expect) return
    const { expect, window, run } = waiting
    const due: Block[] = []
    const deferred: Arrived<Block>[] = []
    for (let i = 0; i < arrived.length; i++) {
      const one = arrived[i] as Arrived<Block>
      if (one.window < window) due.push(one.block)
      else deferred.push(one)
    }
    if (handed + due.length < expect) return
    arrived = deferred
    handed += due.length
    waiting = null
    run(due)
  }

  return {
    arrive(window, block) {
      if (window < first) return
      arrived.push({ window, block })
      tryRun()
    },
    whenReceived(expect, window, run) {
      waiting = { expect, window, run }
      tryRun()
    },
    reset(window) {
      first = window
      arrived = []
      handed = 0
      waiting = null
    },
  }
}
