/** Dispatches the SWIM vectors to their adapters, by component. */

import { conformMembership } from './swim-membership.ts'
import { conformFormula, conformQueue, conformSuspicion, conformTargets } from './swim-parts.ts'
import { conformLocalHealth, conformProbe } from './swim-probe.ts'
import { isCall } from './swim-targets.ts'
import type { Vector } from './vector.ts'

/** The dialects that SWIM implements. */
export const SWIM_DIALECTS = ['swim-paper', 'memberlist']

const COMPONENTS: Readonly<Record<string, (vector: Vector) => void>> = {
  'membership-state': conformMembership,
  'target-selection': conformTargets,
  probe: conformProbe,
  'local-health': conformLocalHealth,
  'suspicion-timer': conformSuspicion,
  formula: conformFormula,
  'broadcast-queue': conformQueue,
}

/** Runs a vector. Throws if the outcome differs or the vector has an unknown field. */
export function conformSwim(vector: Vector): void {
  const known = Object.hasOwn(COMPONENTS, vector.component) ? COMPONENTS[vector.component] : undefined
  const { type } = vector.event
  const conform = type === 'sequence' || isCall(type) ? conformMembership : known
  if (conform === undefined) throw new Error(`SWIM has no component ${vector.component}`)
  conform(vector)
}
