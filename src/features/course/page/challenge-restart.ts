/** The scenario with which a challenge starts again. */

import { withSetting } from '../../../app/playground/controls/changes.ts'
import { type Registry, readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import { clamp } from '../../../ui/draw/geometry.ts'
import type { Challenge } from '../challenge.ts'

/** Returns the challenge's own scenario, with the card's sliders where the student has left them. */
export function restartScenario(challenge: Challenge, { params }: Scenario, registry: Registry): object {
  let scenario = challenge.scenario
  for (const { name, minimum, maximum } of challenge.sliders ?? []) {
    const base = readScenario(scenario, registry)
    const value = params[name]
    if (base.ok && typeof value === 'number' && value !== base.value.params[name])
      scenario = withSetting(base.value, name, clamp(value, minimum, maximum), registry)
  }
  return scenario
}
