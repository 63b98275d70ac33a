/**
 * What becomes of a rumour: the residue that never hears it, the traffic that it costs, and the cycle in which the last
 * node heard it, as in the tables of Demers and others 1987. Each trial is a cluster of its own, run until nobody tells
 * the rumour any more.
 */
import { openDice } from '../core/dice.ts'
import type { Params } from '../core/parameter.ts'
import { good, type Result } from '../core/problem.ts'
import { readScenario } from '../core/scenario.ts'
import { CROWD_REGISTRY } from '../fleet/registry.ts'
import { rumour as protocol } from '../protocols/rumour.ts'
import { type OnProgress, runTrials } from './progress.ts'
import { type RumourEnd, watchRumour } from './residue.ts'
import { type Summary, summarize } from './statistics.ts'

export interface RumourReport {
  readonly nodes: number
  readonly exchange: string
  readonly feedback: boolean
  readonly interest: string
  readonly k: number
  readonly trials: number
  readonly seed: number
  /** The share of nodes that never heard it. */
  readonly s: Summary
  /** How often it was told, for each node. */
  readonly m: Summary
  /** The cycle in which somebody heard it for the last time. */
  readonly tLast: Summary
}

/** A request, the rumour and what is said of it arrive within the cycle. */
const TICKS_PER_ROUND = 4

/** Measures over many trials. */
export function measureRumour(
  nodes: number,
  trials: number,
  seed: number,
  chosen: Params,
  onProgress?: OnProgress,
): Result<RumourReport> {
  const params = { ...chosen, ticksPerRound: TICKS_PER_ROUND, latencyMinTicks: 1, latencyMaxTicks: 1 }
  const scenario = readScenario({ protocol: protocol.name, nodes, params }, CROWD_REGISTRY)
  if (!scenario.ok) return scenario
  const ends = runTrials(
    trials,
    (trial) => watchRumour({ ...scenario.value, seed: openDice(seed, trial, 0, 'trial').next() }),
    onProgress,
  ).filter((end) => end !== null)
  const { exchange, feedback, interest, k } = scenario.value.params
  const over = (of: (end: RumourEnd) => number): Summary => summarize(Float64Array.from(ends, of))
  return good({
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
