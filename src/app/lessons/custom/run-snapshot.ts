/** What the page shows at one instant, from which a stop can be made later. */
import { capabilitiesOf } from '../../../model/capabilities.ts'
import type { Run } from '../../../session/session.ts'
import type { ViewState } from '../../../session/view-state.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'

export interface RunSnapshot {
  readonly scenario: Scenario
  readonly cursorTick: number
  readonly roundsPerSecond: number
  readonly viewState: ViewState
}

export function snapshotOf(run: Run): RunSnapshot {
  const { cursorTick, roundsPerSecond } = run.player.store.get()
  return { scenario: run.store.get().scenario, cursorTick, roundsPerSecond, viewState: run.viewState.get() }
}

/** Pauses the run and returns its snapshot, or returns null if a lesson cannot hold this run. */
export function pauseForSnapshot(run: Run): RunSnapshot | null {
  if (!capabilitiesOf(run).hasTrace) return null
  // A round that is being stepped has its cursor at the end already, and pausing would pull it back.
  if (run.player.store.get().playing) run.player.pause()
  return snapshotOf(run)
}
