/** Results are stored under a key that covers all of their plan's scenarios, so whatever a scenario gains would orphan them. */
import { LATER_PARAMETERS } from '../sim/core/parameters/later-parameters.ts'
import { isRecord, type Scenario } from '../sim/core/scenario.ts'
import { CUSTOM_PROTOCOL } from '../sim/core/user-code/custom-protocol.ts'
import { withoutLegacyMark } from './legacy-scripts.ts'

/** By protocol and parameter, the edition that added it. */
const ADDED_IN: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  swim: {
    reapLeft: 5,
    conflictVote: 5,
    coordinates: 5,
    tcpPackets: 6,
    rejoinMs: 6,
    reconnectAll: 6,
    leftTimeoutMs: 6,
  },
  phi: { monitors: 5, seedGossip: 6, digestExchange: 6, rememberRemoved: 6 },
  redis: { redisVersion: 6 },
}

/** Returns a scenario as the keys of the earlier edition `rules` covered it. */
export function asKeyedIn(rules: number, scenario: Scenario): Scenario {
  const added = ADDED_IN[scenario.protocol] ?? {}
  const params = Object.entries(scenario.params).filter(([name]) => (added[name] ?? 0) <= rules)
  return withoutLegacyMark({ ...scenario, params: Object.fromEntries(params) as Scenario['params'] })
}

/** A replacer for `JSON.stringify` that leaves later parameters out of a key while they have their defaults. */
export function withoutLaterDefaults(this: unknown, key: string, value: unknown): unknown {
  const isBuiltIn = key === 'params' && isRecord(this) && this.protocol !== CUSTOM_PROTOCOL
  if (!isBuiltIn || !isRecord(value)) return value
  return Object.fromEntries(Object.entries(value).filter(([name, one]) => LATER_PARAMETERS.get(name) !== one))
}

/** By outcome, the older one that had its label up to release 1.2.0. */
export const LABEL_TAKEN_FROM: Readonly<Record<string, string>> = {
  allDetected: 'allSuspicion',
  firstDetected: 'firstSuspicion',
  falsePositives: 'falseAlarms',
}
