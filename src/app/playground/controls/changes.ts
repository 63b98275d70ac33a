/** What the controls beside the picture do to a scenario. The results are not validated. */

import {
  LATENCY,
  NETWORK,
  paramsForProtocol,
  pickParams,
  sharedParams,
} from '../../../session/rerun/other-protocol.ts'
import { scaleUp } from '../../../session/samples/scale-up.ts'
import type { Run } from '../../../session/session.ts'
import { carryOverActions } from '../../../sim/core/carry-over.ts'
import type { Params } from '../../../sim/core/parameter.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { type RawScenario, withValue } from '../../../sim/core/scenario-variation.ts'

/**
 * Sets a parameter. Parameters that are at their defaults go on following the others. Faults on single
 * messages are dropped, because the new run has other messages.
 */
export function withSetting(base: Scenario, name: string, value: number, registry: Registry): RawScenario {
  const isSame = value === base.params[name]
  const actions = isSame ? base.actions : carryOverActions(base, base, registry).retained
  const own = withoutDefaults({ ...base, actions }, registry) as RawScenario & { readonly params: Params }
  const changed = withValue(own, name, value)
  // A T_cleanup that the user has set stays, but may not be shorter than T_fail.
  const isOvertaken = name === 'tFailMs' && Number(own.params.tCleanupMs) < value
  return isOvertaken ? withValue(changed, 'tCleanupMs', value) : changed
}

/** Replicas start empty but for n0's key a. With these, they differ and have something to tell each other. */
const FIRST_WRITES = [
  { at: 0, kind: 'write', node: 1, key: 'b', value: 5 },
  { at: 0, kind: 'write', node: 2, key: 'c', value: 8 },
]

/** Switches the protocol. Each fault that still applies stays in its round. */
export function withProtocol(base: Scenario, protocol: string, run: Run): unknown {
  const { nodes, seed, version } = base
  const { registry, loadRegistry } = run
  const params = paramsAfterSwitch(base, protocol, run)
  const raw = { version, protocol, nodes, seed, params }
  const read = readScenario(raw, loadRegistry)
  if (!read.ok) return raw
  const next = nodes > registry.maximumNodes ? scaleUp(read.value) : read.value
  // Like any action, the writes are dropped if the protocol takes none.
  const actions = [...FIRST_WRITES, ...base.actions]
  return { ...next, actions: carryOverActions({ ...base, actions }, next, registry).retained }
}

/** The parameters of each group only make sense together. */
const GROUPS: readonly (readonly string[])[] = [LATENCY, ['tFailMs', 'tCleanupMs']]

/**
 * Switching back to a protocol returns to the settings that this cluster last ran it with, except for those that the
 * user has set since and the present protocol still has. What another protocol brought along, such as its default
 * timeout or SWIM's latency, does not stay.
 */
function paramsAfterSwitch(base: Scenario, protocol: string, run: Run): Params {
  const { registry } = run
  const fresh = paramsForProtocol(base, protocol, registry)
  const past = [...scenariosSoFar(run), base].filter(
    ({ nodes, params }) => nodes === base.nodes && params.roundMs === base.params.roundMs,
  )
  const last = past.findLastIndex((scenario) => scenario.protocol === protocol)
  const earlier = past[last]?.params
  if (earlier === undefined) return fresh
  const edits = past.flatMap((scenario, at) => (at > last ? editsIn(scenario, past.slice(0, at), run) : []))
  const carried = [...NETWORK, ...Object.keys(sharedParams(base.params, protocol, registry))]
  const chosen = edits
    .filter(
      ([name, value]) => carried.includes(name) && value === base.params[name] && value !== earlier[name],
    )
    .flatMap(([name]) => GROUPS.find((group) => group.includes(name)) ?? name)
  const restored = Object.keys(earlier).filter((name) => !chosen.includes(name))
  return { ...fresh, ...pickParams(earlier, restored) }
}

/** Returns the branches' scenarios, without those that the user has undone. */
function scenariosSoFar({ store }: Run): Scenario[] {
  const { branches, branch, history } = store.get()
  const visited = [...history.map((step) => step.branch), branch]
  // The undo history begins at a reload, so earlier branches are not in it.
  const first = Math.min(...visited)
  return branches.filter(({ id }) => id < first || visited.includes(id)).map(({ scenario }) => scenario)
}

/** Returns the settings that differ from the protocol's last run or, in its first run, from what a switch gives it. */
function editsIn({ protocol, nodes, params }: Scenario, past: readonly Scenario[], run: Run) {
  const afterSwitch = (from: Scenario): Params => {
    const raw = { protocol, nodes, params: paramsForProtocol(from, protocol, run.registry) }
    const read = readScenario(raw, run.loadRegistry)
    return (read.ok ? read.value : from).params
  }
  const before =
    past.findLast((one) => one.protocol === protocol)?.params ?? afterSwitch(past.at(-1) as Scenario)
  return Object.entries(params).filter(([name, value]) => value !== before[name])
}
