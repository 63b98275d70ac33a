/** The `detect` experiment: failure detection time, network load and false positive rate. */

import type { Params } from '../sim/core/parameter.ts'
import { detectsFailures, findProtocol, type NodeState, type Protocol } from '../sim/core/protocol.ts'
import { ok, type Result } from '../sim/core/result.ts'
import { createRng } from '../sim/core/rng.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import { hasCompactVariant } from '../sim/engine/fast/large-cluster.ts'
import { CROWD_REGISTRY, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { MAX_COPIED_NODES } from './cluster.ts'
import { measureSteadyState, type SteadyState } from './counters.ts'
import { type Detection, detectMany, warmUp } from './detection-trial.ts'
import { detectInLargeCluster, type LargeClusterReport } from './large-cluster-detection.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { type Summary, summarize } from './statistics.ts'

/** Times are in periods since the kill, which happens at a random moment. Null means never. */
export interface DetectReport {
  readonly protocol: string
  readonly nodes: number
  readonly trials: number
  readonly seed: number
  readonly params: Params
  readonly firstSuspicion: Summary | null
  readonly firstDead: Summary | null
  readonly allDead: Summary | null
  readonly allSuspicion: Summary | null
  /** In whole periods begun after the kill, starting at 1, as the SWIM paper counts. */
  readonly firstDetection: Summary | null
  /**
   * Trials that timed out before every node that had believed the victim live declared it dead (or suspected
   * it, if the protocol never declares members dead).
   */
  readonly unfinished: number
  /** Null for large clusters: they are sampled once per period, which would miss most false positives. */
  readonly falseAlarmsPerNodeHour: number | null
  /** Like the above, for members declared dead or removed. Most suspects refute in time. */
  readonly falseDeathsPerNodeHour: number | null
  readonly messagesPerNodePeriod: SteadyState['messages']
  readonly bytesPerNodePeriod: SteadyState['bytes']
}

/** A fine time base, in which a message takes a hundredth of a period. */
export const NETWORK: Params = { ticksPerRound: 100, latencyMinTicks: 1, latencyMaxTicks: 1 }

/** How many trials share one warmed-up cluster. */
const TRIALS_PER_CLUSTER = 10

export interface DetectOptions {
  readonly protocol: Protocol<NodeState>
  readonly nodes: number
  readonly trials: number
  readonly seed: number
  /** The maximum length of a trial. */
  readonly rounds: number
  /** How long messages and false positives are counted while nobody dies. */
  readonly quietRounds: number
  /** In percent. */
  readonly loss: number
  /** Parameters of the protocol, not validated yet. */
  readonly params: Readonly<Record<string, unknown>>
}

/** Measures failure detection, with the engine that suits the size of the cluster. */
export function detect(
  options: DetectOptions,
  onProgress?: OnProgress,
): Result<DetectReport & { readonly loss: number }> {
  const { protocol, nodes, trials, seed, loss, params: given } = options
  const base = { protocol: protocol.name, nodes, seed }
  const isLarge = nodes > MAX_COPIED_NODES && hasCompactVariant(protocol.name)
  const params = { ...NETWORK, ...protocol.measured, ...(isLarge && startAcquainted(protocol)), ...given }
  const registry = isLarge ? CROWD_REGISTRY : LOCAL_REGISTRY
  const scenario = readScenario({ ...base, params, actions: lossActions(loss) }, registry)
  if (!scenario.ok) return scenario
  if (isLarge) {
    const { found, quiet } = detectInLargeCluster(scenario.value, options, onProgress)
    return ok({ ...reportOf(scenario.value, trials, found, quiet), loss })
  }
  // The cluster forms with all of the protocol's mechanisms on, and before any message is lost.
  const before = readScenario({ ...base, params: { ...NETWORK, ...given } }, LOCAL_REGISTRY)
  if (!before.ok) return before
  return ok({ ...measureDetection(scenario.value, before.value, options, onProgress), loss })
}

/** Runs the trials. The cluster is warmed up under the scenario `before`. */
function measureDetection(
  scenario: Scenario,
  before: Scenario,
  { trials, rounds, quietRounds }: DetectOptions,
  onProgress?: OnProgress,
): DetectReport {
  const warm = warmUp(before)
  // Skip the trials if the protocol has no failure detector.
  const detects = detectsFailures(findProtocol(scenario, LOCAL_REGISTRY))
  const runBlock = (block: number): Detection[] => {
    const first = block * TRIALS_PER_CLUSTER
    const seed = createRng(before.seed, block, 0, 'block').next()
    const from = block === 0 ? warm : warmUp({ ...before, seed })
    return detectMany(scenario, from, Math.min(TRIALS_PER_CLUSTER, trials - first), rounds, first)
  }
  const found = runTrials(detects ? Math.ceil(trials / TRIALS_PER_CLUSTER) : 0, runBlock, onProgress).flat()
  return reportOf(scenario, trials, found, measureSteadyState(scenario, warm, quietRounds))
}

function reportOf(
  { protocol, nodes, seed, params }: Scenario,
  trials: number,
  found: readonly Detection[],
  quiet: LargeClusterReport['quiet'] & Partial<SteadyState>,
): DetectReport {
  return {
    protocol,
    nodes,
    trials,
    seed,
    params,
    firstSuspicion: summarizeStage(found, 'firstSuspicion'),
    firstDead: summarizeStage(found, 'firstDead'),
    allDead: summarizeStage(found, 'allDead'),
    allSuspicion: summarizeStage(found, 'allSuspicion'),
    firstDetection: summarizeStage(found, 'firstDetection'),
    unfinished: trials - found.filter(({ isOver }) => isOver).length,
    falseAlarmsPerNodeHour: quiet.falseAlarms ?? null,
    falseDeathsPerNodeHour: quiet.falseDeaths ?? null,
    messagesPerNodePeriod: quiet.messages,
    bytesPerNodePeriod: quiet.bytes,
  }
}

function summarizeStage(
  found: readonly Detection[],
  key: Exclude<keyof Detection, 'isOver'>,
): Summary | null {
  const values = found.flatMap((detection) => detection[key] ?? [])
  return values.length === 0 ? null : summarize(Float64Array.from(values))
}

/** Starts with full member lists. Thousands of joins would saturate the gossip for hundreds of periods. */
function startAcquainted({ parameters }: Protocol<NodeState>): Params {
  return parameters.some(({ name }) => name === 'acquainted') ? { acquainted: true } : {}
}

/** Returns the actions for a constant message loss of `percent`. */
function lossActions(percent: number): readonly object[] {
  return percent === 0 ? [] : [{ at: 0, kind: 'loss', from: '', to: '', percent, forTicks: 0 }]
}
