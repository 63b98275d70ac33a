import { createRun, type Run, type RunOptions } from '../../src/session/session.ts'
import { parseRunFile } from '../../src/session/share/file.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'

/** Opens a run as the page does, but by default with a single-thread engine. */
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

/** Returns the combined state of a run's three stores. */
export function stateOf(run: Run) {
  return { ...run.store.get(), ...run.player.store.get(), ...run.viewState.get() }
}

/** Moves a run and its drawing to a position. */
export async function drawAt(run: Run, tick: number): Promise<void> {
  await run.player.seek(tick)
  run.player.draw(0, false)
}

/** Opens a run file, or shows its error. */
export async function openFile(run, text: string, instead = false) {
  const read = run.reportError(parseRunFile(text, run.loadRegistry))
  return read.ok ? run.openSaved(read.value, instead) : read
}
