/** Remembers the figures from before a change of a setting, so that they can be shown beside the new ones. */

import { describeTimeout } from '../../../locales/describe-timeout.ts'
import type { Messages } from '../../../locales/index.ts'
import { lookUpLabel, parameterLabel } from '../../../locales/label.ts'
import { overallTradeOffOf, type TradeOff } from '../../../model/trade-off.ts'
import type { GestureKey } from '../../../session/rerun/commands.ts'
import { peek } from '../../../session/session.ts'
import { parametersOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import type { Page } from '../../page.ts'

/** By the scenario that was changed. */
const createBaselines = () => new WeakMap<Scenario, TradeOff | null>()

/** Like `run.rerun`, and remembers the figures if this begins a gesture. */
export function rerunWithBaseline(
  page: Page,
  change: (base: Scenario) => unknown,
  gesture?: GestureKey,
): Promise<unknown> {
  const run = peek(page.run)
  const baselines = page.feature(createBaselines)
  return run.rerun((base) => {
    if (base === run.store.get().scenario) baselines.set(base, overallTradeOffOf(run))
    return change(base)
  }, gesture)
}

/** The figures from before the last change; null if that was not a change of a setting. */
export function baselineOf(page: Page): TradeOff | null {
  const step = page.run.store.get().history.at(-1)
  return step?.isRerun ? (page.feature(createBaselines).get(step.scenario) ?? null) : null
}

/**
 * Says what the figures' "before" stands for: the earlier value of the slider that was moved. Returns null if the two
 * scenarios have the same settings, or different protocols.
 */
export function describeBaseline(
  before: Scenario,
  now: Scenario,
  registry: Registry,
  t: Messages,
): string | null {
  const { format, controls } = t
  const { params, nodes } = before
  const protocol = scenarioDeclaration(before, registry)
  const main = protocol.mainParameter?.(params, nodes).name
  const changed = parametersOf(protocol).filter(({ name }) => params[name] !== now.params[name])
  // Further changes only follow the slider, as T_cleanup follows T_fail.
  const parameter = changed.find(({ name }) => name === main) ?? changed[0]
  if (parameter?.kind !== 'number' || before.protocol !== now.protocol) return null
  const { name } = parameter
  const timeout = describeTimeout(before, registry, t)
  if (timeout?.name === name) return controls.baseline(lookUpLabel(controls.sliders, name), timeout.value)
  const label = name === main ? lookUpLabel(controls.sliders, name) : parameterLabel(t.parameters, name)
  const isTime = parameter.unit === 'ms'
  const value = Number(params[name])
  return controls.baseline(label, isTime ? format.exactSeconds(value) : format.number(value))
}
