/** What undo, redo and reset do about an incident. */
import type { Scenario } from '../../sim/core/scenario.ts'
import type { History } from '../commands/history.ts'
import type { CommandContext } from '../commands/reconciler.ts'
import { closingIncident } from '../state.ts'
import type { Replay } from './replay.ts'

/**
 * Adds incidents to the run's history. Undo closes an open incident and Reset rewinds it. Redo reopens it, in its
 * turn among the run's own steps.
 */
export function withIncidents({ store, cursor }: CommandContext, run: History): History {
  /** Where the run was when Undo closed an incident. */
  const closedAt = new WeakMap<Replay, { readonly scenario: Scenario; readonly redoSteps: number }>()
  return {
    async undo(by) {
      const { replay, wantedScenario: scenario, undone } = store.get()
      if (!replay) return run.undo(by)
      closedAt.set(replay, { scenario, redoSteps: undone.length })
      store.set(closingIncident(store.get()))
    },
    async redo(by) {
      const { replay, closedReplay, wantedScenario: scenario, undone } = store.get()
      if (replay) return
      const closed = closedReplay && closedAt.get(closedReplay)
      if (closed?.scenario !== scenario || closed.redoSteps !== undone.length) return run.redo(by)
      cursor.store.set({ playing: false })
      store.set({ replay: closedReplay, closedReplay: null, error: null })
    },
    async reset() {
      const { replay } = store.get()
      if (replay) replay.seek(0)
      else await run.reset()
    },
  }
}
