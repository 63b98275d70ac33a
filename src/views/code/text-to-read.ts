import { type TeachingText, teachingTextOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'

/** The text that a scenario's nodes live by, or the one that tells what they do; null when nobody has written one. */
export function textToRead(scenario: Scenario): string | null {
  if (scenario.code) return scenario.code.text
  const teaching = teachingTextOf(scenario.protocol)
  return teaching && leftOut(scenario, teaching).length === 0 ? teaching.text : null
}

/** The parameters that a text does not look at, though the scenario sets them. */
export function leftOut({ params }: Scenario, { without }: TeachingText): readonly string[] {
  return Object.keys(without).filter((name) => params[name] !== without[name])
}
