/** Turns a finding or an outage into a scenario with the same system and cluster size. */
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { readParams } from '../../sim/core/parameters/parameter.ts'
import { type Registry, readScenario, type Scenario } from '../../sim/core/scenario.ts'
import type { Incident } from '../../sim/trace/incident.ts'
import type { Finding } from './findings/findings.ts'
import type { Outage } from './findings/outages.ts'
import { type Family, LOG_SYSTEMS } from './parsing/systems.ts'

const MIN_NODES = 3
/** The largest cluster that has a full trace. */
const MAX_NODES = 256
/** The fault starts once the detectors have settled. */
const START_ROUND = 20
const DEFAULT_DURATION_MS = 30_000
const MAX_DURATION_MS = 300_000
/** Long enough for memberlist to suspect a member, and too short to declare it dead. */
const REFUTED_ROUNDS = 4
/**
 * For each family, the usual detection time with default settings: from a member's failure to the first logged
 * accusation.
 */
const SILENT_MS: Readonly<Record<Family, (roundMs: number, hasSuspicion: boolean) => number>> = {
  memberlist: (roundMs, hasSuspicion) => (hasSuspicion ? 4 : 10) * roundMs,
  redis: () => 25_000,
  cassandra: () => 22_000,
  akka: () => 6000,
}

/**
 * What to simulate: the fault `causes[0]` at `members`. `outage` is set for a row of the table, and absent for a
 * finding.
 */
export type Hypothesis = Pick<Finding, 'members' | 'causes' | 'durationMs'> & { readonly outage?: Outage }

/** Chooses the simplest fault that gives such an outage. The logs need not show that it was the real cause. */
export function hypothesisFor(outage: Outage): Hypothesis {
  const { member, durationMs, ending, isPlanned, isOngoing, removedMs } = outage
  const unplanned = isOngoing || removedMs !== undefined ? 'crash' : 'pause'
  const cause = isPlanned ? 'shutdown' : ending === 'restarted' ? 'restart' : unplanned
  return { members: [member], causes: [cause], durationMs, outage }
}

/** Node i stands for member i, if the cluster fits. Returns null if the simulator cannot express the cause. */
export function scenarioFor(
  { system, members, events }: Incident,
  { members: faulty, causes: [cause], durationMs = DEFAULT_DURATION_MS, outage }: Hypothesis,
  registry: Registry,
): Scenario | null {
  const { family, model: [protocol, preset] = [] } = LOG_SYSTEMS[system]
  const declaration = registry.protocols.find(({ name }) => name === protocol)
  const params = declaration?.presets?.find(({ name }) => name === preset)?.params
  const all = declaration && params && readParams(parametersOf(declaration), params)
  if (!all?.ok) return null
  const { roundMs, ticksPerRound } = all.value
  const ticks = (ms: number): number =>
    Math.max(1, Math.round((Math.min(ms, MAX_DURATION_MS) * Number(ticksPerRound)) / Number(roundMs)))

  const nodes = Math.min(MAX_NODES, Math.max(MIN_NODES, members.length))
  const group = cause === 'partition' ? faulty : faulty.slice(0, 1)
  const side =
    members.length <= nodes
      ? group
      : Array.from({ length: Math.ceil((group.length * nodes) / members.length) }, (_, index) => index)
  const node = side[0] as number
  const at = START_ROUND * Number(ticksPerRound)
  // An outage is measured from its first accusation, so the detection time is added. A logged pause has its full
  // length.
  const hasSuspicion = events[outage?.evidence[0] ?? 0]?.kind === 'suspect'
  const isLoggedPause = cause === 'pause' && outage === undefined
  const silentMs = isLoggedPause ? 0 : SILENT_MS[family](Number(roundMs), hasSuspicion)
  const isBrief = family === 'memberlist' && outage?.worst === 'suspect' && cause !== 'restart'
  const forTicks = ticks(isBrief ? REFUTED_ROUNDS * Number(roundMs) : durationMs + silentMs)
  const isolate = { at, kind: 'partition', members: side.join(','), forTicks }

  function actions(): readonly object[] | null {
    switch (cause) {
      case 'crash':
        return [{ at, kind: 'kill', node }]
      case 'restart':
        return [
          { at, kind: 'kill', node },
          { at: at + forTicks, kind: 'restart', node },
        ]
      case 'shutdown':
        return [{ at, kind: 'leave', node }]
      case 'pause':
        return [{ at, kind: 'freeze', node, forTicks }]
      case 'partition':
      case 'cut-off':
        return [isolate]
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
