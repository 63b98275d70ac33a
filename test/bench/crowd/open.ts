import type { Params } from '../../../src/sim/core/parameter.ts'
import { type Action, readScenario } from '../../../src/sim/core/scenario.ts'
import { createCrowdEngine } from '../../../src/sim/engine/fast/large-cluster.ts'
import { type RoundSends, readRoundSample } from '../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'

export interface Crowd {
  /** Runs a round, and reads of it what the page is told. */
  next(): void
}

/** A crowd of which nobody has run yet. */
export function openCrowd(
  nodes: number,
  protocol: string,
  params: Params,
  actions: readonly Action[] = [],
): Crowd {
  const raw = { protocol, nodes, params, actions }
  const read = readScenario(raw, { ...LOCAL_REGISTRY, maximumNodes: nodes })
  if (!read.ok) throw new Error(read.problem.code)
  let heard: RoundSends
  const engine = createCrowdEngine(read.value, LOCAL_REGISTRY, ({ from, to }, isLost) => {
    heard.calls.push(from, to)
    heard.lost.push(Number(isLost))
  })
  let round = 0
  return {
    next() {
      heard = { calls: [], lost: [] }
      engine.run(++round * read.value.params.ticksPerRound)
      readRoundSample(engine, 1, round, null, heard)
    },
  }
}
