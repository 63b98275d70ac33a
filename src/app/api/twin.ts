/** Implements `playground.twin`, which sets the comparison run and returns its state. */

import { readScenarioFile } from '../../formats/reader.ts'
import type { Run } from '../../session/session.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import { compareWithScenario } from '../../views/compare/commands.ts'
import { type ComparisonState, comparisonManagerOf } from '../../views/compare/comparison-manager.ts'
import { areInSync, currentDivergence } from '../../views/compare/divergence.ts'
import { plainFrameOf } from './state.ts'
import type { PlaygroundTwin } from './types.ts'

/** Compares the run with a scenario. Null ends the comparison, and undefined keeps the current one. */
export async function setTwin(run: Run, scenario: unknown): Promise<Result<PlaygroundTwin | null>> {
  if (run.kind !== 'trace') return scenario === null ? ok(null) : err('needs-trace')
  if (scenario === null) await run.compare(null)
  else if (scenario !== undefined) {
    const read = readScenarioFile(scenario, run.registry)
    if (!read.ok) return read
    await compareWithScenario(run, read.value.scenario)
  }
  const manager = comparisonManagerOf(run)
  const release = manager.retain()
  try {
    return await awaitTwin(run, manager.store.get)
  } finally {
    release()
  }
}

/** Resolves with the comparison run's state once it has caught up with the main run. */
async function awaitTwin(run: Run, now: () => ComparisonState): Promise<Result<PlaygroundTwin | null>> {
  for (;;) {
    await new Promise(requestAnimationFrame)
    const { comparison, otherRun: twin, error } = now()
    if (comparison === null) return ok(null)
    if (error) return { ok: false, error }
    if (twin === null || !isCaughtUp(run, twin)) continue
    const partedAt = currentDivergence(run, twin)?.tick ?? null
    return ok({
      scenario: twin.store.get().scenario,
      digest: twin.digest() ?? '',
      partedAt,
      ...plainFrameOf(twin),
    })
  }
}

/** Whether both runs are at the same tick, paused or playing. */
function isCaughtUp(run: Run, twin: Run): boolean {
  const { playing, cursorTick } = run.player.store.get()
  return areInSync(run, twin) && (playing || run.shownTick === cursorTick)
}
