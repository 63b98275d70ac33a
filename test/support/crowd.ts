/** The workers of a large cluster, all on this thread, connected by real channels. */
import type { RoundSample } from '../../src/sim/engine/fast/round-sample.ts'
import { type CrowdRequest, runCrowd, type ToCrowd } from '../../src/sim/engine/workers/crowd/crowd-thread.ts'
import { type CrowdWorkers, createCrowdWorkers } from '../../src/sim/engine/workers/crowd/crowd-workers.ts'

export function openCrowdHere(shards: number): CrowdWorkers {
  return createCrowdWorkers(shards, () => {
    const { port1: here, port2: there } = new MessageChannel()
    const ports = [here]
    there.addEventListener('message', ({ data }: MessageEvent<ToCrowd>) => {
      if ('ports' in data) ports.push(...data.ports.filter((port) => port !== null))
    })
    runCrowd(there)
    const terminate = (): void => {
      for (const port of ports) port.close()
    }
    return Object.assign(here, { onerror: null, terminate })
  })
}

/** @throws if the cluster is lost or rejects the request. */
export async function columnFrom(
  crowd: CrowdWorkers,
  order: Pick<CrowdRequest, 'scenario' | 'rounds'> & Partial<CrowdRequest>,
): Promise<RoundSample> {
  const told = await crowd.run({ member: 0, close: null, block: null, ...order })
  if ('round' in told) return told
  throw new Error(`the large cluster has stopped: ${JSON.stringify(told)}`)
}
