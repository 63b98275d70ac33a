/** The channels between the shards of a crowd: one for each pair. */
import { rowOf } from '../shard/block.ts'
import type { Handover, Neighbours } from './crowd-shard.ts'

/** By shard, the end of the channel to it; null in the place of the one that has them. */
export type Ports = readonly (MessagePort | null)[]

/** The ports of each of so many shards. */
export function connect(shards: number): readonly Ports[] {
  const all = Array.from({ length: shards }, (): (MessagePort | null)[] => [])
  for (const [shard, ports] of all.entries()) {
    ports.push(null)
    for (const later of all.slice(shard + 1)) {
      const { port1, port2 } = new MessageChannel()
      ports.push(port1)
      later.push(port2)
    }
  }
  return all
}

/** The other shards, as seen through these ports. */
export function neighboursBehind(ports: Ports): Neighbours {
  const swaps = ports.map((port) => port && swapThrough(port))
  return { shard: ports.indexOf(null), swaps }
}

function swapThrough(port: MessagePort): (mine: Handover) => Promise<Handover> {
  // A quicker shard is one handover ahead at most, and that one waits in the promise.
  const listen = (): Promise<Handover> =>
    new Promise((resolve, reject) => {
      port.onmessage = ({ data }: MessageEvent<Handover>) => resolve(data)
      port.onmessageerror = () => reject(new Error('a handover could not be read'))
    })
  let next = listen()
  return async (mine) => {
    const rows = [rowOf(mine.block), ...(mine.cargo?.crates ?? [])]
    port.postMessage(
      mine,
      rows.map(({ buffer }) => buffer),
    )
    const theirs = await next
    next = listen()
    return theirs
  }
}
