import { createRun, type Run, type RunOptions } from '../../src/session/session.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'

/** A run as the page has it, but that its fleet runs on one thread, unless the options say otherwise. */
export function openLocalRun(scenario: Scenario, options: Partial<RunOptions> = {}): Run {
  const startEngine = (next: Scenario) => createLocalRun(next, WORKER_REGISTRY)
  return createRun({
    registry: WORKER_REGISTRY,
    startEngine,
    scenario,
    viewState: { view: 'graph' },
    ...options,
  })
}

/** What the three owners of a run hold, beside each other. */
export function stateOf(run: Run) {
  return { ...run.store.get(), ...run.player.store.get(), ...run.viewState.get() }
}

/** Brings a run and what is drawn of it to a position. */
export async function drawAt(run: Run, tick: number): Promise<void> {
  await run.player.seek(tick)
  run.player.draw(0, false)
}
