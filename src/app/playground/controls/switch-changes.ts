/** Says which settings have changed along with the protocol or the size. */
import { describeTimeout } from '../../../locales/describe-timeout.ts'
import type { Messages } from '../../../locales/index.ts'
import { describeLatency, formatSettingValue, settingLabel } from '../../../model/race/describe-change.ts'
import { latencyMs } from '../../../model/race/protocol-change.ts'
import { parametersOf, ROUND_MS } from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'

/** Returns a sentence for the timeout and, between two protocols, for each other main setting that both have. */
export function describeSwitch(before: Scenario, now: Scenario, registry: Registry, t: Messages): string[] {
  const timeout = describeTimeoutChange(before, now, registry, t)
  if (before.protocol === now.protocol && before.nodes !== now.nodes) return timeout
  const { changed, latency } = t.settings.switched
  const shared = parametersOf(scenarioDeclaration(now, registry)).flatMap(({ name, kind }) => {
    const [old, value] = [before.params[name], now.params[name]]
    const isMain = kind === 'choice' || name === 'fanout' || name === ROUND_MS.name
    if (!isMain || old === undefined || value === undefined || old === value) return []
    const text = (one: typeof value): string =>
      name === ROUND_MS.name ? t.format.duration(Number(one)) : formatSettingValue(name, one, now.protocol, t)
    return changed(settingLabel(name, t), text(value), text(old))
  })
  const hasOtherLatency = String(latencyMs(before)) !== String(latencyMs(now))
  return [
    ...timeout,
    ...shared,
    ...(hasOtherLatency ? [changed(latency, describeLatency(now, t), describeLatency(before, t))] : []),
  ]
}

function describeTimeoutChange(before: Scenario, now: Scenario, registry: Registry, t: Messages): string[] {
  const { changed, replaced, added } = t.settings.switched
  const [old, timeout] = [describeTimeout(before, registry, t), describeTimeout(now, registry, t)]
  if (timeout === null) return []
  const { label, value } = timeout
  if (old === null) return [added(label, value)]
  if (old.label !== label) return [replaced(label, value, old.label, old.value)]
  return old.value === value ? [] : [changed(label, value, old.value)]
}
