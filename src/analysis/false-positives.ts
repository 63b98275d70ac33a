/**
 * False positives as a function of T_fail: measured as the fraction of healthy members marked stale
 * (`stale`), and bounded by the recursion of van Renesse, Minsky and Hayden (1998) (`mistake`).
 */

import { falsePositiveBound, type GossipModel, gossipsNeeded } from '../sim/core/members/false-positive.ts'
import { ok, type Result } from '../sim/core/result.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import { createLargeClusterEngine } from '../sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { timestamps } from '../sim/protocols/timestamps.ts'
import { countNonLivePairs, createUntracedEngine, MAX_COPIED_NODES, quietScenario } from './cluster.ts'
import type { OnProgress } from './progress.ts'
import { rounded } from './statistics.ts'

export interface StaleReport {
  readonly nodes: number
  readonly tfailRounds: number
  readonly rounds: number
  readonly seed: number
  /** Message loss in percent. */
  readonly loss: number
  /** The fraction of ordered pairs that are not live after the expiry check at the start of a round. */
  readonly share: number
}

const WARM_UP_ROUNDS = 60
const ROUND_MS = 1000
const TICKS_PER_ROUND = 2
/** Disables removal. It would count the same as stale, and a removed member would have to be rediscovered. */
const NEVER_MS = 2_000_000_000

/**
 * Measures the stale fraction with push, fanout 1 and synchronous rounds. A message arrives within its round
 * or is lost.
 */
export function measureStaleness(
  nodes: number,
  tfailRounds: number,
  rounds: number,
  seed: number,
  loss = 0,
  onProgress?: OnProgress,
): Result<StaleReport> {
  const tFailMs = tfailRounds * ROUND_MS
  const params = { roundMs: ROUND_MS, ticksPerRound: TICKS_PER_ROUND, tFailMs, tCleanupMs: NEVER_MS }
  const actions = loss > 0 ? [{ at: 0, kind: 'loss', percent: loss }] : []
  const scenario = quietScenario(nodes, seed, params, actions)
  if (!scenario.ok) return scenario
  const pairs = nodes * (nodes - 1) * rounds
  const share = rounded(countStale(scenario.value, rounds, onProgress) / pairs)
  return ok({ nodes, tfailRounds, rounds, seed, loss, share })
}

/** Returns the T_fail, in rounds, of a timestamps scenario that gives only its size. */
export function defaultTimeoutRounds(nodes: number): Result<number> {
  const scenario = readScenario({ protocol: timestamps.name, nodes }, LOCAL_REGISTRY)
  if (!scenario.ok) return scenario
  const { tFailMs, roundMs } = scenario.value.params
  return ok(Number(tFailMs) / roundMs)
}

function countStale(scenario: Scenario, rounds: number, onProgress?: OnProgress): number {
  const engine =
    scenario.nodes > MAX_COPIED_NODES
      ? createLargeClusterEngine(scenario, LOCAL_REGISTRY)
      : createUntracedEngine({ scenario })
  let count = 0
  for (let round = WARM_UP_ROUNDS; round < WARM_UP_ROUNDS + rounds; round++) {
    // Sample after the round's first tick: entries have expired, and no message has arrived yet. Unknown
    // members count as removed.
    engine.run(round * TICKS_PER_ROUND + 1)
    count += countNonLivePairs(engine)
    onProgress?.(round - WARM_UP_ROUNDS + 1, rounds)
  }
  return count
}

export interface FalsePositiveReport {
  readonly nodes: number
  readonly failed: number
  readonly loss: number
  readonly tfailRounds: number
  /** An upper bound on P_mistake at this T_fail. */
  readonly mistake: number
  /** The T_fail / T_gossip needed for each target probability. */
  readonly roundsNeeded: Readonly<Record<string, number>>
}

const TARGET_PROBABILITIES = ['1e-2', '1e-3', '1e-6', '1e-9'] as const

/** Computes the report for a cluster in which each member gossips to one peer per round. */
export function reportFalsePositives(
  nodes: number,
  failed: number,
  loss: number,
  tfailRounds: number,
): FalsePositiveReport {
  const gossipers: GossipModel = { members: nodes, failed, arrival: (100 - loss) / 100 }
  const roundsNeeded = Object.fromEntries(
    TARGET_PROBABILITIES.map((target) => [target, rounded(gossipsNeeded(gossipers, Number(target)) / nodes)]),
  )
  const likely = falsePositiveBound(gossipers, nodes * tfailRounds)
  return { nodes, failed, loss, tfailRounds, mistake: likely, roundsNeeded }
}
