/** The original system is timestamp gossip with certain settings. No scenario names it: it is known by those. */
import type { Scenario } from '../sim/core/scenario.ts'

/** The settings that come closest to the article. */
export const ORIGINAL_SYSTEM = {
  protocol: 'timestamps',
  params: { spread: 'relay', exchange: 'push', fanout: 1, tFailMs: 5000, tCleanupMs: 5000, topology: 'full' },
} as const

export function isOriginalSystem({ protocol, params, code }: Scenario): boolean {
  const hasSettings = Object.entries(ORIGINAL_SYSTEM.params).every(([name, value]) => params[name] === value)
  return hasSettings && protocol === ORIGINAL_SYSTEM.protocol && !code
}

/** The original system's entry in the protocol menu. The others are the protocols' names. */
export const ORIGINAL_ENTRY = 'original'

export function menuEntryOf(scenario: Scenario): string {
  return isOriginalSystem(scenario) ? ORIGINAL_ENTRY : scenario.protocol
}
