/** Theoretical values for the measured outcomes, and a logarithmic fit where no theory applies. */

import { isEpidemic } from '../../../model/presenters/registry.ts'
import {
  gossipModeOf,
  type TheoryMismatch,
  theoryForScenario,
} from '../../../model/simulated/spread-theory.ts'
import { spreadTheory } from '../../../sim/core/math/spread-theory.ts'
import { topologyNameOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { declarationNamed } from '../../../sim/protocols/registry.ts'
import type { BlockResult } from '../sweep/block.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import { type Row, sweepRows } from '../sweep/table.ts'

/** The theory that gives the value, which also decides how to read it. */
type TheoryName = 'spread' | 'mistake' | 'firstDetection' | 'lists' | 'baseline'

export interface ExpectedValues {
  /** By cell; null where no theory applies. */
  readonly values: readonly (number | null)[]
  /** Null if no cell has a value. */
  readonly theory: TheoryName | null
  /** Why there is no theory where the user might expect one. */
  readonly mismatch: TheoryMismatch | null
  /** Whether a cell has no value only because its timeout is too short. */
  readonly omitsStale: boolean
}

interface Source {
  readonly theory: TheoryName
  valueIn(scenario: Scenario): number | null
}

const MS_PER_HOUR = 3_600_000
const BYTES_PER_ENTRY = 8

const SOURCES: Readonly<Record<string, Readonly<Record<string, Source>>>> = {
  spreading: {
    allKnow: { theory: 'spread', valueIn: (scenario) => theoryForScenario(scenario).theory?.mean ?? null },
  },
  noticing: { firstSuspicion: { theory: 'firstDetection', valueIn: firstDetectionMs } },
  calm: {
    falseAlarms: { theory: 'mistake', valueIn: maxFalsePositives },
    messages: { theory: 'lists', valueIn: (scenario) => listTraffic(scenario)?.messages ?? null },
    bytes: { theory: 'lists', valueIn: (scenario) => listTraffic(scenario)?.bytes ?? null },
  },
}

/** Returns an outcome's theoretical value for each cell of a plan, or the mean of its baseline so far. */
export function expectedValuesOf(
  plan: SweepPlan,
  outcome: string,
  found: readonly BlockResult[] = [],
): ExpectedValues {
  const { measure, cells } = plan
  const baseline = measure.baselines?.[outcome]
  if (baseline !== undefined)
    return {
      values: sweepRows(plan, found, [baseline]).map(({ mean }) => mean),
      theory: 'baseline',
      mismatch: null,
      omitsStale: false,
    }
  const source = SOURCES[measure.name]?.[outcome]
  const ideal = cells.map(({ scenario }) => source?.valueIn(scenario) ?? null)
  const assumesLive = source?.theory === 'spread' || source?.theory === 'lists'
  const values = cells.map(({ scenario }, cell) =>
    ideal[cell] === null || (assumesLive && marksStale(scenario)) ? null : (ideal[cell] ?? null),
  )
  const omitsStale = values.some((value, cell) => value !== ideal[cell])
  // Where the theory holds at only one of several settings, such as no loss, there is no line to draw.
  const count = plan.across.values.length
  const lines = Array.from({ length: cells.length / count }, (_, i) =>
    values.slice(i * count, (i + 1) * count),
  )
  const hasLine = lines.some((line) => line.filter((value) => value !== null).length >= Math.min(2, count))
  if (source && hasLine) return { values, theory: source.theory, mismatch: null, omitsStale }
  const [first] = cells
  const mismatch = source?.theory === 'spread' && first ? theoryForScenario(first.scenario).mismatch : null
  return { values: values.map(() => null), theory: null, mismatch, omitsStale }
}

/** If fewer updates than this are late, too few entries are stale to move a mean noticeably. */
const MAX_LATE_SHARE = 0.05

/** Whether an update often takes longer than the timeout to reach all nodes. Nobody gossips to a stale member. */
function marksStale(scenario: Scenario): boolean {
  const { nodes, params } = scenario
  const { exchange, fanout } = gossipModeOf(scenario, nodes)
  const { done } = spreadTheory(nodes, exchange, fanout)
  return 1 - (done[Math.floor(Number(params.tFailMs) / params.roundMs)] ?? 1) > MAX_LATE_SHARE
}

/**
 * SWIM, section 5.1: in each period, nobody pings a dead member with probability (1 − 1/(n − 1))^(n − 1). The
 * member dies at any tick of a period and answers no ping that arrives later.
 */
function firstDetectionMs({ protocol, nodes, params, actions }: Scenario): number | null {
  if (!declarationNamed(protocol)?.probesAtRandom?.(params) || actions.length > 0) return null
  const { roundMs, ticksPerRound, latencyMinTicks, latencyMaxTicks } = params
  const others = nodes - 1
  const missed = (1 - 1 / others) ** others
  const restTicks = (ticksPerRound - 1 - latencyMinTicks - latencyMaxTicks) / 2
  return roundMs * (restTicks / ticksPerRound + 1 / (1 - missed))
}

/** An upper bound: a false positive needs an update from T_fail earlier that has not reached every node. */
function maxFalsePositives(scenario: Scenario): number | null {
  const { theory } = theoryForScenario(scenario)
  const { roundMs, tFailMs } = scenario.params
  if (theory === null || declarationNamed(scenario.protocol)?.stamp !== 'timestamp') return null
  const reached = theory.done[Math.floor(Number(tFailMs) / roundMs)] ?? 1
  return ((1 - reached) * MS_PER_HOUR) / roundMs
}

/**
 * With full-list gossip, a node sends one list per request and per reply, and each list has an entry for
 * every node.
 */
function listTraffic({
  protocol,
  nodes,
  params,
  actions,
}: Scenario): { messages: number; bytes: number } | null {
  if (!isEpidemic(protocol) || actions.length > 0) return null
  if (params.topology !== 'full' || params.spread === 'relay') return null
  const calls = (params.spread === 'broadcast' ? nodes - 1 : Number(params.fanout)) * (1000 / params.roundMs)
  const list = nodes * BYTES_PER_ENTRY
  if (params.exchange === 'pull') return { messages: 2 * calls, bytes: calls * (list + BYTES_PER_ENTRY) }
  const lists = params.exchange === 'push-pull' ? 2 * calls : calls
  return { messages: lists, bytes: lists * list }
}

/** `first + each · log₂ n`. */
export interface LogFit {
  readonly intercept: number
  readonly slope: number
}

/** Two parameters fit any two points. */
const MIN_POINTS = 3

/**
 * Fits each line's means by least squares; null if there are too few points or the sweep is not spread time
 * over node count on the full graph.
 */
export function logFitsOf(
  { measure, across, cells }: SweepPlan,
  rows: readonly Row[],
): readonly (LogFit | null)[] {
  const count = across.values.length
  const lines = Array.from({ length: rows.length / count }, (_, line) =>
    rows.slice(line * count, (line + 1) * count),
  )
  const isFull = cells.every(({ scenario }) => topologyNameOf(scenario.params) === 'full')
  const isOfNodes = measure.name === 'spreading' && across.name === 'nodes' && isFull
  return lines.map((own) => {
    const points = own.flatMap(({ across: nodes, mean }) =>
      mean === null ? [] : [{ x: Math.log2(Number(nodes)), y: mean }],
    )
    return isOfNodes && points.length >= MIN_POINTS ? leastSquares(points) : null
  })
}

/** Evaluates the fit at each measured cell. It does not extrapolate. */
export function fittedValues(
  growth: readonly (LogFit | null)[],
  rows: readonly Row[],
): readonly (number | null)[] {
  const count = rows.length / growth.length
  return rows.map(({ across: nodes, mean }, at) => {
    const line = growth[Math.floor(at / count)] ?? null
    return mean === null ? null : line && line.intercept + line.slope * Math.log2(Number(nodes))
  })
}

function leastSquares(points: readonly { readonly x: number; readonly y: number }[]): LogFit {
  const meanOf = (values: readonly number[]): number =>
    values.reduce((sum, value) => sum + value, 0) / values.length
  const x = meanOf(points.map((point) => point.x))
  const y = meanOf(points.map((point) => point.y))
  const covariance = meanOf(points.map((point) => (point.x - x) * (point.y - y)))
  const slope = covariance / meanOf(points.map((point) => (point.x - x) ** 2))
  return { intercept: y - slope * x, slope }
}
