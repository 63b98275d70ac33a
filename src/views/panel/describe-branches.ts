/** Says how the branches that began as new runs differ. Any other branch has its parent's settings. */
import type { Messages } from '../../locales/index.ts'
import { protocolName } from '../../locales/label.ts'
import { describeActions } from '../../model/describe-actions.ts'
import type { Branch } from '../../session/branches.ts'
import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { describeSetting } from '../compare/describe-change.ts'

/** Returns, by branch id, the size, protocol and faults, and how the settings differ from that protocol's first run. */
export function describeBranches(
  branches: readonly Branch[],
  registry: Registry,
  t: Messages,
): ReadonlyMap<number, string> {
  const roots = branches.filter(({ parent }) => parent === null)
  const scripts = [
    ...new Set(roots.flatMap(({ scenario: { code } }) => (code ? [JSON.stringify(code)] : []))),
  ]
  const describe = (scenario: Scenario): string => {
    const { nodes, protocol, code, actions, params } = scenario
    const first = roots.find((root) => root.scenario.protocol === protocol)?.scenario ?? scenario
    const parts = [t.header.summary(nodes, protocolName(t.protocolNames, protocol), [])]
    if (code) parts.push(t.recording.branches.script(scripts.indexOf(JSON.stringify(code)) + 1))
    parts.push(...describeSettings(scenario, first, registry, t))
    if (actions.length > 0) parts.push(describeActions(actions, params, t))
    return parts.join(' · ')
  }
  return new Map(roots.map(({ id, scenario }) => [id, describe(scenario)]))
}

/** Lists the slider's setting, and then those that differ from `first`. */
function describeSettings(scenario: Scenario, first: Scenario, registry: Registry, t: Messages): string[] {
  const main = scenarioDeclaration(scenario, registry).mainParameter?.(scenario.params, scenario.nodes).name
  const before = settingsOf(first)
  return Object.entries(settingsOf(scenario))
    .filter(([name, value]) => name === main || value !== before[name])
    .toSorted(([one], [other]) => Number(other === main) - Number(one === main))
    .map(([name, value]) => describeSetting({ name, value }, scenario, registry, t))
}

function settingsOf({ params, seed }: Scenario): Params {
  return { ...params, seed }
}
