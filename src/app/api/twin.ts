/** Implements `playground.twin`, which sets the comparison run and returns its state. */

import { readScenarioFile } from '../../formats/reader.ts'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { type ComparisonManager, comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import { areInSync, currentDivergence } from '../../model/race/divergence.ts'
import { compareWithScenario } from '../../model/race/start-comparison.ts'
import { msPerTick } from '../../session/comparison/comparison.ts'
import type { Run } from '../../session/session.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import type { MessageStorm } from '../../sim/core/user-code/message-storm.ts'
import { plainFrameOf } from './state.ts'
import type { PlaygroundTwin } from './types.ts'

/** Compares the run with a scenario. Null ends the comparison, and undefined keeps the current one. */
export async function setComparison(run: Run, scenario: unknown): Promise<Result<PlaygroundTwin | null>> {
  if (!capabilitiesOf(run).hasTrace) return scenario === null ? ok(null) : err('needs-trace')
  if (scenario === null) await run.compare(null)
  else if (scenario !== undefined) {
    const read = readScenarioFile(scenario, run.registry)
    if (!read.ok) return read
    await compareWithScenario(run, read.value.scenario)
    const [error] = read.value.warnings
    if (error) run.reportError({ ok: false, error })
  }
  const manager = comparisonManagerOf(run)
  const release = manager.retain()
  try {
    return await awaitComparisonRun(run, manager)
  } finally {
    release()
  }
}

/** Resolves with the comparison run's state once it has caught up with the main run. */
async function awaitComparisonRun(
  run: Run,
  manager: ComparisonManager,
): Promise<Result<PlaygroundTwin | null>> {
  for (;;) {
    await new Promise(requestAnimationFrame)
    const { comparison, otherRun, error } = manager.store.get()
    if (comparison === null) return ok(null)
    if (error) return { ok: false, error }
    if (otherRun === null || manager.isUpdating) continue
    const storm = stormBeforeCursor(run, otherRun)
    if (storm) return { ok: false, error: storm }
    if (!isCaughtUp(run, otherRun)) continue
    const partedAt = currentDivergence(run, otherRun)?.tick ?? null
    return ok({
      scenario: otherRun.store.get().scenario,
      digest: otherRun.digest() ?? '',
      partedAt,
      ...plainFrameOf(otherRun),
    })
  }
}

/** Returns the message storm that keeps the comparison run from catching up, if there is one. */
function stormBeforeCursor(run: Run, otherRun: Run): MessageStorm | null {
  const { storm, end } = otherRun.player
  const endMs = end * msPerTick(otherRun.store.get().scenario)
  const previousTickMs = (run.frame.tick - 1) * msPerTick(run.store.get().scenario)
  return endMs <= previousTickMs ? storm : null
}

/** Whether both runs are at the same tick, paused or playing. */
function isCaughtUp(run: Run, otherRun: Run): boolean {
  const { playing, cursorTick } = run.player.store.get()
  return areInSync(run, otherRun) && (playing || run.shownTick === cursorTick)
}
