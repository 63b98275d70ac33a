/** A protocol's main parameter: the one that the page offers as a slider beside the picture. */
import { type ScenarioParams, topologyNameOf } from './cluster-parameters.ts'
import type { Params } from './parameter.ts'

/** The values worth trying, from one at which things go wrong to one that is more than safe. */
export interface MainParameter {
  readonly name: string
  readonly minimum: number
  readonly maximum: number
  readonly step: number
  /** For a multiplier: the duration that a value of 1 stands for. */
  readonly unitMs?: number
  /** The shortest and the longest that a suspicion lasts with the present settings. */
  readonly suspicionMs?: readonly [number, number]
}

/** The parameters that set how long a protocol waits before it treats a member as failed. */
export const TIMEOUTS = ['tFailMs', 'nodeTimeoutMs', 'suspicionMult', 'threshold']

/** An update needs longer to reach the last node of a larger cluster, and there are more pairs to be unlucky. */
const ROUNDS_PER_DOUBLING = 2

/** With push alone, over a third of the nodes get no call in a round, so long silences occur at any size. */
const ONE_WAY_ROUNDS = 12

/** The timeout of the opening run. A shorter one would leave a small cluster no room for a lost message. */
const MIN_ROUNDS = 8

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

/** Returns ⌈log₂ count⌉. */
export function doublings(count: number): number {
  let times = 0
  for (let reached = 1; reached < count; reached *= 2) times++
  return times
}

/** T_fail where news of a member arrives by gossip, which takes longer in a larger cluster. */
export function gossipTimeout(params: ScenarioParams, nodes: number): MainParameter {
  const { roundMs } = params
  const rounds = Math.max(20, 2 * safeTimeoutRounds({ nodes, params }))
  return { name: 'tFailMs', minimum: roundMs, maximum: rounds * roundMs, step: roundMs }
}

/** T_fail where a heartbeat arrives directly in every round, so that only a timeout of about a round is too short. */
export function heartbeatTimeout({ roundMs }: ScenarioParams): MainParameter {
  const step = Math.ceil(roundMs / 2)
  return { name: 'tFailMs', minimum: step, maximum: 20 * step, step }
}
