import type { Params } from '../../../src/sim/core/parameters/parameter.ts'
import type { Message } from '../../../src/sim/core/protocol.ts'
import { type Action, readScenario } from '../../../src/sim/core/scenario.ts'
import { createLargeClusterEngine } from '../../../src/sim/engine/fast/large-cluster.ts'
import { type RoundSends, readRoundSample } from '../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'

export interface LargeCluster {
  /** Runs a round and reads what the page would receive. */
  next(): void
}

/** Creates a large cluster that has not run yet. */
export function openLargeCluster(
  nodes: number,
  protocol: string,
  params: Params,
  actions: readonly Action[] = [],
  onSend?: (message: Message, isLost: boolean) => void,
): LargeCluster {
  const raw = { protocol, nodes, params, actions }
  const read = readScenario(raw, { ...LOCAL_REGISTRY, maximumNodes: nodes })
  if (!read.ok) throw new Error(read.error.code)
  let sends: RoundSends
  const engine = createLargeClusterEngine(read.value, LOCAL_REGISTRY, (message, isLost) => {
    sends.calls.push(message.from, message.to)
    sends.lost.push(Number(isLost))
    onSend?.(message, isLost)
  })
  let round = 0
  return {
    next() {
      sends = { calls: [], lost: [] }
      engine.run(++round * read.value.params.ticksPerRound)
      readRoundSample(engine, 1, round, null, sends)
    },
  }
}
