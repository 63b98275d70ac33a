/**
 * The page's client for the workers of a large cluster: sends each request to every shard and joins the
 * responses.
 */

import type { GossipMode, SpreadTheory } from '../../../core/math/spread-theory.ts'
import type { RoundSample } from '../../../core/records/round-sample.ts'
import { joinRoundSamples } from '../../fast/round-sample.ts'
import type { Thread } from '../thread-messages.ts'
import { connectShards } from './channels.ts'
import type {
  ClusterResponse,
  OutOfMemory,
  SampleRequest,
  TheoryRequest,
  ToCluster,
} from './cluster-thread.ts'

/** A shard's worker ended unexpectedly, as happens when memory runs out. */
interface LostShard {
  readonly shard: number
  readonly shards: number
  /** The error message. There is none if the worker's script could not be loaded. */
  readonly thrown?: string
}

/** Only one request may be pending at a time. */
export interface ClusterWorkers {
  /** If a worker is lost or out of memory, all are terminated and every later call returns that failure. */
  run(request: SampleRequest): Promise<RoundSample | OutOfMemory | LostShard>
  /**
   * Computes the theoretical spread curve, or null if the worker is lost. Use separate workers from those
   * that `run`.
   */
  computeTheory(nodes: number, gossipMode: GossipMode): Promise<SpreadTheory | null>
  dispose(): void
}

/** A thread that runs `runLargeCluster`. */
export interface ClusterWorker extends Thread<ClusterResponse, ToCluster> {
  onerror: ((event: ErrorEvent) => void) | null
  terminate(): void
}

/** Launches and connects the workers. More than one shard requires `supportsFastEngine`. */
export function createClusterWorkers(
  shards: number,
  launch: (shard: number) => ClusterWorker,
): ClusterWorkers {
  let failure: OutOfMemory | LostShard | null = null
  let onFailure = (_: OutOfMemory | LostShard): void => undefined
  const dispose = (): void => {
    for (const worker of workers) worker.terminate()
  }
  /** Terminates all workers, which would otherwise wait for the failed one forever and hold their memory. */
  const abort = (reason: OutOfMemory | LostShard): void => {
    failure ??= reason
    dispose()
    onFailure(failure)
  }
  const workers = connectShards(shards).map((ports, shard) => {
    const worker = launch(shard)
    worker.onerror = (event) => {
      event.preventDefault()
      abort({ shard, shards, thrown: event.message })
    }
    if (shards > 1)
      worker.postMessage(
        { ports },
        ports.filter((port) => port !== null),
      )
    return worker
  })
  const broadcast = <Answer extends RoundSample | SpreadTheory>(request: SampleRequest | TheoryRequest) =>
    new Promise<Answer[] | OutOfMemory | LostShard>((resolve) => {
      if (failure) return resolve(failure)
      onFailure = resolve
      const responses: Answer[] = []
      let remaining = shards
      for (const [shard, worker] of workers.entries()) {
        worker.onmessage = ({ data }) => {
          if ('fits' in data) return abort(data)
          if ('thrown' in data) return abort({ shard, shards, ...data })
          responses[shard] = data as Answer
          if (--remaining === 0) resolve(responses)
        }
        worker.postMessage(request)
      }
    })
  return {
    dispose,
    async run(request) {
      const result = await broadcast<RoundSample>(request)
      return Array.isArray(result) ? joinRoundSamples(result) : result
    },
    async computeTheory(nodes, gossipMode) {
      const result = await broadcast<SpreadTheory>({ nodes, gossipMode })
      return (Array.isArray(result) && result[0]) || null
    },
  }
}
