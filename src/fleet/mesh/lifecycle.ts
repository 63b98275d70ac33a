import type { Down } from '../tick-window.ts'
import type { Errands } from './errands.ts'
import type { Losses } from './losses.ts'
import type { Placement } from './placement.ts'
import type { ShardWorkers } from './shard-workers.ts'

/** How processes end, as planned or not, and their workers with the last one in each. */
export interface Lifecycle {
  /** Ends processes when they have said what they leave behind. */
  end(downs: readonly Down[]): Promise<void>
  /** A worker has ended, and with it all processes that still were in it. */
  lose(shard: number, message: string): void
  /** A node has ended, and its worker with it if it was the last one there. */
  loseOne(shard: number, node: number, message: string): void
}

export interface LifecycleParts {
  readonly placement: Placement
  readonly workers: ShardWorkers
  readonly errands: Errands
  readonly losses: Losses
  /** Asks shards, as many at a time as the window allows. */
  ask(shards: Iterable<number>, say: (shard: number) => void): Promise<void>
}

/** For the processes that a placement knows. */
export function createLifecycle({ placement, workers, errands, losses, ask }: LifecycleParts): Lifecycle {
  const lose = (shard: number, message: string): void => {
    const nodes = [...placement.nodesIn(shard)]
    nodes.forEach(placement.remove)
    workers.terminate([shard])
    if (nodes.length > 0) losses.add({ nodes, message })
    errands.settle(shard)
    if (!errands.isUnderWay()) losses.tell()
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
      const peers = workers.there()
      await ask(ending.keys(), (shard) =>
        workers.tell(shard, {
          type: 'end',
          peers,
          nodes: (ending.get(shard) ?? []).map(({ node }) => node),
        }),
      )
      const empty = [...ending.keys()].filter((shard) => placement.nodesIn(shard).size === 0)
      const crashing = empty.filter((shard) => ending.get(shard)?.some(({ crash }) => crash))
      workers.terminate(empty.filter((shard) => !crashing.includes(shard)))
      await ask(crashing, (shard) => workers.tell(shard, { type: 'crash' }))
    },
  }
}
