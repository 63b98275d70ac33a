/**
 * Up to edition 8, a script that used nothing newer than the first language had that language's rules. What was stored
 * then gets the mark that allows them; see `sim/script/legacy.ts`.
 */
import { isRecord } from '../sim/core/scenario.ts'
import type { RawScenario } from '../sim/core/scenario-variation.ts'

const LAST_EDITION = 8

/** Marks the script of a scenario of the edition `rules`, unless it says itself whether it is legacy. */
export function withLegacyMark(scenario: RawScenario, rules: number): RawScenario {
  const { code } = scenario
  return rules <= LAST_EDITION && isRecord(code) ? { ...scenario, code: { legacy: true, ...code } } : scenario
}

/** Returns the scenario as those editions wrote it, for the keys that were derived from it. */
export function withoutLegacyMark<Marked extends { readonly code?: unknown }>(scenario: Marked): Marked {
  if (!isRecord(scenario.code)) return scenario
  const { legacy: _, ...code } = scenario.code
  return { ...scenario, code }
}
