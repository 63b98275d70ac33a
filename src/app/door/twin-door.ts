/** What `playground.twin` does: a script puts a scenario beside the run, and learns what has come of it. */
import { good, type Result } from '../../core/problem.ts'
import { readScenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { compareWithScenario } from '../../views/compare/begin.ts'
import { areTogether, partingNow } from '../../views/compare/parting-words.ts'
import { type Compared, twinKeeperOf } from '../../views/compare/twin-keeper.ts'
import { frameOf } from './door-state.ts'
import type { PlaygroundTwin } from './playground.ts'

/** Compares the run with a scenario, or with none when it is null; left out, with what it is compared with. */
export async function twinAfter(run: Run, scenario: unknown): Promise<Result<PlaygroundTwin | null>> {
  if (scenario === null) await run.compare(null)
  else if (scenario !== undefined) {
    const read = readScenario(scenario, run.registry)
    if (!read.ok) return read
    await compareWithScenario(run, read.value)
  }
  const keeper = twinKeeperOf(run)
  const letGo = keeper.hold()
  try {
    return await answerOf(run, keeper.store.get)
  } finally {
    letGo()
  }
}

/** What has come of the twin, as soon as it stands where the run does. */
async function answerOf(run: Run, now: () => Compared): Promise<Result<PlaygroundTwin | null>> {
  for (;;) {
    await new Promise(requestAnimationFrame)
    const { comparison, twin, problem } = now()
    if (comparison === null) return good(null)
    if (problem) return { ok: false, problem }
    if (twin === null || !isThere(run, twin)) continue
    const partedAt = partingNow(run, twin)?.tick ?? null
    return good({ scenario: twin.store.get().scenario, digest: twin.digest(), partedAt, ...frameOf(twin) })
  }
}

/** Whether both stand, or move, at the same moment. */
function isThere(run: Run, twin: Run): boolean {
  const { playing, cursorTick } = run.player.store.get()
  return areTogether(run, twin) && (playing || run.shownTick === cursorTick)
}
