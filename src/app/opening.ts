/** Tracks whether anyone has used the run that the page chose for an address that names none. */

import { capabilitiesOf } from '../model/capabilities.ts'
import type { RunHandle } from '../session/session.ts'
import type { Router } from './route.ts'

export interface Opening {
  /** Marks the run as the page's own choice, until someone steps, plays or changes it. */
  offer(): void
  /** Whether the run is still that choice. It must not be stored then, or a reload would take it for a link. */
  isUnclaimed(): boolean
}

export function createOpening(run: RunHandle, route: Router): Opening {
  let isOffered = false
  return {
    offer() {
      isOffered = true
    },
    isUnclaimed() {
      // A caption is the person's own text, which must be stored.
      if (run.store.get().isUsed || run.viewState.get().caption !== null) isOffered = false
      return isOffered && route.get().lesson === null && capabilitiesOf(run).hasScenario
    },
  }
}
