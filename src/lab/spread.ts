/**
 * How many rounds it takes until all nodes know one new timestamp. All nodes know each other when it appears, and
 * T_fail is so long that nobody is ever stale.
 */

import { openDice } from '../core/dice.ts'
import type { Params } from '../core/parameter.ts'
import { good, type Result } from '../core/problem.ts'
import type { Scenario } from '../core/scenario.ts'
import type { Checkpoint } from '../fleet/checkpoint.ts'
import { createCrowdFleet } from '../fleet/crowd/crowd-fleet.ts'
import type { LeanFleet } from '../fleet/lean/lean.ts'
import { createLocalFleet } from '../fleet/local.ts'
import { LOCAL_REGISTRY } from '../fleet/registry.ts'
import { countUnbelieved, MOST_COPIED, openCluster, quietScenario } from './cluster.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { type Summary, summarize } from './statistics.ts'

export interface SpreadReport extends Summary {
  readonly nodes: number
  readonly spread: string
  readonly exchange: string
  readonly fanout: number
  readonly snapshot: boolean
  readonly stagger: boolean
  readonly trials: number
  readonly seed: number
}

/** The longest there is. */
const T_FAIL_MS = 1_000_000_000
const ROUND_MS = 1000
/** A request and its reply arrive within the round. */
const TICKS_PER_ROUND = 4
/** With phases of their own, nodes are told apart finely, and a message takes a thousandth of a round. */
const TICKS_PER_STAGGERED_ROUND = 1000

/** Measures over many trials. */
export function measureSpread(
  nodes: number,
  trials: number,
  seed: number,
  chosen: Params,
  onProgress?: OnProgress,
): Result<SpreadReport> {
  const scenario = spreadScenario(nodes, seed, chosen)
  if (!scenario.ok) return scenario
  const rounds = spreadTrials(scenario.value, trials, onProgress)
  const { exchange, fanout, snapshot, stagger } = scenario.value.params
  const report = { nodes, spread: chosen.spread, exchange, fanout, snapshot, stagger, trials, seed }
  return good({ ...report, ...summarize(rounds) } as SpreadReport)
}

/** The cluster that the trials are made in. */
export function spreadScenario(nodes: number, seed: number, chosen: Params): Result<Scenario> {
  const ticksPerRound = chosen.stagger ? TICKS_PER_STAGGERED_ROUND : TICKS_PER_ROUND
  return quietScenario(nodes, seed, { ...chosen, roundMs: ROUND_MS, ticksPerRound, tFailMs: T_FAIL_MS })
}

/** How many rounds each trial took, in a cluster in which nobody is ever stale. */
export function spreadTrials(scenario: Scenario, trials: number, onProgress?: OnProgress): Float64Array {
  const { nodes, seed } = scenario
  if (nodes > MOST_COPIED) return spreadInCrowd(scenario, trials, onProgress)
  const warm = warmUp(scenario)
  const runTrial = (trial: number): number =>
    tryOnce(scenario, warm, openDice(seed, trial, 0, 'trial').next(), trial % nodes)
  return Float64Array.from(runTrials(trials, runTrial, onProgress))
}

/**
 * The same in one crowd, where all trials follow each other in one run: each follows what one node says of itself in a
 * round until all have heard that, and its dice are those of rounds in which no other trial was.
 */
function spreadInCrowd(scenario: Scenario, trials: number, onProgress?: OnProgress): Float64Array {
  const { nodes, params } = scenario
  const fleet = createCrowdFleet(scenario, LOCAL_REGISTRY)
  let round = 0
  const next = (): void => fleet.run(++round * params.ticksPerRound)
  const leastOf = (origin: number, of: 'live' | 'stamp'): number =>
    fleet.hosts.reduce(
      (least, host) => Math.min(least, host?.glance(origin)[of] ?? 0),
      Number.POSITIVE_INFINITY,
    )
  while (leastOf(0, 'live') < nodes) next()
  const runTrial = (trial: number): number => {
    const origin = trial % nodes
    const before = round
    next()
    const newMs = fleet.hosts[origin]?.glance(origin).stamp ?? 0
    while (leastOf(origin, 'stamp') < newMs) next()
    return round - before
  }
  return Float64Array.from(runTrials(trials, runTrial, onProgress))
}

/** A cluster between two rounds in which everyone knows everyone. */
function warmUp(scenario: Scenario): Checkpoint {
  const ticksPerRound = scenario.params.ticksPerRound
  const fleet = createLocalFleet({ scenario, registry: LOCAL_REGISTRY, records: false })
  let round = 0
  do fleet.run(++round * ticksPerRound)
  while (countUnbelieved(fleet) > 0)
  return fleet.checkpoint()
}

/**
 * One trial: a run with dice of its own that goes on from the warm cluster. Its first round is not looked at, since
 * in it the nodes leave the phases they had for those of their new dice.
 */
function tryOnce(scenario: Scenario, warm: Checkpoint, seed: number, origin: number): number {
  const { ticksPerRound, stagger } = scenario.params
  const fleet = openCluster({ scenario: { ...scenario, seed }, from: warm })
  let tick = warm.conductor.now + ticksPerRound
  fleet.run(tick)
  const oldMs = timestampAt(fleet, origin, origin)
  do fleet.run(++tick)
  while (timestampAt(fleet, origin, origin) === oldMs)
  const newMs = timestampAt(fleet, origin, origin)
  // Where all gossip at once, time is counted in whole rounds.
  const step = stagger ? 1 : ticksPerRound
  const startTick = tick
  for (let node = 0; node < scenario.nodes; node++)
    while (timestampAt(fleet, node, origin) < newMs) {
      tick += step
      fleet.run(tick)
    }
  return (tick - startTick) / ticksPerRound
}

/** The timestamp that an observer has of a member; nobody ends in this experiment. */
function timestampAt(fleet: LeanFleet, observer: number, subject: number): number {
  const stampMs = fleet.hosts[observer]?.members().stamps[subject]
  if (stampMs === undefined) throw new Error(`n${observer} has ended, and will never know`)
  return stampMs
}
