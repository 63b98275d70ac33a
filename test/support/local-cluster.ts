/** The workers of a large cluster, all on this thread, connected by real channels. */
import type { RoundSample } from '../../src/sim/core/records/round-sample.ts'
import {
  runLargeCluster,
  type SampleRequest,
  type ToCluster,
} from '../../src/sim/engine/workers/large-cluster/cluster-thread.ts'
import {
  type ClusterWorkers,
  createClusterWorkers,
} from '../../src/sim/engine/workers/large-cluster/cluster-workers.ts'

export function openLocalCluster(shards: number): ClusterWorkers {
  return createClusterWorkers(shards, () => {
    const { port1: here, port2: there } = new MessageChannel()
    const ports = [here]
    there.addEventListener('message', ({ data }: MessageEvent<ToCluster>) => {
      if ('ports' in data) ports.push(...data.ports.filter((port) => port !== null))
    })
    runLargeCluster(there)
    const terminate = (): void => {
      for (const port of ports) port.close()
    }
    return Object.assign(here, { onerror: null, terminate })
  })
}

/** @throws if the cluster is lost or rejects the request. */
export async function columnFrom(
  workers: ClusterWorkers,
  order: Pick<SampleRequest, 'scenario' | 'rounds'> & Partial<SampleRequest>,
): Promise<RoundSample> {
  const told = await workers.run({ member: 0, close: null, block: null, ...order })
  if ('round' in told) return told
  throw new Error(`the large cluster has stopped: ${JSON.stringify(told)}`)
}
