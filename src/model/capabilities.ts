/** What a recording can tell. A view says which of these it needs, and never asks which recording it has. */

import type { Run, Session } from '../session/session.ts'
import { hasStamps, tableOf } from '../sim/core/holding.ts'
import { useRun } from './use-run.ts'

export interface Capabilities {
  /** Whether the beliefs about every member are known, and not only those about the focus member. */
  readonly hasAllPairs: boolean
  /** Whether every message and every change is recorded, so that `run.trace` and `run.frame` can be queried. */
  readonly hasTrace: boolean
  /** Whether time is counted in rounds, rather than read from the clocks in logs. */
  readonly hasRounds: boolean
  /** Whether the nodes hold member lists, rather than a table of data. */
  readonly hasMemberLists: boolean
  /** Whether their entries have stamps, whose spread can be followed. */
  readonly hasStamps: boolean
  /** Whether names are as short as "n12", so that they fit inside a node. */
  readonly hasShortNames: boolean
  /** Whether every node's actual state is known, so that one that is not running stands out. */
  readonly hasActualStates: boolean
  /** Whether the user can inject faults, which is not so in the past of a real cluster. */
  readonly takesFaults: boolean
}

const TRACED: Capabilities = {
  hasAllPairs: true,
  hasTrace: true,
  hasRounds: true,
  hasMemberLists: true,
  hasStamps: true,
  hasShortNames: true,
  hasActualStates: true,
  takesFaults: true,
}
const WITHOUT_STAMPS: Capabilities = { ...TRACED, hasStamps: false }
const TRACED_TABLES: Capabilities = { ...WITHOUT_STAMPS, hasMemberLists: false }
export const SAMPLED: Capabilities = { ...TRACED, hasAllPairs: false, hasTrace: false }
export const LOGGED: Capabilities = {
  ...TRACED,
  hasTrace: false,
  hasRounds: false,
  hasShortNames: false,
  hasActualStates: false,
  takesFaults: false,
}

export function tracedCapabilities(protocol: Run['protocol']): Capabilities {
  if (tableOf(protocol)) return TRACED_TABLES
  return hasStamps(protocol) ? TRACED : WITHOUT_STAMPS
}

export function capabilitiesOf({ simulation }: Session): Capabilities {
  if (simulation === null) return LOGGED
  return simulation.samples ? SAMPLED : tracedCapabilities(simulation.protocol)
}

export function useCapabilities(run: Session): Capabilities {
  return useRun(run, () => capabilitiesOf(run))
}
