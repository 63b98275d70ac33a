/** Switches the engine's memory guard off, for the shell, which does not import the engine. */
import { memoryGuard } from '../sim/engine/memory-guard.ts'
import type { Run } from './session.ts'

/**
 * Lets legacy scripts use all of the tab's memory, until the page is reloaded. If the guard has stopped a move, such
 * as that to a link's position, this returns the rest of it.
 */
export function allowAllMemory(run: Run): Promise<void> | null {
  memoryGuard.isOn = false
  const { error } = run.store.get()
  if (error === null || !('isPrecaution' in error)) return null
  run.dismiss()
  const { wantedTick } = error.values
  return typeof wantedTick === 'number' ? run.player.seek(wantedTick) : null
}
