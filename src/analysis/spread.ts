/**
 * The rounds until every node has one new timestamp, measured (`spread`) and predicted (`theory`). The
 * cluster has converged beforehand, and T_fail is so long that no entry goes stale.
 */

import { createRng } from '../sim/core/math/rng.ts'
import { type Exchange, spreadTheory } from '../sim/core/math/spread-theory.ts'
import type { Params } from '../sim/core/parameters/parameter.ts'
import { ok, type Result } from '../sim/core/result.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { FastEngine } from '../sim/engine/fast/fast-engine.ts'
import { createLargeClusterEngine } from '../sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import type { Checkpoint } from '../sim/engine/traced/checkpoint.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import { countNonLivePairs, createUntracedEngine, MAX_COPIED_NODES, quietScenario } from './cluster.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { rounded, type Summary, summarize } from './statistics.ts'

interface SpreadReport extends Summary {
  readonly nodes: number
  readonly spread: string
  readonly exchange: string
  readonly fanout: number
  readonly snapshot: boolean
  readonly stagger: boolean
  readonly trials: number
  readonly seed: number
}

/** The largest allowed value. */
const T_FAIL_MS = 1_000_000_000
const ROUND_MS = 1000
/** A request and its reply arrive within the round. */
const TICKS_PER_ROUND = 4
/** Staggered nodes need a fine time base to keep their phases apart. A message takes 1/1000 of a round. */
const TICKS_PER_STAGGERED_ROUND = 1000

/** Runs the trials and summarises their durations in rounds. */
export function measureSpread(
  nodes: number,
  trials: number,
  seed: number,
  overrides: Params,
  onProgress?: OnProgress,
): Result<SpreadReport> {
  const scenario = spreadScenario(nodes, seed, overrides)
  if (!scenario.ok) return scenario
  const rounds = spreadTrials(scenario.value, trials, onProgress)
  const { exchange, fanout, snapshot, stagger } = scenario.value.params
  const report = { nodes, spread: overrides.spread, exchange, fanout, snapshot, stagger, trials, seed }
  return ok({ ...report, ...summarize(rounds) } as SpreadReport)
}

/** Returns the scenario for the trials. */
export function spreadScenario(nodes: number, seed: number, overrides: Params): Result<Scenario> {
  const ticksPerRound = overrides.stagger ? TICKS_PER_STAGGERED_ROUND : TICKS_PER_ROUND
  return quietScenario(nodes, seed, { ...overrides, roundMs: ROUND_MS, ticksPerRound, tFailMs: T_FAIL_MS })
}

/** Returns the rounds that each trial took. No entry may go stale in the scenario. */
export function spreadTrials(scenario: Scenario, trials: number, onProgress?: OnProgress): Float64Array {
  const { nodes, seed } = scenario
  if (nodes > MAX_COPIED_NODES) return spreadInLargeCluster(scenario, trials, onProgress)
  const warm = warmUp(scenario)
  const runTrial = (trial: number): number =>
    spreadOnce(scenario, warm, createRng(seed, trial, 0, 'trial').next(), trial % nodes)
  return Float64Array.from(runTrials(trials, runTrial, onProgress))
}

/**
 * Runs all trials one after another in a single large cluster. Each follows one node's timestamp until all
 * have it. No two trials share a round, so their random choices are independent.
 */
function spreadInLargeCluster(scenario: Scenario, trials: number, onProgress?: OnProgress): Float64Array {
  const { nodes, params } = scenario
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
  let round = 0
  const next = (): void => engine.run(++round * params.ticksPerRound)
  const minOf = (origin: number, of: 'live' | 'stamp'): number =>
    engine.hosts.reduce(
      (least, host) => Math.min(least, host?.summarize(origin)[of] ?? 0),
      Number.POSITIVE_INFINITY,
    )
  while (minOf(0, 'live') < nodes) next()
  const runTrial = (trial: number): number => {
    const origin = trial % nodes
    const before = round
    next()
    const newMs = engine.hosts[origin]?.summarize(origin).stamp ?? 0
    while (minOf(origin, 'stamp') < newMs) next()
    return round - before
  }
  return Float64Array.from(runTrials(trials, runTrial, onProgress))
}

/** Returns a checkpoint, between two rounds, of a converged cluster. */
function warmUp(scenario: Scenario): Checkpoint {
  const ticksPerRound = scenario.params.ticksPerRound
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  let round = 0
  do engine.run(++round * ticksPerRound)
  while (countNonLivePairs(engine) > 0)
  return engine.checkpoint()
}

/**
 * Runs one trial from the checkpoint with its own seed. The first round is skipped, because the nodes move to
 * their new phases during it.
 */
function spreadOnce(scenario: Scenario, warm: Checkpoint, seed: number, origin: number): number {
  const { ticksPerRound, stagger } = scenario.params
  const engine = createUntracedEngine({ scenario: { ...scenario, seed }, from: warm })
  let tick = warm.coordinator.now + ticksPerRound
  engine.run(tick)
  const oldMs = timestampAt(engine, origin, origin)
  do engine.run(++tick)
  while (timestampAt(engine, origin, origin) === oldMs)
  const newMs = timestampAt(engine, origin, origin)
  // Without staggering, time is counted in whole rounds.
  const step = stagger ? 1 : ticksPerRound
  const startTick = tick
  for (let node = 0; node < scenario.nodes; node++)
    while (timestampAt(engine, node, origin) < newMs) {
      tick += step
      engine.run(tick)
    }
  return (tick - startTick) / ticksPerRound
}

/** Returns the observer's timestamp for a member. No node stops in this experiment. */
function timestampAt(engine: FastEngine, observer: number, subject: number): number {
  const stampMs = engine.hosts[observer]?.members().stamps[subject]
  if (stampMs === undefined) throw new Error(`n${observer} has stopped and cannot receive the timestamp`)
  return stampMs
}

export interface TheoryReport
  extends Pick<SpreadReport, 'nodes' | 'exchange' | 'fanout' | 'mean' | 'sd' | 'quantiles'> {
  /** The range of rounds that comes closest to containing 90 % of the completion times. */
  readonly band: { readonly from: number; readonly to: number; readonly coverage: number }
  /** By round: the expected number of informed nodes, with its 5 % and 95 % quantiles. */
  readonly curve: readonly {
    readonly expected: number
    readonly p05: number
    readonly p95: number
    readonly done: number
  }[]
}

/** Returns the Markov chain's predictions, rounded. */
export function reportTheory(nodes: number, exchange: Exchange, fanout: number): TheoryReport {
  const { mean, sd, quantiles, band, expected, low, high, done } = spreadTheory(nodes, exchange, fanout)
  const curve = expected.map((have, round) => ({
    expected: rounded(have),
    p05: low[round] as number,
    p95: high[round] as number,
    done: rounded(done[round] as number),
  }))
  return {
    nodes,
    exchange,
    fanout,
    mean: rounded(mean),
    sd: rounded(sd),
    quantiles,
    band: { ...band, coverage: rounded(band.coverage) },
    curve,
  }
}
