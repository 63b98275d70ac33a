/** Turns a finding into a scenario with the same system, size and first cause. */
import { parametersOf } from '../../sim/core/cluster-parameters.ts'
import { readParams } from '../../sim/core/parameter.ts'
import { type Registry, readScenario, type Scenario } from '../../sim/core/scenario.ts'
import type { Incident } from '../../sim/trace/incident.ts'
import type { Finding } from './findings.ts'
import { type Family, LOG_SYSTEMS } from './systems.ts'

const MIN_NODES = 3
/** The largest cluster that has a full trace. */
const MAX_NODES = 256
/** The fault starts once the detectors have settled. */
const START_ROUND = 20
const DEFAULT_DURATION_MS = 30_000
const MAX_DURATION_MS = 300_000
const MAX_FLAPS = 5
/** Long enough for memberlist to suspect a member, and too short to declare it dead. */
const REFUTED_ROUNDS = 4
/** About how long a member is silent, with default settings, before its family's logs first accuse it. */
const SILENT_MS: Readonly<Record<Family, (roundMs: number, hasSuspicion: boolean) => number>> = {
  memberlist: (roundMs, hasSuspicion) => (hasSuspicion ? 4 : 10) * roundMs,
  redis: () => 25_000,
  cassandra: () => 22_000,
  akka: () => 6000,
}

/** Node i stands for member i, if the cluster fits. Returns null if the simulator cannot express the finding. */
export function scenarioFor(
  { system, members, events }: Incident,
  finding: Finding,
  registry: Registry,
): Scenario | null {
  const [protocol, preset] = LOG_SYSTEMS[system].model ?? []
  const declaration = registry.protocols.find(({ name }) => name === protocol)
  const params = declaration?.presets?.find(({ name }) => name === preset)?.params
  const all = declaration && params && readParams(parametersOf(declaration), params)
  if (!all?.ok) return null
  const { roundMs, ticksPerRound } = all.value
  const ticks = (ms: number): number =>
    Math.max(1, Math.round((Math.min(ms, MAX_DURATION_MS) * Number(ticksPerRound)) / Number(roundMs)))

  const nodes = Math.min(MAX_NODES, Math.max(MIN_NODES, members.length))
  const isSplit = finding.causes[0] === 'partition'
  const group = isSplit ? [...finding.members, ...(finding.lostWith ?? [])] : finding.members.slice(0, 1)
  const side =
    members.length <= nodes
      ? group
      : Array.from({ length: Math.ceil((group.length * nodes) / members.length) }, (_, index) => index)
  const node = side[0] as number
  const at = START_ROUND * Number(ticksPerRound)
  // A pause is logged with its length, but an outage only from its first accusation on.
  const hasSuspicion = events[(finding.mainOutage ?? finding).evidence[0] ?? 0]?.kind === 'suspect'
  const silentMs = SILENT_MS[LOG_SYSTEMS[system].family](Number(roundMs), hasSuspicion)
  const loggedMs = finding.durationMs ?? DEFAULT_DURATION_MS
  const isBrief =
    finding.mainOutage?.worst !== 'dead' && (finding.outcome === 'refuted' || finding.outcome === 'suspected')
  const outageMs = isBrief ? REFUTED_ROUNDS * Number(roundMs) : loggedMs + silentMs
  const forTicks = ticks(finding.kind === 'paused' ? loggedMs : outageMs)
  const isolate = { at, kind: 'partition', members: side.join(','), forTicks }

  function flaps(): readonly object[] {
    const [first, last] = [finding.evidence[0], finding.evidence.at(-1)].map(
      (index) => events[index ?? 0]?.timeMs ?? 0,
    )
    const failures = finding.failures ?? 1
    const period = ticks(finding.periodMs ?? ((last ?? 0) - (first ?? 0)) / Math.max(1, failures - 1))
    // The logs show when the member was held dead, not when it was unreachable, so take half of each period.
    return Array.from({ length: Math.min(failures, MAX_FLAPS) }, (_, index) => ({
      ...isolate,
      at: at + index * period,
      forTicks: Math.ceil(period / 2),
    }))
  }

  function actions(): readonly object[] | null {
    switch (finding.causes[0]) {
      case 'crash':
        return [{ at, kind: 'kill', node }]
      case 'restart':
        return [
          { at, kind: 'kill', node },
          { at: at + forTicks, kind: 'restart', node, memory: protocol === 'redis' },
        ]
      case 'shutdown':
        return [{ at, kind: 'leave', node }]
      case 'pause':
        // A member accuses others only while it runs.
        return finding.kind === 'accuses-many' || finding.kind === 'overloaded'
          ? [{ at, kind: 'slow', node, every: 2 * Number(ticksPerRound), forTicks }]
          : [{ at, kind: 'freeze', node, forTicks }]
      case 'partition':
      case 'cut-off':
        return finding.kind === 'flapping' ? flaps() : [isolate]
      case 'one-way':
        return [{ at, kind: 'loss', to: String(node), percent: 100, transport: 'both', forTicks }]
      case 'udp-blocked':
        return [{ ...isolate, forTicks: 0, transport: 'datagrams' }]
      case 'tcp-blocked':
        return [{ ...isolate, forTicks: 0, transport: 'streams' }]
      case 'conflict':
        return [{ at, kind: 'conflict', node: (node + 1) % nodes, other: node }]
      default:
        return null
    }
  }

  const scheduled = actions()
  const scenario = scheduled && readScenario({ protocol, nodes, params, actions: scheduled }, registry)
  return scenario?.ok ? scenario.value : null
}
