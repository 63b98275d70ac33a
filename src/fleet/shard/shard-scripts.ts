/**
 * What the workers of nodes run. Browsers share no code between workers, so that each has to read and translate it anew: one
 * with a single protocol in it is there a fifth sooner.
 */
import type { Scenario } from '../../core/scenario.ts'
import type { WorkerScript } from '../thread/script-url.ts'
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

/** By protocol; one that is missing is run by the script that has them all. */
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

/** The script for the nodes of a scenario. One that carries a text may need any protocol, and the language of texts. */
export function shardScriptOf({ protocol, code }: Scenario): WorkerScript {
  return (code === undefined && OWN[protocol]) || anyProtocol
}
