/** Switches the engine's memory guard, for the shell, which does not import the engine. */
import { memoryGuard } from '../sim/engine/memory-guard.ts'
import type { Run } from './session.ts'

/** Whether a person has used the page since the guard was last switched off. */
let isInUse = false

/**
 * Lets legacy scripts use all of the tab's memory. If the guard has stopped a move, such as that to a link's position,
 * this returns the rest of it.
 */
export function allowAllMemory(run: Run): Promise<void> | null {
  memoryGuard.isOn = false
  isInUse = false
  const { error } = run.store.get()
  if (error === null || !('isPrecaution' in error)) return null
  run.dismiss()
  const { wantedTick } = error.values
  return typeof wantedTick === 'number' ? run.player.seek(wantedTick) : null
}

/**
 * Switches the guard on again when a person changes the scenario. Neither their earlier consent nor an embedding page's
 * call was about the new one.
 */
export function guardChangesByHand(run: Run, page: EventTarget): void {
  const noteUse = (): void => {
    isInUse = true
  }
  for (const type of ['pointerdown', 'click', 'keydown', 'input', 'drop'])
    page.addEventListener(type, noteUse, { capture: true })
  let last = run.store.get().wantedScenario
  run.store.watch(() => {
    const { wantedScenario } = run.store.get()
    if (wantedScenario !== last && isInUse) memoryGuard.isOn = true
    last = wantedScenario
  })
}
