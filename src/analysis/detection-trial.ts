/** Runs detection trials: kills one member of a cluster and times how the others detect it. */

import { createRng, type Rng } from '../sim/core/math/rng.ts'
import { isDeadOrRemoved, isSuspectedOrFailed, LIVE, UNKNOWN } from '../sim/core/members/belief.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import type { FastEngine } from '../sim/engine/fast/fast-engine.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import type { Checkpoint } from '../sim/engine/traced/checkpoint.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import { countNonLivePairs, holdsVerdict } from './cluster.ts'
import { type WatchedCluster, watchCluster } from './watched-cluster.ts'

/** Detection times in periods since the kill. Null if the stage was not reached before the timeout. */
export interface Detection {
  /** The first and the last verdict in the failure record. */
  readonly firstDetected: number | null
  readonly allDetected: number | null
  /** The first node suspected the victim or marked it stale. */
  readonly firstSuspicion: number | null
  /** Periods begun between the kill and the first suspicion, at least 1. */
  readonly firstDetection: number | null
  /** Every node that had believed the victim live suspected it. */
  readonly allSuspicion: number | null
  /** The first node declared it dead or removed it. */
  readonly firstDead: number | null
  /** Every node declared it dead or removed it. */
  readonly allDead: number | null
  /** Whether every node reached the protocol's last stage: dead, or suspected if it has no dead state. */
  readonly isOver: boolean
}

/** The warm-up ends after this many rounds even if the cluster has not converged. */
const WARM_UP_ROUNDS = 400
/** Extra rounds that let the last updates from the warm-up die out. */
const DRAIN_ROUNDS = 60
/** The kill is delayed by a random number of rounds, up to the node count or this limit. */
const MAX_ROUNDS_APART = 64
/** Each trial is reseeded, and the nodes need this many rounds to move to their new phases. */
const SETTLING_ROUNDS = 2

/** Returns a checkpoint, between two rounds, of a cluster that has converged (if it can) and is idle. */
export function warmUp(scenario: Scenario): Checkpoint {
  const ticksPerRound = scenario.params.ticksPerRound
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  let round = 0
  do engine.run(++round * ticksPerRound)
  while (countNonLivePairs(engine) > 0 && round < WARM_UP_ROUNDS)
  engine.run((round + DRAIN_ROUNDS) * ticksPerRound)
  return engine.checkpoint()
}

/** Runs independent trials, numbered from `first`, from one warmed-up checkpoint. Leaves out the unhealthy ones. */
export function detectMany(
  scenario: Scenario,
  warm: Checkpoint,
  trials: number,
  rounds: number,
  first = 0,
): Detection[] {
  return Array.from({ length: trials }, (_, i) =>
    detectOnce(scenario, warm, createRng(scenario.seed, first + i, 0, 'trial'), rounds),
  ).filter((detection) => detection !== null)
}

/**
 * Kills a random member at a random moment and waits up to `rounds` for detection. Returns null if the cluster is
 * unhealthy at that moment, because a false positive would then pass for an early detection.
 */
function detectOnce(scenario: Scenario, from: Checkpoint, rng: Rng, rounds: number): Detection | null {
  const { nodes, params } = scenario
  const { ticksPerRound } = params
  const victim = rng.below(nodes)
  // All trials start from the same state, so let them diverge before the kill.
  const delayRounds = SETTLING_ROUNDS + rng.below(Math.min(nodes, MAX_ROUNDS_APART))
  const killTick = from.coordinator.now + delayRounds * ticksPerRound + rng.below(ticksPerRound)
  const actions = [...scenario.actions, { at: killTick, kind: 'kill', node: victim }]
  const cluster = watchCluster({ ...scenario, seed: rng.next(), actions }, { from, member: victim })
  cluster.run(killTick)
  if (cluster.falsePositives() > 0 || holdsVerdict(cluster) || !isBelievedByAll(cluster, victim)) return null
  return detectionOf(runUntilDetected(cluster, scenario, killTick, victim, rounds), killTick, scenario)
}

