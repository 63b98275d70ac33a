/** Describes how the comparison run differs from the main run: setting names, values, units and actions. */

import { describeTimeout } from '../../locales/describe-timeout.ts'
import type { Messages } from '../../locales/index.ts'
import { actionLabel, choiceLabel, lookUpLabel, parameterLabel } from '../../locales/label.ts'
import {
  comparisonScenario,
  type Difference,
  msPerTick,
  NO_DIFFERENCE,
  PRESET,
  unsharedActions,
} from '../../session/comparison/comparison.ts'
import { subtractActions } from '../../session/equality.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import { LOSS, steadyLoss } from '../../sim/core/actions/steady-loss.ts'
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import type { Parameter, ParameterValue, Params } from '../../sim/core/parameters/parameter.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import type { Action, Registry, Scenario } from '../../sim/core/scenario.ts'
import type { Variation } from '../../sim/core/scenario-variation.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { describeActions } from '../describe-actions.ts'
import { isTickDuration } from '../rounds-input.ts'
import { latencyMs, ownLatencyOf, visibleChanges } from './protocol-change.ts'

/** A run's name lists this many differences, and counts the rest if there are two or more. */
const MAX_NAMED = 2

function describeChange(change: Variation, { store, registry }: RunHandle, messages: Messages): string {
  return describeSetting(change, store.get().scenario, registry, messages)
}

/** Describes a value of one of a scenario's settings, with its unit. */
export function describeSetting(
  { name, value }: Variation,
  scenario: Scenario,
  registry: Registry,
  messages: Messages,
): string {
  // The parameter may belong to the other run's protocol only.
  const protocols = [scenarioDeclaration(scenario, registry), ...registry.protocols]
  const parameter = [LOSS, ...protocols.flatMap((one) => parametersOf(one))].find((one) => one.name === name)
  if (isTickDuration(parameter) && typeof value === 'number') {
    const { ticksPerRound, roundMs } = scenario.params
    return messages.compare.is(
      settingLabel(name, messages),
      messages.time.duration(value / ticksPerRound, roundMs),
    )
  }
  if (parameter?.kind === 'number' && parameter.unit === 'ms')
    return messages.compare.is(settingLabel(name, messages), messages.format.exactSeconds(Number(value)))
  const unit = unitOf(parameter, messages)
  // A seed is an identifier, so it has no thousands separators.
  const formatted =
    name === 'seed' ? String(value) : formatSettingValue(name, value, scenario.protocol, messages)
  return messages.compare.is(settingLabel(name, messages), `${formatted}\u00a0${unit}`.trim())
}

/** Returns every setting that a comparison can change, by name. */
export function settingsOf(scenario: Scenario): Params {
  const { protocol, nodes, seed, params } = scenario
  return { ...params, protocol, nodes, seed, [LOSS.name]: steadyLoss(scenario) }
}

export function describeLatency(scenario: Scenario, { compare, format }: Messages): string {
  return compare.range([...new Set(latencyMs(scenario))].map(format.duration))
}

export interface RunNames {
  readonly here: string
  readonly there: string
}

/** Names the main run and the comparison run by what each has and the other does not. */
export function nameRuns(
  difference: Difference,
  run: RunHandle,
  messages: Messages,
  scenario = run.store.get().scenario,
): RunNames {
  const { compare, format } = messages
  const { changes, also } = difference
  // Skip the actions that the other run cannot have. `withConditions` names those.
  const without = subtractActions(difference.without, unsharedActions(scenario, difference, run.registry))
  const { actions } = scenario
  const here: string[] = []
  const there: string[] = []

  const settings = settingsOf(scenario)
  for (const change of visibleChanges(changes, scenario)) {
    const value = settings[change.name]
    if (value !== undefined && value !== change.value)
      here.push(describeChange({ ...change, value }, run, messages))
    there.push(describeChange(change, run, messages))
  }

  const other = comparisonScenario(scenario, difference, run.registry)
  const latency = other.ok ? ownLatencyOf(other.value, scenario) : null
  if (latency) {
    const describe = (ends: readonly number[]): string =>
      compare.latency([...new Set(ends)].map(format.duration))
    here.push(describe(latencyMs(scenario)))
    there.push(describe(latency))
  }

  const otherScenario = other.ok ? other.value : scenario
  const isWithoutAll = without.length > 1 && without.length === actions.length
  const omitted = without.map((action) => labelOwnAction(action, scenario, otherScenario, messages))
  const added = also.map((action) => labelOwnAction(action, otherScenario, scenario, messages))
  const faultsHere = isWithoutAll ? [compare.allFaults] : omitted.map(compare.with)
  const faultsThere = isWithoutAll ? [compare.noFaults] : omitted.map(compare.without)
  return {
    here: joinNames([...here, ...faultsHere, ...added.map(compare.without)], messages) || compare.here,
    there: joinNames([...there, ...faultsThere, ...added.map(compare.with)], messages) || compare.nothing,
  }
}

