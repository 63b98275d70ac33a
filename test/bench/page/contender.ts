/** The contenders that the bench page can measure, behind a common two-method interface. */
import { readScenario, type Scenario } from '../../../src/sim/core/scenario.ts'
import type { Engine } from '../../../src/sim/engine/engine.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { createWorkerEngine } from '../../../src/sim/engine/workers/worker-engine.ts'
import { createBareMesh } from '../mesh/mesh.ts'

export type ContenderName = 'ours' | 'bare' | 'local'

export interface Contender {
  /** Completes all rounds before `round` and returns the number of trace words produced. */
  advance(round: number): Promise<number>
  dispose(): void
}

/** Starts a contender of the given size. */
export function createContender(name: ContenderName, nodes: number): Contender {
  switch (name) {
    case 'ours':
      // One worker per node, like the baseline mesh, even where the page would share workers.
      return fromEngine(createWorkerEngine(scenarioOf(nodes), { crashed: complain, failed: complain }, nodes))
    case 'local':
      return fromEngine(createLocalRun(scenarioOf(nodes), LOCAL_REGISTRY))
    case 'bare': {
      const mesh = createBareMesh(nodes)
      return { advance: (round) => mesh.advance(round).then(() => 0), dispose: mesh.dispose }
    }
  }
}

function fromEngine(engine: Engine): Contender {
  return {
    async advance(round) {
      const chunks = await engine.advance(round)
      return chunks.reduce((sum, chunk) => sum + chunk.words.length, 0)
    },
    dispose: engine.dispose,
  }
}

function scenarioOf(nodes: number): Scenario {
  const read = readScenario({ nodes, params: { exchange: 'push', fanout: 1 } }, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return read.value
}

function complain(what: unknown): void {
  // A broken engine never responds, so an uncaught error ends the measurement instead.
  setTimeout(() => {
    throw new Error(JSON.stringify(what))
  })
}
