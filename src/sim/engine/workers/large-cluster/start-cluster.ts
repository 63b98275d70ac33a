/** Starts the workers of a large cluster in the browser. */
import { startWorker } from '../start-worker.ts'
import { type ClusterWorkers, createClusterWorkers } from './cluster-workers.ts'
import clusterScript from './crowd.worker.ts?worker&url'

export function startClusterWorkers(shards = 1): ClusterWorkers {
  return createClusterWorkers(shards, (shard) => startWorker(clusterScript, `crowd ${shard + 1}`))
}
