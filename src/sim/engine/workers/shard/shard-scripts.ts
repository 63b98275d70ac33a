/**
 * Selects the worker script for a scenario. Browsers compile a script anew for each worker, so one that
 * contains a single protocol starts 20% sooner.
 */
import type { Scenario } from '../../../core/scenario.ts'
import type { WorkerScript } from '../start-worker.ts'
import allToAll from './scripts/all-to-all.worker.ts?worker&url'
import central from './scripts/central.worker.ts?worker&url'
import heartbeats from './scripts/heartbeats.worker.ts?worker&url'
import phi from './scripts/phi.worker.ts?worker&url'
import redis from './scripts/redis.worker.ts?worker&url'
import ring from './scripts/ring.worker.ts?worker&url'
import rumour from './scripts/rumour.worker.ts?worker&url'
import swim from './scripts/swim.worker.ts?worker&url'
import timestamps from './scripts/timestamps.worker.ts?worker&url'
import anyProtocol from './shard.worker.ts?worker&url'

/** By protocol. Any other protocol uses the script that contains them all. */
const OWN: Readonly<Record<string, WorkerScript>> = {
  'all-to-all': allToAll,
  central,
  heartbeats,
  phi,
  redis,
  ring,
  rumour,
  swim,
  timestamps,
}

/** Returns the worker script for a scenario. One with user code may need any protocol and the compiler. */
export function shardScriptOf({ protocol, code }: Scenario): WorkerScript {
  return (code === undefined && OWN[protocol]) || anyProtocol
}
