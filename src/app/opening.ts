/**
 * The run for an address that names none. A person gets five nodes, whose tables all fit the screen. Programs were
 * written against twelve nodes at tick 0, so one gets that run instead unless the person has used the five.
 */

import { capabilitiesOf } from '../model/capabilities.ts'
import { defaultScenario } from '../session/default-scenario.ts'
import type { RunHandle } from '../session/session.ts'
import type { Router } from './route.ts'

export interface Opening {
  /** Keeps the five-node run replaceable until someone steps, plays or changes it. */
  offer(): void
  /** Whether the run may still be replaced. It must not be stored then, or a reload would take it for a link. */
  isUnclaimed(): boolean
  /** Makes the opening a program's, be it the five-node run or a link. Returns what its calls have to wait for. */
  claimForProgram(): Promise<unknown> | null
}

export function createOpening(run: RunHandle, route: Router): Opening {
  let isOffered = false
  let handover: Promise<unknown> | null = null
  const isUnclaimed = (): boolean => {
    // A caption is the person's own text, which must be stored.
    if (run.store.get().isUsed || run.viewState.get().caption !== null) isOffered = false
    return isOffered && route.get().lesson === null && capabilitiesOf(run).hasScenario
  }
  return {
    offer() {
      isOffered = true
    },
    isUnclaimed,
    claimForProgram() {
      handover = run.memoryGuard.claimLink() ?? handover
      if (isUnclaimed()) handover = run.inWorkers(run.load(defaultScenario(run.registry), { instead: true }))
      isOffered = false
      return handover
    },
  }
}
