/** Names the two runs of a comparison briefly enough for a table's columns and for a sentence. */

import { describeTimeout } from '../../locales/describe-timeout.ts'
import type { Messages } from '../../locales/index.ts'
import { isSteady, LOSS } from '../../sim/core/actions/steady-loss.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { widthInEms } from '../../ui/draw/text-width.ts'
import { describeSetting, formatSettingValue, type RunNames, settingsOf } from './describe-change.ts'
import type { Question } from './question.ts'
import type { Both } from './race.ts'

/** Two such names fit above their columns, on two lines each. */
const MAX_NAME_EMS = 13

/**
 * Returns a short name for each run, from the setting that differs or else from `names`. Null if the two are equal or
 * too long.
 */
export function shortNames(
  { change }: Question,
  scenarios: Both<Scenario>,
  names: RunNames,
  registry: Registry,
  t: Messages,
): Both<string> | null {
  const [here, there] = scenarios.map((one) => change && nameBySetting(change.name, one, registry, t))
  const both: Both<string> = here && there ? [here, there] : [names.here, names.there]
  return both[0] !== both[1] && both.every((name) => widthInEms(name) <= MAX_NAME_EMS) ? both : null
}

/** Whether the scenario has a loss action besides the constant loss from tick 0. Moving the loss slider adds one. */
export function hasFurtherLoss({ actions }: Scenario): boolean {
  return actions.some((action) => action.kind === LOSS.name && !isSteady(action))
}

function nameBySetting(name: string, scenario: Scenario, registry: Registry, t: Messages): string | null {
  const value = settingsOf(scenario)[name]
  if (value === undefined) return null
  if (name === LOSS.name && hasFurtherLoss(scenario)) return t.race.baseLoss(Number(value))
  const timeout = describeTimeout(scenario, registry, t)
  if (timeout?.name === name) return t.race.name(timeout.label, timeout.value)
  if (typeof value !== 'string')
    return t.race.names[name]?.(value) ?? describeSetting({ name, value }, scenario, registry, t)
  const choice = formatSettingValue(name, value, scenario.protocol, t)
  return choice.charAt(0).toUpperCase() + choice.slice(1)
}
