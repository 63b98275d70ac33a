/** Starts the workers of a large cluster in the browser. */
import { startWorker } from '../start-worker.ts'
import crowdScript from './crowd.worker.ts?worker&url'
import { type CrowdWorkers, createCrowdWorkers } from './crowd-workers.ts'

export function startCrowdWorkers(shards = 1): CrowdWorkers {
  return createCrowdWorkers(shards, (shard) => startWorker(crowdScript, `crowd ${shard + 1}`))
}
