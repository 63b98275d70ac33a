import type { Run } from '../../session/session.ts'

/**
 * Runs a change of the view that reads the frame. While the run is opening, that frame is empty, so the change waits
 * for the picture. It is dropped if the scenario changes first. An undoable command must not wait here, because Undo
 * would overtake it.
 */
export async function whenOpen(run: Run, action: () => unknown): Promise<void> {
  const { wantedScenario } = run.store.get()
  while (run.isOpening)
    await new Promise<void>((resolve) => {
      const unwatch = run.changes.watch(() => {
        unwatch()
        resolve()
      })
    })
  if (run.store.get().wantedScenario === wantedScenario) await action()
}