/** Labels an action that only the run `own` has. If `other` does the same at another time, the label says when. */
function labelOwnAction(action: Action, own: Scenario, other: Scenario, messages: Messages): string {
  const { compare, faultMessages, format } = messages
  const label = actionLabel(faultMessages, action, own.params)
  const isInBoth = other.actions.some((each) => actionLabel(faultMessages, each, other.params) === label)
  return isInBoth ? compare.at(label, format.exactSeconds(action.at * msPerTick(own))) : label
}

/** Returns the name of the preset whose settings the run has. */
function presetOf({ store, protocol, registry }: Run): string | undefined {
  const { scenario } = store.get()
  return protocol.presets?.find(({ name }) => {
    const changes = [{ name: PRESET, value: name }]
    const applied = comparisonScenario(scenario, { ...NO_DIFFERENCE, changes }, registry)
    return applied.ok && sameScenario(applied.value, scenario)
  })?.name
}

/** Names two runs by their protocols or presets, if these tell them apart, without the settings that come with them. */
export function nameRunsBriefly(run: Run, otherRun: Run, messages: Messages): RunNames | null {
  const nameOf = (one: Run): string | undefined => {
    const { scenario } = one.store.get()
    if (run.protocol.name !== otherRun.protocol.name)
      return describeChange({ name: PROTOCOL, value: scenario.protocol }, one, messages)
    const preset = presetOf(one)
    // Against the preset without Lifeguard, name this one by the difference, which "LAN" would not convey.
    if (preset === 'lan' && [run, otherRun].map(presetOf).includes('no-lifeguard'))
      return messages.compare.withLifeguard
    return preset && formatSettingValue(PRESET, preset, scenario.protocol, messages)
  }
  const [here, there] = [nameOf(run), nameOf(otherRun)]
  return here && there && here !== there ? { here, there } : null
}

/** Appends each run's timeout to its name. The comparison run's name also gets the actions that it cannot repeat. */
export function withConditions(
  names: RunNames,
  difference: Difference,
  run: RunHandle,
  messages: Messages,
): RunNames {
  const { compare } = messages
  const { scenario } = run.store.get()
  const other = comparisonScenario(scenario, difference, run.registry)
  if (!other.ok) return names
  const withTimeout = (name: string, own: Scenario): string => {
    const timeout = describeTimeout(own, run.registry, messages)
    if (timeout === null) return name
    const isNamed =
      !timeout.isDerived && name.includes(compare.is(settingLabel(timeout.name, messages), timeout.value))
    return isNamed ? name : `${name} · ${compare.is(timeout.label, timeout.value)}`
  }
  const unshared = unsharedActions(scenario, difference, run.registry)
  const lacks =
    unshared.length > 0 ? [compare.cannotRepeat(describeActions(unshared, scenario.params, messages))] : []
  return {
    here: withTimeout(names.here, scenario),
    there: [withTimeout(names.there, other.value), ...lacks].join(' · '),
  }
}

function joinNames(names: readonly string[], { compare }: Messages): string {
  const rest = names.length - MAX_NAMED
  return (rest > 1 ? [...names.slice(0, MAX_NAMED), compare.more(rest)] : names).join(' · ')
}

export { PRESET }

/** The setting name that stands for the protocol itself. */
export const PROTOCOL = 'protocol'

/** Returns a parameter's unit label, or an empty string. */
export function unitOf(parameter: Parameter | undefined, messages: Messages): string {
  return parameter?.kind === 'number' ? lookUpLabel(messages.units, parameter.unit) : ''
}

export function settingLabel(name: string, messages: Messages): string {
  if (name === PRESET) return messages.settings.presets
  return name === PROTOCOL ? messages.settings.protocol : parameterLabel(messages.parameters, name)
}

/** Formats a setting's value. `protocol` is needed to name a preset. */
export function formatSettingValue(
  name: string,
  value: ParameterValue,
  protocol: string,
  messages: Messages,
): string {
  if (typeof value === 'number') return messages.format.number(value)
  if (typeof value === 'boolean') return value ? messages.settings.on : messages.settings.off
  if (name === PRESET) return lookUpLabel(messages.protocols[protocol]?.presets ?? {}, value)
  return name === PROTOCOL
    ? lookUpLabel(messages.protocolNames, value)
    : choiceLabel(messages.choices, name, value)
}
