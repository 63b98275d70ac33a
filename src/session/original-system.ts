/** The original system is timestamp gossip with certain settings. No scenario names it: it is known by those. */
import type { Scenario } from '../sim/core/scenario.ts'
import type { Variation } from '../sim/core/scenario-variation.ts'

/** The settings that come closest to the article. */
export const ORIGINAL_SYSTEM = {
  protocol: 'timestamps',
  params: { spread: 'relay', exchange: 'push', fanout: 1, tFailMs: 5000, tCleanupMs: 5000, topology: 'full' },
} as const

/** The article has one timeout, after which a member is removed. Its length may differ from the article's. */
export function isOriginalSystem({ protocol, params, code }: Scenario): boolean {
  const { tFailMs, tCleanupMs, ...rules } = ORIGINAL_SYSTEM.params
  const hasRules = Object.entries(rules).every(([name, value]) => params[name] === value)
  return hasRules && params.tFailMs === params.tCleanupMs && protocol === ORIGINAL_SYSTEM.protocol && !code
}

/** Returns the changes that make up a change of one setting. The original system's timeout is two parameters. */
export function withLinkedChanges(change: Variation, scenario: Scenario): readonly Variation[] {
  const isLinked = change.name === 'tFailMs' && isOriginalSystem(scenario)
  return isLinked ? [change, { ...change, name: 'tCleanupMs' }] : [change]
}

/** Omits the changes that only come with another of them. */
export function withoutLinkedChanges(
  changes: readonly Variation[],
  scenario: Scenario,
): readonly Variation[] {
  const linked = changes.flatMap((change) => withLinkedChanges(change, scenario).slice(1))
  return changes.filter(({ name, value }) => !linked.some((one) => one.name === name && one.value === value))
}

/** The original system's entry in the protocol menu. The others are the protocols' names. */
export const ORIGINAL_ENTRY = 'original'

export function menuEntryOf(scenario: Scenario): string {
  return isOriginalSystem(scenario) ? ORIGINAL_ENTRY : scenario.protocol
}