/** Converts detection ticks to periods since the kill. */
export function detectionOf(ticks: DetectionTicks, killTick: number, scenario: Scenario): Detection {
  const { firstDoubt, allDoubt, firstDead, allDead } = ticks
  const { ticksPerRound } = scenario.params
  const periods = (tick: number | null): number | null =>
    tick === null ? null : (tick - killTick) / ticksPerRound
  const begun = (tick: number): number =>
    Math.ceil(tick / ticksPerRound) - Math.ceil(killTick / ticksPerRound)
  return {
    firstDetected: periods(ticks.firstDetected),
    allDetected: periods(ticks.allDetected),
    firstSuspicion: periods(firstDoubt),
    firstDetection: firstDoubt === null ? null : Math.max(1, begun(firstDoubt)),
    allSuspicion: periods(allDoubt),
    firstDead: periods(firstDead),
    allDead: periods(allDead),
    isOver: (declaresDead(scenario) ? allDead : allDoubt) !== null,
  }
}

/** The tick of each detection stage. Null if the stage was not reached before the timeout. */
export type DetectionTicks = Record<keyof typeof UNDETECTED, number | null>

export const UNDETECTED = {
  firstDetected: null,
  allDetected: null,
  firstDoubt: null,
  allDoubt: null,
  firstDead: null,
  allDead: null,
}

/** Runs a cluster to the kill, then until all have detected it and have reached the protocol's last stage. */
export function runUntilDetected(
  cluster: WatchedCluster,
  scenario: Scenario,
  killTick: number,
  victim: number,
  rounds: number,
): DetectionTicks {
  cluster.run(killTick)
  const believers = believersOf(cluster, victim)
  const lastStage = declaresDead(scenario) ? 'allDead' : 'allDoubt'
  const ticks: DetectionTicks = { ...UNDETECTED }
  const hasStagesLeft = (): boolean => believers.length > 0 && ticks[lastStage] === null
  const lastTick = killTick + rounds * scenario.params.ticksPerRound
  for (let tick = killTick; tick < lastTick && (hasStagesLeft() || ticks.allDetected === null); tick++) {
    if (!cluster.run(tick + 1)) continue
    Object.assign(ticks, cluster.detectionOf(victim, killTick))
    if (!hasStagesLeft()) continue
    const beliefs = believers.map((node) => cluster.hosts[node]?.members().beliefs[victim] ?? UNKNOWN)
    recordStages(ticks, beliefs, tick)
  }
  return ticks
}

/** Records the stages of suspicion and removal that the beliefs about a victim have newly reached. */
export function recordStages(ticks: DetectionTicks, beliefs: readonly number[], tick: number): void {
  if (beliefs.some(isSuspectedOrFailed)) ticks.firstDoubt ??= tick
  if (beliefs.every(isSuspectedOrFailed)) ticks.allDoubt ??= tick
  if (beliefs.some(isDeadOrRemoved)) ticks.firstDead ??= tick
  if (beliefs.every(isDeadOrRemoved)) ticks.allDead ??= tick
}

/** Whether the protocol declares members dead on its own, rather than only suspecting them. */
export function declaresDead(scenario: Scenario): boolean {
  const { beliefs, keepsDead = false } = scenarioDeclaration(scenario, LOCAL_REGISTRY)
  return beliefs.some(isDeadOrRemoved) && !keepsDead
}

/** Returns the nodes that can detect the failure: all others that believe the victim live. */
function believersOf(engine: Pick<FastEngine, 'hosts'>, victim: number): number[] {
  return engine.hosts.flatMap((host, node) =>
    node !== victim && host?.summarize(victim).belief === LIVE ? [node] : [],
  )
}

/** Whether every running node believes a member live. */
export function isBelievedByAll({ hosts }: Pick<FastEngine, 'hosts'>, member: number): boolean {
  return hosts.every((host) => !host || host.summarize(member).belief === LIVE)
}
