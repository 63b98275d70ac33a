/** The commands that put a real cluster's logs in front of the simulated run, which waits unchanged. */

import type { Scenario } from '../../sim/core/scenario.ts'
import { loadWithRetry } from '../../sim/engine/workers/downloads.ts'
import type { Incident } from '../../sim/trace/incident.ts'
import type { History } from '../commands/history.ts'
import type { CommandContext } from '../commands/reconciler.ts'
import { closingIncident, type RunState } from '../state.ts'
import type { Replay } from './replay.ts'

export interface IncidentCommands {
  /**
   * Pauses the run and replays an incident. One that `isCorrection` replaces the open one and keeps its
   * cursor and selection.
   */
  openIncident(incident: Incident, isCorrection?: boolean): Promise<void>
  /** Returns to the run. The incident can be reopened, unless it `isDiscarded`. */
  closeIncident(isDiscarded?: boolean): Promise<void>
  /** Reopens the incident that was closed last, where it was left. */
  reopenIncident(): Promise<void>
}

const MANY_EVENTS = 4000

export function createIncidentCommands(
  { store, cursor, commands }: CommandContext,
  announce: () => void,
): IncidentCommands {
  const show = (change: Partial<RunState>): void => {
    cursor.store.set({ playing: false })
    store.set({ ...change, error: null })
  }
  return {
    openIncident: (incident, isCorrection) =>
      commands.hold(async () => {
        const { createReplay } = await loadWithRetry(() => import('./replay.ts'))
        const replay = createReplay(incident, isCorrection ? store.get().replay : null)
        replay.store.watch(announce)
        // Indexing many events and drawing them are two tasks, so that the page can respond in between.
        if (incident.events.length > MANY_EVENTS) await new Promise((resolve) => setTimeout(resolve))
        show({ ...(!isCorrection && closingIncident(store.get())), replay })
      }),
    closeIncident: (isDiscarded) =>
      commands.run(async () => store.set(isDiscarded ? { replay: null } : closingIncident(store.get()))),
    reopenIncident: () =>
      commands.run(async () => {
        const { replay, closedReplay } = store.get()
        if (closedReplay) show({ replay: closedReplay, closedReplay: replay })
      }),
  }
}

/**
 * Adds incidents to the run's history. Undo closes an open incident and Reset rewinds it. Redo reopens it, in its
 * turn among the run's own steps.
 */
export function withIncidents({ store, cursor }: CommandContext, run: History): History {
  /** Where the run was when Undo closed an incident. */
  const closedAt = new WeakMap<Replay, { readonly scenario: Scenario; readonly redoSteps: number }>()
  return {
    async undo() {
      const { replay, wantedScenario: scenario, undone } = store.get()
      if (!replay) return run.undo()
      closedAt.set(replay, { scenario, redoSteps: undone.length })
      store.set(closingIncident(store.get()))
    },
    async redo() {
      const { replay, closedReplay, wantedScenario: scenario, undone } = store.get()
      if (replay) return
      const closed = closedReplay && closedAt.get(closedReplay)
      if (closed?.scenario !== scenario || closed.redoSteps !== undone.length) return run.redo()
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
