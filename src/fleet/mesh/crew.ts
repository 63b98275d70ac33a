/**
 * Supervises the shard workers: sends them requests, collects their responses, ends processes and handles
 * workers that fail or time out.
 */
import type { NodeState } from '../../core/protocol.ts'
import type { Scenario } from '../../core/scenario.ts'
import { shardName } from '../../core/shards.ts'
import type { FromShard } from '../thread/wire.ts'
import { createShardResponses, type ShardResponses } from './answers.ts'
import { createPendingRequests } from './errands.ts'
import { createLifecycle, type Lifecycle } from './lifecycle.ts'
import { createLosses, type NodeLoss } from './losses.ts'
import type { Placement } from './placement.ts'
import { createShardWorkers, type ShardWorker, type ShardWorkers } from './shard-workers.ts'

export interface Supervisor {
  readonly workers: ShardWorkers
  readonly responses: ShardResponses
  readonly lifecycle: Lifecycle
  /**
   * Sends a request to each shard, with limited concurrency, and waits until each has responded or is lost.
   */
  ask(shards: Iterable<number>, send: (shard: number) => void): Promise<void>
  setBackground(calmly: boolean): void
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
/** In the background, few shards run at a time so that they do not starve the page's thread. */
const BACKGROUND_CONCURRENCY = 2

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
    else if (data.type === 'rejected') lifecycle.lose(shard, data.message)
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
  const workers = createShardWorkers({
    shards,
    launch: (shard) => launch(nameOf(shard)),
    heard: onMessage,
    threw: (shard, message) => (message === undefined ? failToStart(shard) : lifecycle.lose(shard, message)),
  })
  const requests = createPendingRequests({
    timeoutMs: RESPONSE_TIMEOUT_MS,
    isThere: workers.isThere,
    onTimeout(silent) {
      const absent = silent.find((shard) => !workers.hasAnswered(shard))
      if (absent !== undefined) failToStart(absent)
      else for (const shard of silent) lifecycle.lose(shard, 'no answer')
    },
    onComplete: losses.flush,
  })
  const ask: Supervisor['ask'] = (asked, send) => requests.ask([...asked], concurrency, send)
  const lifecycle = createLifecycle({ placement, workers, errands: requests, losses, ask })
  return {
    workers,
    responses,
    lifecycle,
    ask,
    setBackground(calmly) {
      concurrency = calmly ? BACKGROUND_CONCURRENCY : Number.POSITIVE_INFINITY
    },
  }
}
