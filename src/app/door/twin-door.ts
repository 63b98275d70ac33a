/** Implements `playground.twin`, which sets the comparison run and returns its state. */
import { good, type Result } from '../../core/problem.ts'
import { readScenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { compareWithScenario } from '../../views/compare/begin.ts'
import { areTogether, partingNow } from '../../views/compare/parting-words.ts'
import { type Compared, twinKeeperOf } from '../../views/compare/twin-keeper.ts'
import { frameOf } from './door-state.ts'
import type { PlaygroundTwin } from './playground.ts'

/** Compares the run with a scenario. Null ends the comparison, and undefined keeps the current one. */
export async function twinAfter(run: Run, scenario: unknown): Promise<Result<PlaygroundTwin | null>> {
  if (scenario === null) await run.compare(null)
  else if (scenario !== undefined) {
    const read = readScenario(scenario, run.registry)
    if (!read.ok) return read
    await compareWithScenario(run, read.value)
  }
  const keeper = twinKeeperOf(run)
  const release = keeper.retain()
  try {
    return await awaitTwin(run, keeper.store.get)
  } finally {
    release()
  }
}

/** Resolves with the comparison run's state once it has caught up with the main run. */
async function awaitTwin(run: Run, now: () => Compared): Promise<Result<PlaygroundTwin | null>> {
  for (;;) {
    await new Promise(requestAnimationFrame)
    const { comparison, twin, problem } = now()
    if (comparison === null) return good(null)
    if (problem) return { ok: false, problem }
    if (twin === null || !isCaughtUp(run, twin)) continue
    const partedAt = partingNow(run, twin)?.tick ?? null
    return good({ scenario: twin.store.get().scenario, digest: twin.digest(), partedAt, ...frameOf(twin) })
  }
}

/** Whether both runs are at the same tick, paused or playing. */
function isCaughtUp(run: Run, twin: Run): boolean {
  const { playing, cursorTick } = run.player.store.get()
  return areTogether(run, twin) && (playing || run.shownTick === cursorTick)
}
