/** A stored comparison lists only how its second run differs, so it needs the values that its edition implied. */
import { startingSize } from '../sim/core/actions/schedule.ts'
import {
  isRecord,
  type Registry,
  readScenario,
  type Scenario,
  withoutDefaults,
} from '../sim/core/scenario.ts'
import { isVariation, withChanges } from '../sim/core/scenario-variation.ts'
import { fixedTimeoutsOf } from './default-timeouts.ts'
import { formerPresetValues } from './former-defaults.ts'
import { readStoredScenario } from './scenarios.ts'

/**
 * Converts the comparison in a stored view state to the current format. The first format held a single change, or null
 * for a second run without any action. The view that both runs show was the comparison's `picture`.
 */
export function withCurrentComparison<View extends object>(stored: View, { actions }: Scenario): View {
  const { twin, view, beside, compared } = stored as Record<string, unknown>
  if (!isRecord(twin)) return stored
  const { name, value, picture, ...rest } = twin
  const single = value === null ? { changes: [], without: actions } : { ...rest, changes: [{ name, value }] }
  const showsPicture = typeof picture === 'string' && !compared && [view, beside].includes('compare')
  return {
    ...stored,
    ...(typeof name === 'string' && { twin: single }),
    ...(showsPicture && { compared: picture }),
  }
}

/** A comparison names its preset, so an older one also needs the values that the preset had then. */
export function withFormerPreset(comparison: object, rules: number | undefined): object {
  return extendChanges(comparison, (changes) =>
    changes.flatMap((change, index) => {
      const named = isRecord(change) && change.name === 'preset' && change.value
      const former = formerPresetValues(named, rules)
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

/** Adds to a comparison's changes. A lesson keeps the first format, with a single one, because its identity covers it. */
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
