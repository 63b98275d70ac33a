/** The `detect` experiment: failure detection time, network load and false positive rate. */

import { createRng } from '../sim/core/math/rng.ts'
import { isFailed } from '../sim/core/members/belief.ts'
import type { Params } from '../sim/core/parameters/parameter.ts'
import { detectsFailures, findProtocol, type NodeState, type Protocol } from '../sim/core/protocol.ts'
import { ok, type Result } from '../sim/core/result.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import type { FastEngine } from '../sim/engine/fast/fast-engine.ts'
import { createLargeClusterEngine, hasCompactVariant } from '../sim/engine/fast/large-cluster.ts'
import { LARGE_CLUSTER_REGISTRY, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { holdsVerdict, MAX_COPIED_NODES } from './cluster.ts'
import {
  type Detection,
  type DetectionTicks,
  declaresDead,
  detectionOf,
  detectMany,
  isBelievedByAll,
  recordStages,
  UNDETECTED,
  warmUp,
} from './detection-trial.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { DEFAULT_ROUNDS, reactionRounds } from './run-length.ts'
import { rounded, type Summary, summarize } from './statistics.ts'
import { measureSteadyState, type SteadyState } from './steady-state.ts'

/** Times are in periods since the kill, which happens at a random moment. Null means never. */
export interface DetectReport {
  readonly protocol: string
  readonly nodes: number
  readonly trials: number
  readonly seed: number
  readonly params: Params
  readonly firstDetected: Summary | null
  readonly allDetected: Summary | null
  readonly firstSuspicion: Summary | null
  readonly firstDead: Summary | null
  readonly allDead: Summary | null
  readonly allSuspicion: Summary | null
  /** In whole periods begun after the kill, starting at 1, as the SWIM paper counts. */
  readonly firstDetection: Summary | null
  /**
   * Trials that timed out before every node declared the victim dead (or suspected it, if the protocol never
   * declares members dead).
   */
  readonly unfinished: number
  /**
   * Trials that the times leave out, because a running member was presumed dead before the kill, or some node did
   * not believe the victim live.
   */
  readonly unhealthy: number
  /** Null for large clusters: they are sampled once per period, which would miss most false positives. */
  readonly falsePositivesPerNodeHour: number | null
  /** Like the above, for members that were suspected or given up. */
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
  /** The maximum length of a trial. By default it outlasts the timeouts. */
  readonly rounds?: number
  /** How long messages and false positives are counted while nobody dies. */
  readonly quietRounds: number
  /** In percent. */
  readonly loss: number
  /** A preset keeps its network, and the mechanisms that a measurement otherwise switches off, as it does in a file. */
  readonly preset?: Params | undefined
  /** Parameters of the protocol, not validated yet. */
  readonly params: Readonly<Record<string, unknown>>
}

/** Measures failure detection, with the engine that suits the size of the cluster. */
export function detect(
  options: DetectOptions,
  onProgress?: OnProgress,
): Result<DetectReport & { readonly loss: number }> {
  const { protocol, nodes, trials, seed, loss, preset } = options
  const base = { protocol: protocol.name, nodes, seed }
  const isLarge = nodes > MAX_COPIED_NODES && hasCompactVariant(protocol.name)
  const given = { ...(preset ?? NETWORK), ...options.params }
  const params = { ...(!preset && protocol.measured), ...(isLarge && startAcquainted(protocol)), ...given }
  const registry = isLarge ? LARGE_CLUSTER_REGISTRY : LOCAL_REGISTRY
  const scenario = readScenario({ ...base, params, actions: lossActions(loss) }, registry)
  if (!scenario.ok) return scenario
  const rounds = options.rounds ?? Math.max(DEFAULT_ROUNDS, reactionRounds(scenario.value, registry))
  const lengths = { ...options, rounds }
  if (isLarge) {
    const { found, quiet } = detectInLargeCluster(scenario.value, lengths, onProgress)
    return ok({ ...reportOf(scenario.value, trials, found, quiet), loss })
  }
  // The cluster forms with all of the protocol's mechanisms on, and before any message is lost.
  const before = readScenario({ ...base, params: given }, LOCAL_REGISTRY)
  if (!before.ok) return before
  return ok({ ...measureDetection(scenario.value, before.value, lengths, onProgress), loss })
}

type Lengths = Required<Pick<DetectOptions, 'trials' | 'rounds' | 'quietRounds'>>

/** Runs the trials. The cluster is warmed up under the scenario `before`. */
function measureDetection(
  scenario: Scenario,
  before: Scenario,
  { trials, rounds, quietRounds }: Lengths,
  onProgress?: OnProgress,
): DetectReport {
  const warm = warmUp(before)
  const runBlock = (block: number): Detection[] => {
    const first = block * TRIALS_PER_CLUSTER
    const seed = createRng(before.seed, block, 0, 'block').next()
    const from = block === 0 ? warm : warmUp({ ...before, seed })
    return detectMany(scenario, from, Math.min(TRIALS_PER_CLUSTER, trials - first), rounds, first)
  }
  const found = runTrials(
    hasDetector(scenario) ? Math.ceil(trials / TRIALS_PER_CLUSTER) : 0,
    runBlock,
    onProgress,
  ).flat()
  return reportOf(scenario, trials, found, measureSteadyState(scenario, warm, quietRounds))
}

function hasDetector(scenario: Scenario): boolean {
  return detectsFailures(findProtocol(scenario, LOCAL_REGISTRY))
}

function reportOf(
  scenario: Scenario,
  trials: number,
  found: readonly Detection[],
  quiet: LargeClusterReport['quiet'] & Partial<SteadyState>,
): DetectReport {
  const { protocol, nodes, seed, params } = scenario
  const unhealthy = hasDetector(scenario) ? trials - found.length : 0
  return {
    protocol,
    nodes,
    trials,
    seed,
    params,
    firstDetected: summarizeStage(found, 'firstDetected'),
    allDetected: summarizeStage(found, 'allDetected'),
    firstSuspicion: summarizeStage(found, 'firstSuspicion'),
    firstDead: summarizeStage(found, 'firstDead'),
    allDead: summarizeStage(found, 'allDead'),
    allSuspicion: summarizeStage(found, 'allSuspicion'),
    firstDetection: summarizeStage(found, 'firstDetection'),
    unfinished: trials - unhealthy - found.filter(({ isOver }) => isOver).length,
    unhealthy,
    falsePositivesPerNodeHour: quiet.falsePositives ?? null,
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

// Measures failure detection in clusters of thousands. One run holds many trials: each round kills a few
// members, too few to noticeably reduce the probing by the rest. Beliefs are sampled once per period, after
// its probes have ended.

interface LargeClusterReport {
  readonly found: readonly Detection[]
  readonly quiet: Pick<SteadyState, 'messages' | 'bytes'>
}

/** The warm-up ends after this many rounds even if the cluster has not converged. */
const WARM_UP_ROUNDS = 400
/** One in 1,000 members is killed per round, and at most one in 32 per run. */
const MEMBERS_PER_KILL = 1000
const MEMBERS_PER_TRIAL = 32

interface Death {
  readonly tick: number
  readonly victim: number
  /** Set if some node did not believe the victim live at the last sample before the kill. */
  isUnhealthy: boolean
  readonly found: DetectionTicks
}

/** Measures the traffic of a healthy cluster for `quietRounds`, then runs the trials. Leaves out the unhealthy ones. */
export function detectInLargeCluster(
  scenario: Scenario,
  { trials, rounds, quietRounds }: Lengths,
  onProgress?: OnProgress,
): LargeClusterReport {
  const maxPerRun = Math.max(1, Math.floor(scenario.nodes / MEMBERS_PER_TRIAL))
  const cluster = createConvergedCluster(scenario)
  const quiet = cluster.watchQuiet(quietRounds)
  const found = cluster.kill(Math.min(trials, maxPerRun), rounds)
  for (let block = 1; block * maxPerRun < trials; block++) {
    onProgress?.(block * maxPerRun, trials)
    const seed = createRng(scenario.seed, block, 0, 'block').next()
    const count = Math.min(trials - block * maxPerRun, maxPerRun)
    for (const trial of createConvergedCluster({ ...scenario, seed }).kill(count, rounds)) found.push(trial)
  }
  return { found, quiet }
}

/** Creates a large cluster and runs it until it has converged. */
function createConvergedCluster(scenario: Scenario) {
  const { nodes, seed } = scenario
  const { ticksPerRound } = scenario.params
  const counted = { sent: 0, received: 0, sentBytes: 0, receivedBytes: 0 }
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY, ({ bytes }, isLost) => {
    counted.sent++
    counted.sentBytes += bytes
    if (isLost) return
    counted.received++
    counted.receivedBytes += bytes
  })
  let round = 0
  const next = (): void => engine.run(++round * ticksPerRound + 1)
  do next()
  while (liveCounts(engine).some((live) => live < nodes) && round < WARM_UP_ROUNDS)

  return {
    watchQuiet(rounds: number): LargeClusterReport['quiet'] {
      Object.assign(counted, { sent: 0, received: 0, sentBytes: 0, receivedBytes: 0 })
      for (let i = 0; i < rounds; i++) next()
      const periods = nodes * rounds
      return {
        messages: { sent: rounded(counted.sent / periods), received: rounded(counted.received / periods) },
        bytes: {
          sent: rounded(counted.sentBytes / periods),
          received: rounded(counted.receivedBytes / periods),
        },
      }
    },
    kill(trials: number, rounds: number): Detection[] {
      if (holdsVerdict(engine)) return []
      const deaths = scheduleKills((round + 1) * ticksPerRound, trials, scenario)
      const kills = deaths.map(({ tick, victim }) => ({ at: tick, kind: 'kill', node: victim }))
      engine.follow({ ...scenario, actions: [...scenario.actions, ...kills] })
      const isOver = ({ found, tick, isUnhealthy }: Death): boolean =>
        isUnhealthy ||
        (declaresDead(scenario) ? found.allDead : found.allDoubt) !== null ||
        (round - rounds) * ticksPerRound > tick
      for (let open = deaths; open.length > 0; open = open.filter((death) => !isOver(death))) {
        for (const death of open)
          if (Math.ceil(death.tick / ticksPerRound) === round + 1)
            death.isUnhealthy = !isBelievedByAll(engine, death.victim)
        next()
        for (const death of open)
          if (death.tick < round * ticksPerRound) recordDetection(engine, death, round * ticksPerRound)
      }
      return deaths
        .filter(({ isUnhealthy }) => !isUnhealthy)
        .map(({ tick, found }) => detectionOf(found, tick, scenario))
    },
  }

  /** Picks distinct victims and random kill times, sorted by time. */
  function scheduleKills(firstTick: number, trials: number, { params }: Scenario): Death[] {
    const rng = createRng(seed, 0, firstTick, 'trial')
    const window = Math.ceil((trials * MEMBERS_PER_KILL) / nodes) * params.ticksPerRound
    const apart = Math.floor(nodes / trials)
    return Array.from({ length: trials }, (_, trial) => ({
      tick: firstTick + rng.below(window),
      victim: trial * apart + rng.below(apart),
      isUnhealthy: false,
      found: { ...UNDETECTED },
    })).sort((a, b) => a.tick - b.tick)
  }
}

/** Returns, for each node, how many members it believes live (0 if it is down). */
function liveCounts({ hosts }: FastEngine): number[] {
  return hosts.map((host) => host?.summarize(0).live ?? 0)
}

/** Records the detection stages that a failure has reached by `tick`. */
function recordDetection({ hosts }: FastEngine, { victim, found }: Death, tick: number): void {
  const beliefs = hosts.flatMap((host) => host?.summarize(victim).belief ?? [])
  recordStages(found, beliefs, tick)
  if (beliefs.some(isFailed)) found.firstDetected ??= tick
  if (beliefs.every(isFailed)) found.allDetected ??= tick
}
