/** The adapters that the first screen does not need. `read.ts` loads them. */
export { readLoggedCluster } from './logged/cluster.ts'
export { readObservedCluster } from './observed/cluster.ts'
export { readSampledCluster } from './sampled/cluster.ts'
