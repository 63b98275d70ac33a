/** The engine's memory guard, for the shell, which does not import the engine. */
import { memoryGuard } from '../sim/engine/memory-guard.ts'

/** Lets legacy scripts use all of the tab's memory, until the page is reloaded. */
export function allowAllMemory(): void {
  memoryGuard.isOn = false
}
