/** The page's state at one instant, from which a stop can be made later. */

import type { Page } from '../../../../app/page.ts'
import { capabilitiesOf } from '../../../../model/capabilities.ts'
import { peek, type Run } from '../../../../session/session.ts'
import { topicOf } from '../../../../session/topic/topic.ts'
import { err, ok, type Result } from '../../../../sim/core/result.ts'

export function snapshotOf(run: Run) {
  const { scenario } = run.store.get()
  return { scenario, player: run.player.store.get(), viewState: run.viewState.get(), topic: topicOf(run) }
}

/** Pauses the run and notes what it shows. Fails if a lesson cannot hold this run. */
export function takeSnapshot({ run }: Page): Result<ReturnType<typeof snapshotOf>> {
  const { hasTrace, hasScenario } = capabilitiesOf(run)
  if (!hasTrace) return err(hasScenario ? 'needs-trace' : 'incident-open')
  // A round that is being stepped has its cursor at the end already, and pausing would pull it back.
  if (run.player.store.get().playing) run.player.pause()
  return ok(snapshotOf(peek(run)))
}
