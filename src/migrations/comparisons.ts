/** A stored comparison lists only how its second run differs, so it needs the values that its edition implied. */
import { startingSize } from '../sim/core/actions/schedule.ts'
import {
  isRecord,
  type Registry,
  readScenario,
  type Scenario,
  withoutDefaults,
} from '../sim/core/scenario.ts'
import { isVariation, presetsOf, withChanges } from '../sim/core/scenario-variation.ts'
import { fixedTimeoutsOf, readStoredScenario } from './default-timeouts.ts'

/** A comparison names its preset, so an older one also needs the values that the preset had then. */
export function withFormerPreset(
  comparison: object,
  rules: number | undefined,
  { protocols }: Registry,
): object {
  return extendChanges(comparison, (changes) =>
    changes.flatMap((change, index) => {
      const named = isRecord(change) && change.name === 'preset' && change.value
      const preset = presetsOf(protocols).find(({ name }) => name === named)
      const former = (rules !== undefined && preset?.former?.(rules)) || {}
      const later = changes.slice(index + 1).map((one) => isRecord(one) && one.name)
      const missing = Object.entries(former).filter(([name]) => !later.includes(name))
      return [change, ...missing.map(([name, value]) => ({ name, value }))]
    }),
  )
}

/**
 * Another protocol or a preset gives the second run the default timeout. Adds that of the edition `rules`, if today's
 * differs. `scenario` is the main run.
 */
export function withFormerTimeout(
  comparison: object,
  scenario: Scenario,
  rules: number,
  registry: Registry,
): object {
  return extendChanges(comparison, (changes) => {
    const start = withoutDefaults(
      { ...scenario, nodes: startingSize(scenario, registry.faults), actions: [] },
      registry,
    )
    const varied = withChanges({ ...start }, changes.filter(isVariation), registry)
    if (!varied.ok) return changes
    const second = varied.value
    const [stored, today] = [readStoredScenario(second, registry, rules), readScenario(second, registry)]
    if (!stored.ok || !today.ok) return changes
    const changed = Object.entries(fixedTimeoutsOf(second)).filter(
      ([name]) => stored.value.params[name] !== today.value.params[name],
    )
    return [...changes, ...changed.map(([name, value]) => ({ name, value, isMigrated: true }))]
  })
}

/** Undoes `withFormerTimeout`. */
export function withoutFormerTimeout(comparison: Readonly<Record<string, unknown>>): object {
  const { changes } = comparison
  if (!Array.isArray(changes)) return comparison
  return { ...comparison, changes: changes.filter((change) => !change?.isMigrated) }
}

/** Adds to a comparison's changes. The first format of links held a single one. */
function extendChanges(
  comparison: object,
  extend: (changes: readonly unknown[]) => readonly unknown[],
): object {
  const { changes, ...single } = comparison as Record<string, unknown>
  const given: unknown[] = Array.isArray(changes) ? changes : [single]
  const extended = extend(given)
  if (extended.length === given.length) return comparison
  return Array.isArray(changes) ? { ...comparison, changes: extended } : { changes: extended }
}
