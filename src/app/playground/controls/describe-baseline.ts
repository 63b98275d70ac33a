/** Says what the figures' "before" stands for: the setting that was changed, and any that had to change with it. */

import { describeTimeout } from '../../../locales/describe-timeout.ts'
import type { Messages } from '../../../locales/index.ts'
import { choiceLabel, lookUpLabel, parameterLabel, protocolName } from '../../../locales/label.ts'
import { LATENCY, settingsOf } from '../../../session/rerun/other-protocol.ts'
import { parametersOf } from '../../../sim/core/cluster-parameters.ts'
import { scenarioDeclaration } from '../../../sim/core/custom-protocol.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import { latencyMs } from '../../../views/compare/protocol-change.ts'

interface Setting {
  readonly name: string
  readonly label: string
  readonly value: string
  readonly hasSlider?: true
}

/** Returns null if the two scenarios have the same settings. */
export function describeBaseline(
  before: Scenario,
  now: Scenario,
  registry: Registry,
  t: Messages,
): string | null {
  const { baseline } = t.controls
  const earlier = describeSettings(before, registry, t)
  const present = describeSettings(now, registry, t)
  const changed = earlier.flatMap((old) => {
    const next = present.find(({ name }) => name === old.name)
    return next && next.value !== old.value ? [{ ...old, next: next.value }] : []
  })
  if (before.protocol === now.protocol) {
    // Further changes only follow the slider, as T_cleanup follows T_fail.
    const [slider] = changed
    return slider ? baseline.rerun(baseline.setting(slider.label, slider.value)) : null
  }
  const others = changed.map(({ label, value, next }) =>
    baseline.change(baseline.setting(label, value), next),
  )
  const [oldMain, main] = [earlier[0], present[0]]
  if (oldMain?.hasSlider && main?.hasSlider && oldMain.name !== main.name) {
    const next = main.label === oldMain.label ? main.value : baseline.setting(main.label, main.value)
    others.unshift(baseline.change(baseline.setting(oldMain.label, oldMain.value), next))
  }
  return baseline.was(protocolName(t.protocolNames, before.protocol), others)
}

/** Lists a scenario's settings, starting with the one that has a slider. Loss is a fault, which a rerun keeps. */
function describeSettings(scenario: Scenario, registry: Registry, t: Messages): Setting[] {
  const { format, controls } = t
  const protocol = scenarioDeclaration(scenario, registry)
  const params = settingsOf(scenario, registry)
  const main = protocol.mainParameter?.(scenario.params, scenario.nodes)
  const describeValue = (name: string): string => {
    const value = params[name]
    if (typeof value !== 'number') return choiceLabel(t.choices, name, String(value))
    const isTime = parametersOf(protocol).some(
      (one) => one.name === name && one.kind === 'number' && one.unit === 'ms',
    )
    return isTime ? format.exactSeconds(value) : format.number(value)
  }
  const slider = (name: string, value: string): Setting => ({
    name,
    label: lookUpLabel(controls.sliders, name),
    value,
    hasSlider: true,
  })
  const timeout = describeTimeout(scenario, registry, t)
  const latency = [...new Set(latencyMs(scenario))].map(format.duration).join('–')
  return [
    ...(timeout ? [slider(timeout.name, timeout.value)] : []),
    ...(main && main.name !== timeout?.name ? [slider(main.name, describeValue(main.name))] : []),
    { name: 'latency', label: controls.baseline.latency, value: latency },
    ...Object.keys(params)
      .filter((name) => name !== main?.name && name !== timeout?.name && !LATENCY.includes(name))
      .map((name) => ({ name, label: parameterLabel(t.parameters, name), value: describeValue(name) })),
  ]
}
