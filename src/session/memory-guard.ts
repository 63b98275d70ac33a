/** Decides when the engine's memory guard is on. It asks a person before the tab may crash, but never a program alone. */
import { memoryGuard } from '../sim/engine/memory-guard.ts'
import type { Run } from './session.ts'
import { onUserInput } from './user-input.ts'

/** What a person has done since they chose to continue, or since a program last moved or changed the run. */
let personHas: 'done-nothing' | 'used-page' | 'changed-run' = 'done-nothing'
/** How many callers of `keepGuardOn` still hold it. */
let holds = 0

/**
 * Lets legacy scripts use all of the tab's memory. If the guard has stopped a move, such as that to a link's position,
 * this returns the rest of it.
 */
export function allowAllMemory(run: Run): Promise<void> | null {
  personHas = 'done-nothing'
  return switchOff(run)
}

/**
 * Gives a program all the memory, as release 1.3.0 did. A call that only watches leaves the guard on for a run that a
 * person has changed.
 */
export function allowForProgram(run: Run, isWatching: boolean): Promise<void> | null {
  if (holds > 0) return null
  if (!isWatching) return allowAllMemory(run)
  return personHas === 'changed-run' ? null : switchOff(run)
}

/** Keeps programs from switching the guard off while the page has work that it cannot store. Returns the release. */
export function keepGuardOn(): () => void {
  memoryGuard.isOn = true
  holds++
  return () => holds--
}

/** Waits for as long as the guard's question is open. Resolves to whether the person chose to continue. */
export async function waitForConsent(run: Run): Promise<boolean> {
  if (!isAsking(run)) return false
  return new Promise((resolve) => {
    const unwatch = run.store.watch(() => {
      if (isAsking(run)) return
      unwatch()
      resolve(!memoryGuard.isOn)
    })
  })
}

/**
 * Switches the guard on again when a person changes the scenario. Neither their earlier consent nor an embedding page's
 * call was about the new one. `wasChanged` says that they had changed it before a reload.
 */
export function guardChangesByHand(run: Run, page: EventTarget, wasChanged = false): void {
  if (wasChanged) personHas = 'changed-run'
  onUserInput(page, () => {
    if (personHas === 'done-nothing') personHas = 'used-page'
  })
  let last = run.store.get().wantedScenario
  run.store.watch(() => {
    const { wantedScenario } = run.store.get()
    if (wantedScenario === last) return
    last = wantedScenario
    if (personHas === 'used-page') personHas = 'changed-run'
    if (personHas === 'changed-run' || holds > 0) memoryGuard.isOn = true
  })
}

export function isChangedByHand(): boolean {
  return personHas === 'changed-run'
}

function isAsking(run: Run): boolean {
  const { error } = run.store.get()
  return error !== null && 'isPrecaution' in error
}

function switchOff(run: Run): Promise<void> | null {
  memoryGuard.isOn = false
  if (!isAsking(run)) return null
  const wantedTick = run.store.get().error?.values.wantedTick
  run.dismiss()
  return typeof wantedTick === 'number' ? run.player.seek(wantedTick) : null
}
