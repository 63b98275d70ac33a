/** The settings that an experiment must state, so that its result can be repeated in the playground. */

import type { Messages } from '../locales/index.ts'
import { describeSetting, settingLabel } from '../model/race/describe-change.ts'
import { isTickDuration } from '../model/rounds-input.ts'
import { OPENING } from '../session/opening.ts'
import { parametersOf } from '../sim/core/parameters/cluster-parameters.ts'
import { defaultOf, type Parameter, valueIn } from '../sim/core/parameters/parameter.ts'
import { type Registry, type Scenario, withoutDefaults } from '../sim/core/scenario.ts'
import { initialScenarioOf } from './playground/controls/changes.ts'

/**
 * Returns a function that lists the fields to change in the settings form, once `protocol` is picked, to get a
 * scenario's parameters. A field that follows another, as T_cleanup follows T_fail, needs no change. A custom protocol
 * has no opening settings to differ from.
 */
export function changesFromOpening(
  protocol: string,
  registry: Registry,
): (scenario: Scenario) => Parameter[] {
  const declaration = registry.protocols.find(({ name }) => name === protocol)
  if (!declaration) return () => []
  const initial = initialScenarioOf(protocol, registry)
  const opening = withoutDefaults(initial, registry) as Scenario
  return ({ nodes, params }) => {
    // A value that follows the size is left out only if it is right before the size is changed, and after.
    const bySize = [OPENING.nodes, nodes].map((size) => declaration.paramsForSize?.(size, initial.params))
    return parametersOf(declaration).filter((parameter) => {
      const { name, applies } = parameter
      if (applies?.(params) === false) return false
      const inMenu = opening.params[name] ?? defaultOf(parameter, params)
      return bySize.some((sized) => params[name] !== (sized?.[name] ?? inMenu))
    })
  }
}

/** States a parameter with the label and the unit of its field. */
export function describeField(
  parameter: Parameter,
  scenario: Scenario,
  registry: Registry,
  t: Messages,
): string {
  const { name } = parameter
  const value = valueIn(scenario.params, parameter)
  return isTickDuration(parameter)
    ? t.compare.is(settingLabel(name, t), t.settings.rounds(Number(value) / scenario.params.ticksPerRound))
    : describeSetting({ name, value }, scenario, registry, t)
}
