/**
 * The `rumour` experiment: residue, traffic and delay of rumour mongering, as in the tables of Demers et al.
 * (1987). Each trial runs a new cluster until the rumour dies out.
 */

import { createRng } from '../sim/core/math/rng.ts'
import type { Params } from '../sim/core/parameters/parameter.ts'
import { ok, type Result } from '../sim/core/result.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import type { FastEngine } from '../sim/engine/fast/fast-engine.ts'
import { LARGE_CLUSTER_REGISTRY } from '../sim/engine/registry.ts'
import { INFECTIVE, rumour as protocol, type RumourState, SUSCEPTIBLE } from '../sim/protocols/rumour.ts'
import { createUntracedEngine } from './cluster.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { type Summary, summarize } from './statistics.ts'

export interface RumourReport {
  readonly nodes: number
  readonly exchange: string
  readonly feedback: boolean
  readonly interest: string
  readonly k: number
  readonly trials: number
  readonly seed: number
  /** Residue: the fraction of nodes that never received it. */
  readonly s: Summary
  /** Traffic: the times it was sent, per node. */
  readonly m: Summary
  /** Delay: the last cycle in which a node received it for the first time. */
  readonly tLast: Summary
}

/** Enough for a request, the rumour and the feedback to arrive within one cycle. */
const TICKS_PER_ROUND = 4

/** Runs the trials and summarises residue, traffic and delay. */
export function measureRumour(
  nodes: number,
  trials: number,
  seed: number,
  overrides: Params,
  onProgress?: OnProgress,
): Result<RumourReport> {
  const params = { ...overrides, ticksPerRound: TICKS_PER_ROUND, latencyMinTicks: 1, latencyMaxTicks: 1 }
  const scenario = readScenario({ protocol: protocol.name, nodes, params }, LARGE_CLUSTER_REGISTRY)
  if (!scenario.ok) return scenario
  const ends = runTrials(
    trials,
    (trial) => watchRumour({ ...scenario.value, seed: createRng(seed, trial, 0, 'trial').next() }),
    onProgress,
  ).filter((end) => end !== null)
  const { exchange, feedback, interest, k } = scenario.value.params
  const over = (of: (end: RumourEnd) => number): Summary => summarize(Float64Array.from(ends, of))
  return ok({
    nodes,
    exchange,
    feedback,
    interest,
    k,
    trials,
    seed,
    s: over(({ missed }) => missed / nodes),
    m: over(({ told }) => told / nodes),
    tLast: over(({ lastRound }) => lastRound),
  } as RumourReport)
}

/** The outcome of one rumour. */
interface RumourEnd {
  /** The number of nodes that never received it. */
  readonly missed: number
  /** How often it was sent. */
  readonly told: number
  /** The last round in which a node received it for the first time. */
  readonly lastRound: number
}

/** Runs a cluster until its rumour dies out. Returns null if it is still spreading after `rounds`. */
export function watchRumour(scenario: Scenario, rounds = Number.POSITIVE_INFINITY): RumourEnd | null {
  const engine = createUntracedEngine({ scenario })
  let lastRound = 0
  for (let round = 1, informed = 1; round <= rounds; round++) {
    engine.run(round * scenario.params.ticksPerRound)
    const now = countPhases(engine)
    if (now.heard > informed) lastRound = round
    informed = now.heard
    if (now.telling === 0) return { missed: scenario.nodes - informed, told: now.told, lastRound }
  }
  return null
}

/** Counts the nodes that have the rumour, the nodes still spreading it, and the times it was sent. */
function countPhases({ hosts }: FastEngine): { heard: number; telling: number; told: number } {
  const found = { heard: 0, telling: 0, told: 0 }
  for (const host of hosts) {
    if (host === null) continue
    const { phase, told } = host.memory() as RumourState
    if (phase !== SUSCEPTIBLE) found.heard++
    if (phase === INFECTIVE) found.telling++
    found.told += told
  }
  return found
}
