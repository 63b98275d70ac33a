/** Turns a scenario of any rules edition into one of the current edition that gives the same run. */
import { RULES_EDITION } from '../sim/core/records/digest.ts'
import type { Result } from '../sim/core/result.ts'
import { isRecord, type Registry, readEdition, readScenario, type Scenario } from '../sim/core/scenario.ts'
import type { RawScenario } from '../sim/core/scenario-variation.ts'
import { withFixedTimeouts } from './default-timeouts.ts'
import { withFormerDefaults } from './former-defaults.ts'
import { withLegacyMark } from './legacy-scripts.ts'

/** Validates a scenario under the edition that it names, or else under `rules`: that of its link or file. */
export function readStoredScenario(raw: unknown, registry: Registry, rules?: number): Result<Scenario> {
  if (!isRecord(raw)) return readScenario(raw, registry)
  const named = raw.rules === undefined ? null : readEdition(raw.rules)
  return named?.ok === false ? named : readScenario(migrateScenario(raw, registry, rules), registry)
}

/** Writes out what the scenario's edition, or else `rules`, implied. Validates nothing. */
export function migrateScenario(raw: RawScenario, registry: Registry, rules = RULES_EDITION): RawScenario {
  const { rules: named, ...scenario } = raw
  const edition = typeof named === 'number' ? named : rules
  return withLegacyMark(withFormerDefaults(withFixedTimeouts(scenario, edition), edition, registry), edition)
}
