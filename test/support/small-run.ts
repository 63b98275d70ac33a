import type { Run } from '../../src/session/session.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import type { EngineListener } from '../../src/sim/engine/engine.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { openLocalRun, stateOf } from './open-run.ts'
import { digestOf, play, scenarioOf } from './play.ts'

export const scenario = scenarioOf({ nodes: 6, params: { tFailMs: 2000 } })

/** Opens a run with few nodes, and records the engines that it starts. */
export function openSmallRun(one: Scenario = scenario, budgetBytes?: number) {
  const engines: { disposed: boolean; listener: EngineListener }[] = []
  const startEngine = (next: Scenario, listener: EngineListener) => {
    const engine = createLocalRun(next, WORKER_REGISTRY)
    const note = { disposed: false, listener }
    engines.push(note)
    return { ...engine, dispose: () => (note.disposed = true) }
  }
  return { run: openLocalRun(one, { startEngine, budgetBytes }), engines }
}

/** Returns the state of a run that a rejected command must not change. */
export function pictureOf(run: Run) {
  const { error: _, ...state } = stateOf(run)
  return { ...state, digest: run.digest(), frame: run.frameAtCursor() }
}

/** Returns the digest of a scenario computed from the start. */
export function digestFromStart(one: Scenario, rounds: number): string {
  return digestOf(play(one, rounds))
}
