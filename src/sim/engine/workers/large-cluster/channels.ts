/** The message channels between the shards of a large cluster, one per pair. */

import type { Handover, Neighbours } from '../../fast/large-cluster-shard.ts'
import { blockRow } from '../shard/packing.ts'

/** By shard: the port to it, or null at the owner's own index. */
export type ShardPorts = readonly (MessagePort | null)[]

/** Connects every pair of shards and returns each shard's ports. */
export function connectShards(shards: number): readonly ShardPorts[] {
  const all = Array.from({ length: shards }, (): (MessagePort | null)[] => [])
  for (const [shard, ports] of all.entries()) {
    ports.push(null)
    for (const peerPorts of all.slice(shard + 1)) {
      const { port1, port2 } = new MessageChannel()
      ports.push(port1)
      peerPorts.push(port2)
    }
  }
  return all
}

/** Wraps a shard's ports in functions that exchange handovers. */
export function neighboursFromPorts(ports: ShardPorts): Neighbours {
  const swaps = ports.map((port) => port && swapThrough(port))
  return { shard: ports.indexOf(null), swaps }
}

function swapThrough(port: MessagePort): (mine: Handover) => Promise<Handover> {
  // A faster shard is at most one handover ahead, and the promise buffers that one.
  const listen = (): Promise<Handover> =>
    new Promise((resolve, reject) => {
      port.onmessage = ({ data }: MessageEvent<Handover>) => resolve(data)
      port.onmessageerror = () => reject(new Error('a handover could not be read'))
    })
  let next = listen()
  return async (mine) => {
    const rows = [blockRow(mine.block), ...(mine.payload?.buffers ?? [])]
    port.postMessage(
      mine,
      rows.map(({ buffer }) => buffer),
    )
    const theirs = await next
    next = listen()
    return theirs
  }
}
