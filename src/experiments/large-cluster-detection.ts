/**
 * Measures failure detection in clusters of thousands. One run holds many trials: each round kills a few
 * members, too few to noticeably reduce the probing by the rest. Beliefs are sampled once per period, after
 * its probes have ended.
 */
import { isDeadOrRemoved, isSuspectedOrFailed } from '../sim/core/belief.ts'
import { createRng } from '../sim/core/rng.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { FastEngine } from '../sim/engine/fast/fast-engine.ts'
import { createCrowdEngine } from '../sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import type { SteadyState } from './counters.ts'
import {
  believersOf,
  type Detection,
  type DetectionTicks,
  declaresDead,
  detectionOf,
} from './detection-trial.ts'
import type { OnProgress } from './progress.ts'
import { rounded } from './statistics.ts'

export interface LargeClusterReport {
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
  /** The nodes that believed the victim live at the last sample before the kill. Empty until then. */
  believers: readonly number[]
  readonly found: { -readonly [Name in keyof DetectionTicks]: DetectionTicks[Name] }
}

/** Measures the traffic of a healthy cluster for `quietRounds`, then runs the detection trials. */
export function detectInLargeCluster(
  scenario: Scenario,
  { trials, rounds, quietRounds }: { trials: number; rounds: number; quietRounds: number },
  onProgress?: OnProgress,
): LargeClusterReport {
  const maxPerRun = Math.max(1, Math.floor(scenario.nodes / MEMBERS_PER_TRIAL))
  const cluster = createConvergedCluster(scenario)
  const quiet = cluster.watchQuiet(quietRounds)
  const found = cluster.kill(Math.min(trials, maxPerRun), rounds)
  for (let block = 1; found.length < trials; block++) {
    onProgress?.(found.length, trials)
    const seed = createRng(scenario.seed, block, 0, 'block').next()
    found.push(
      ...createConvergedCluster({ ...scenario, seed }).kill(
        Math.min(trials - found.length, maxPerRun),
        rounds,
      ),
    )
  }
  return { found, quiet }
}

/** Creates a large cluster and runs it until it has converged. */
function createConvergedCluster(scenario: Scenario) {
  const { nodes, seed } = scenario
  const { ticksPerRound } = scenario.params
  const counted = { sent: 0, received: 0, sentBytes: 0, receivedBytes: 0 }
  const engine = createCrowdEngine(scenario, LOCAL_REGISTRY, ({ bytes }, isLost) => {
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
      const deaths = scheduleKills((round + 1) * ticksPerRound, trials, scenario)
      const kills = deaths.map(({ tick, victim }) => ({ at: tick, kind: 'kill', node: victim }))
      engine.follow({ ...scenario, actions: [...scenario.actions, ...kills] })
      const isOver = ({ found, tick }: Death): boolean =>
        (declaresDead(scenario) ? found.allDead : found.allDoubt) !== null ||
        (round - rounds) * ticksPerRound > tick
      for (let open = deaths; open.length > 0; open = open.filter((death) => !isOver(death))) {
        for (const death of open)
          if (Math.ceil(death.tick / ticksPerRound) === round + 1)
            death.believers = believersOf(engine, death.victim)
        next()
        for (const death of open)
          if (death.tick < round * ticksPerRound) recordDetection(engine, death, round * ticksPerRound)
      }
      return deaths.map(({ tick, found }) => detectionOf(found, tick, scenario))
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
      believers: [],
      found: { firstDoubt: null, allDoubt: null, firstDead: null, allDead: null },
    })).sort((a, b) => a.tick - b.tick)
  }
}

/** Returns, for each node, how many members it believes live (0 if it is down). */
function liveCounts({ hosts }: FastEngine): number[] {
  return hosts.map((host) => host?.summarize(0).live ?? 0)
}

/** Records the detection stages that a failure has reached by `tick`. */
function recordDetection({ hosts }: FastEngine, { victim, believers, found }: Death, tick: number): void {
  const beliefs = believers.flatMap((node) => hosts[node]?.summarize(victim).belief ?? [])
  // If no node believed the victim live, there is nothing to detect.
  if (beliefs.length === 0) return
  if (beliefs.some(isSuspectedOrFailed)) found.firstDoubt ??= tick
  if (beliefs.every(isSuspectedOrFailed)) found.allDoubt ??= tick
  if (beliefs.some(isDeadOrRemoved)) found.firstDead ??= tick
  if (beliefs.every(isDeadOrRemoved)) found.allDead ??= tick
}
