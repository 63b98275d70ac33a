/** A crowd as the page sees it. */

import { startWorker } from '../thread/script-url.ts'
import crowdScript from './crowd.worker.ts?worker&url'
import { type CrowdWorkers, createCrowdWorkers } from './crowd-workers.ts'

/** Starts so many workers, which run nobody yet. */
export function startCrowdWorkers(shards = 1): CrowdWorkers {
  return createCrowdWorkers(shards, (shard) => startWorker(crowdScript, `crowd ${shard + 1}`))
}
