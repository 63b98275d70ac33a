/**
 * The kinds of information that a recording (a full trace, round samples or real logs) provides. Views test
 * these flags instead of the type of recording, so that a view works with any recording that has the data it
 * needs.
 */

import type { Run, SessionHandle } from '../session/session.ts'
import { isTruthHidden } from '../session/view-as.ts'
import { hasStamps, tableOf } from '../sim/core/members/holding.ts'
import { perObject } from '../sim/core/per-object.ts'
import { useShownValue } from './use-run.ts'

export interface Capabilities {
  /** Whether the beliefs about every member are recorded. If not, only those about the focus member are. */
  readonly hasAllPairs: boolean
  /** Whether every message and every change is recorded, so that `run.trace` and `run.frame` can be queried. */
  readonly hasTrace: boolean
  /** Whether time is counted in rounds. Real logs have wall-clock times instead. */
  readonly hasRounds: boolean
  /** Whether the nodes hold member lists. In anti-entropy and push-sum they hold a table of data instead. */
  readonly hasMemberLists: boolean
  /**
   * Whether list entries have a stamp (such as a timestamp or heartbeat counter) whose spread the user can
   * follow.
   */
  readonly hasStamps: boolean
  /** Whether node names are short, like "n12", and so fit inside a node's circle. */
  readonly hasShortNames: boolean
  /** Whether the recording says which nodes are really running, paused or down. Real logs seldom do. */
  readonly hasActualStates: boolean
  /** Whether a scenario defines the recording, so that a link can hold it and a program can drive it. */
  readonly hasScenario: boolean
  /** Whether the user can inject faults. False for real logs, which record the past. */
  readonly takesFaults: boolean
  /** Whether the page may show more than one node knows. False while View as hides the truth. */
  readonly showsTruth: boolean
}

const TRACED: Capabilities = {
  hasAllPairs: true,
  hasTrace: true,
  hasRounds: true,
  hasMemberLists: true,
  hasStamps: true,
  hasShortNames: true,
  hasActualStates: true,
  hasScenario: true,
  takesFaults: true,
  showsTruth: true,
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
  hasScenario: false,
  takesFaults: false,
}

export function tracedCapabilities(protocol: Run['protocol']): Capabilities {
  if (tableOf(protocol)) return TRACED_TABLES
  return hasStamps(protocol) ? TRACED : WITHOUT_STAMPS
}

const withTruthHidden = perObject(
  (all: Capabilities): Capabilities => ({ ...all, takesFaults: false, showsTruth: false }),
)

export function capabilitiesOf(run: SessionHandle): Capabilities {
  const { simulation } = run
  if (simulation === null) return LOGGED
  if (simulation.kind === 'samples') return SAMPLED
  const traced = tracedCapabilities(simulation.protocol)
  return isTruthHidden(run) ? withTruthHidden(traced) : traced
}

export function useCapabilities(run: SessionHandle): Capabilities {
  return useShownValue(run, capabilitiesOf)
}
