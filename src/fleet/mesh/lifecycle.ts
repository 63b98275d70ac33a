import type { ProcessEnd } from '../tick-window.ts'
import type { PendingRequests } from './errands.ts'
import type { Losses } from './losses.ts'
import type { Placement } from './placement.ts'
import type { ShardWorkers } from './shard-workers.ts'

/** Ends processes, scheduled or not. A worker ends with its last process. */
export interface Lifecycle {
  /** Ends processes after they have reported their final state. */
  end(downs: readonly ProcessEnd[]): Promise<void>
  /** Handles the loss of a worker and all its processes. */
  lose(shard: number, message: string): void
  /** Handles the loss of one node, and ends its worker if it was the last one there. */
  loseOne(shard: number, node: number, message: string): void
}

export interface LifecycleParts {
  readonly placement: Placement
  readonly workers: ShardWorkers
  readonly errands: PendingRequests
  readonly losses: Losses
  /** Sends a request to each shard, with the current window's concurrency. */
  ask(shards: Iterable<number>, send: (shard: number) => void): Promise<void>
}

export function createLifecycle({
  placement,
  workers,
  errands: requests,
  losses,
  ask,
}: LifecycleParts): Lifecycle {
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
