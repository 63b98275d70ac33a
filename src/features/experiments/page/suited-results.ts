import type { Registry } from '../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import type { MeasurementProgress } from './measurement.ts'

/** Returns the results to show and to save. Those of a protocol to which the measure does not apply would mislead. */
export function suitedResults(
  { plan, found }: Pick<MeasurementProgress, 'plan' | 'found'>,
  registry: Registry,
): MeasurementProgress['found'] {
  const isSuited = plan.cells.map(({ scenario }) =>
    plan.measure.appliesTo(scenarioDeclaration(scenario, registry)),
  )
  return found.filter(({ cell }) => isSuited[cell])
}
