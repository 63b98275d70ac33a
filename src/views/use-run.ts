/** A part of what a run's three owners hold. A component is drawn again only when the part that it shows is another. */
import type { Plan } from '../core/plan.ts'
import type { Looks } from '../run/looks.ts'
import type { PlayerState } from '../run/player/player-state.ts'
import type { Run } from '../run/run.ts'
import type { RunState } from '../run/state.ts'
import { useStore } from '../ui/use-store.ts'

/** Of what is run. */
export function useRun<Part>(run: Run, select: (state: RunState) => Part): Part {
  return useStore(run.store, select)
}

/** What the run's scenario holds in store. */
export function usePlan(run: Run): Plan {
  return useStore(run.store, () => run.plan)
}

/** Of where the cursor is and how it moves. */
export function usePlayer<Part>(run: Run, select: (state: PlayerState) => Part): Part {
  return useStore(run.player.store, select)
}

/** Of how the run is looked at. */
export function useLooks<Part>(run: Run, select: (looks: Looks) => Part): Part {
  return useStore(run.looks, select)
}
