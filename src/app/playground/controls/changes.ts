/** What the controls beside the picture do to a scenario. */

import { ORIGINAL_ENTRY, ORIGINAL_SYSTEM, withLinkedChanges } from '../../../session/original-system.ts'
import { menuScenarioOf, ownScenario } from '../../../session/rerun/other-protocol.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { type RawScenario, withValue, withValues } from '../../../sim/core/scenario-variation.ts'

/** Sets a parameter. Those that are at their defaults go on following the others. The result is not validated. */
export function withSetting(base: Scenario, name: string, value: number, registry: Registry): RawScenario {
  const own = withoutDefaults(base, registry) as RawScenario & { readonly params: Params }
  const changed = withValues(own, withLinkedChanges({ name, value }, base))
  // A T_cleanup that the user has set stays, but may not be shorter than T_fail.
  const isOvertaken = name === 'tFailMs' && Number(own.params.tCleanupMs) < value
  return isOvertaken ? withValue(changed, 'tCleanupMs', value) : changed
}

/** The cluster that an entry of the protocol menu opens. The original system has just the settings that the manual gives. */
export function initialScenarioOf(protocol: string, registry: Registry): Scenario {
  return protocol === ORIGINAL_ENTRY
    ? ownScenario(ORIGINAL_SYSTEM, registry)
    : menuScenarioOf(protocol, registry)
}
