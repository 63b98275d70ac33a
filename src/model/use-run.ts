/**
 * Hooks that subscribe a component to a run: either to a slice of one of its stores, or to every visible
 * change.
 */

import type { PlayerState } from '../session/player/player-state.ts'
import type { Run, Session } from '../session/session.ts'
import type { RunState } from '../session/state.ts'
import type { ViewState } from '../session/view-state.ts'
import type { FaultSchedule } from '../sim/core/actions/schedule.ts'
import { useStore } from '../ui/hooks/use-store.ts'
import { useVisible } from '../ui/painters.ts'
import { throttledChanges } from './throttle.ts'

export interface NodeProps {
  readonly run: Run
  readonly node: number
}

/**
 * Subscribes a component that reads the frame or the recording. While it is visible, it re-renders a few
 * times a second as the cursor moves, and once more as soon as the cursor stops. Its children need not
 * subscribe too.
 */
export function useChanges(run: Session): number {
  const isVisible = useVisible()
  return useStore(throttledChanges(run), (count) => (isVisible ? count : -1))
}

/** Selects from the run's state. */
export function useRun<Part>(run: Session, select: (state: RunState) => Part): Part {
  return useStore(run.store, select)
}

/** Re-renders when an incident is opened or closed, so that `simulation` and `replay` can be read from the result. */
export function useShown(run: Session): Session {
  useRun(run, (state) => state.replay)
  return run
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
export function useViewState<Part>(run: Session, select: (viewState: ViewState) => Part): Part {
  return useStore(run.viewState, select)
}
