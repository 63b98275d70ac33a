/** A second run beside the page's, with workers of its own: for a comparison, or to draw an animation from. */
import type { Scenario } from '../sim/core/scenario.ts'
import type { Engine } from '../sim/engine/engine.ts'
import { createWorkerEngine } from '../sim/engine/workers/worker-engine.ts'
import type { StartEngine } from './recording/recording.ts'
import { createRun, type Run } from './session.ts'

interface SecondRun {
  readonly run: Run
  /** Terminates its workers. */
  dispose(): void
}

/** Starts a validated scenario with the first run's view state. */
export function openSecondRun(
  first: Run,
  scenario: Scenario,
  startEngine: StartEngine = createWorkerEngine,
): SecondRun {
  let engine: Engine | null = null
  const run = createRun({
    registry: first.registry,
    scenario,
    leader: first,
    isFollower: true,
    viewState: { ...first.viewState.get(), twin: null },
    startEngine(started, listener) {
      engine = startEngine(started, listener)
      return engine
    },
  })
  return { run, dispose: () => engine?.dispose() }
}
