/**
 * The timeouts that suit a cluster. The page's menu opens with the shortest one that makes false positives rare. A
 * scenario that leaves its timeout out gets the parameter's default, or a longer one if its cluster needs that.
 */
import { ROUND_MS, type ScenarioParams, topologyNameOf } from './cluster-parameters.ts'
import {
  defaultOf,
  fillDefaults,
  type NumberParameter,
  number,
  type Parameter,
  type Params,
  valueIn,
} from './parameter.ts'

/** An update needs longer to reach the last node of a larger cluster, and there are more pairs to be unlucky. */
const ROUNDS_PER_DOUBLING = 2

/** With push alone, over a third of the nodes get no call in a round, so long silences occur at any size. */
const ONE_WAY_ROUNDS = 12

/** The timeout of the opening run. A shorter one would leave a small cluster no room for a lost message. */
const MIN_ROUNDS = 8

/** Up to this size, with the default round and topology, every timeout has its default, such as the original's 5 s. */
const MAX_ORDINARY_NODES = 32

/** Returns a gossip timeout, in rounds, that makes false positives rare. */
export function safeTimeoutRounds({
  nodes,
  params,
}: {
  readonly nodes: number
  readonly params: Params
}): number {
  const oneWay = params.exchange === 'push-pull' ? 0 : ONE_WAY_ROUNDS
  const inFullGraph = Math.max(MIN_ROUNDS, ROUNDS_PER_DOUBLING * doublings(nodes) + oneWay)
  // What the slowest path adds: two rounds or more a hop, or the wait until a gateway picks the other subnet.
  const further = {
    full: 0,
    ring: 1.5 * nodes,
    line: 3 * nodes,
    grid: 6 * Math.sqrt(nodes),
    'grid-random': doublings(nodes * nodes * nodes * nodes),
    subnets: 5 * nodes,
  }
  return inFullGraph + Math.ceil(further[topologyNameOf(params)])
}

/** The T_fail with which the page opens a cluster that gossips. */
export function timeoutForSize(nodes: number, params: ScenarioParams): Params {
  return { tFailMs: safeTimeoutRounds({ nodes, params }) * params.roundMs }
}

/** T_fail where news of a member arrives by gossip. */
export const GOSSIP_T_FAIL = number('tFailMs', {
  unit: 'ms',
  default: 5000,
  neededRounds: safeTimeoutRounds,
  minimum: 1,
  maximum: 1_000_000_000,
})

/** Whether the parameter is a timeout whose default depends on the scenario. */
export function hasGrowingDefault(parameter: Parameter): parameter is NumberParameter {
  return parameter.kind === 'number' && parameter.neededRounds !== undefined
}

/**
 * Adds the timeouts that `given` leaves out, where the cluster needs longer ones than their defaults. Each lasts as many
 * rounds as it does at the default round, or as many as the cluster needs if that is more. Validates nothing.
 */
export function withDefaultTimeouts(declared: readonly Parameter[], given: Params, nodes: number): Params {
  const params = fillDefaults(declared, given)
  const roundMs = valueIn(params, ROUND_MS)
  const defaultRoundMs = defaultOf(ROUND_MS, params)
  if (nodes <= MAX_ORDINARY_NODES && roundMs <= defaultRoundMs && topologyNameOf(params) === 'full')
    return given
  const grown = declared.filter(hasGrowingDefault).flatMap((timeout) => {
    const defaultMs = defaultOf(timeout, params)
    const needed = timeout.neededRounds?.({ nodes, params }) ?? null
    if (needed === null) return []
    const suitedMs = Math.max(needed, defaultMs / defaultRoundMs) * roundMs
    // A member is removed after T_cleanup, however long T_fail is.
    const ms = Math.min(suitedMs, timeout.maximum, Number(given.tCleanupMs ?? suitedMs))
    return ms > defaultMs ? [[timeout.name, ms]] : []
  })
  return { ...Object.fromEntries(grown), ...given }
}

/** Returns ⌈log₂ count⌉. */
export function doublings(count: number): number {
  let times = 0
  for (let reached = 1; reached < count; reached *= 2) times++
  return times
}
