import type { Message } from '../../core/protocol.ts'
import type { HostReport } from '../node/host.ts'
import type { FromShard } from '../thread/wire.ts'
import type { NodeOpening } from '../tick-window.ts'
import { packBlock } from './block.ts'
import { type BlockRecipient, packReports } from './parcel.ts'
import type { Peers } from './peers.ts'
import type { BufferPool } from './room.ts'
import type { Shard } from './shard.ts'
import type { ShardWork } from './work-order.ts'

export interface ShardWorkOptions {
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
export function runShardWindow(options: ShardWorkOptions, work: ShardWork): void {
  const { shard, peers, blockPool, reportPool, homeOf, post } = options
  if (work.starts.length > 0) startNodes(options, work)
  const reports: HostReport[] = []
  for (let i = 0; i < work.opens.length; i++) {
    const opening = work.opens[i] as NodeOpening
    try {
      reports.push(shard.open(work, opening))
    } catch (error) {
      endNode(options, opening.node, error)
    }
  }

  const calls: BlockRecipient[] = []
  const ends: MessagePort[] = []
  sortMessages(reports, shard, homeOf).forEach((messages, peer) => {
    const end = peers.post(peer, packBlock(work.window, messages, blockPool))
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
