/** Hooks that subscribe to a slice of a run's stores. A component re-renders only when its slice changes. */

import type { PlayerState } from '../session/player/player-state.ts'
import type { Run } from '../session/session.ts'
import type { RunState } from '../session/state.ts'
import type { ViewState } from '../session/view-state.ts'
import type { FaultSchedule } from '../sim/core/schedule.ts'
import { useStore } from '../ui/use-store.ts'

export interface NodeProps {
  readonly run: Run
  readonly node: number
}

/** Selects from the run's state. */
export function useRun<Part>(run: Run, select: (state: RunState) => Part): Part {
  return useStore(run.store, select)
}

/** Returns the schedule of the run's scenario. */
export function useSchedule(run: Run): FaultSchedule {
  return useStore(run.store, () => run.schedule)
}

/** Selects from the player's state: the cursor and playback. */
export function usePlayer<Part>(run: Run, select: (state: PlayerState) => Part): Part {
  return useStore(run.player.store, select)
}

/** Selects from the view state. */
export function useViewState<Part>(run: Run, select: (viewState: ViewState) => Part): Part {
  return useStore(run.viewState, select)
}
