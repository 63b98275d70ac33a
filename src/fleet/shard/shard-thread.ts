/**
 * The worker side of a shard: runs its nodes on the coordinator's orders and sends their messages directly to
 * the other shards.
 */
import type { Scenario } from '../../core/scenario.ts'
import { shardOf } from '../../core/shards.ts'
import type { FromShard, Thread, ToShard } from '../thread/wire.ts'
import { type MessageBlock, unpackBlock } from './block.ts'
import { createGate } from './gate.ts'
import { createPeers } from './peers.ts'
import { createBufferPool } from './room.ts'
import { createShard, type Shard, type ShardRegistry } from './shard.ts'
import { runShardWindow } from './shard-work.ts'
import { callersIn, type ShardWork, unpackWork, type WindowBarrier } from './work-order.ts'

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
