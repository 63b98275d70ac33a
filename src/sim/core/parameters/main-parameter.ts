/** A protocol's main parameter: the one that the page offers as a slider beside the picture. */
import type { ScenarioParams } from './cluster-parameters.ts'
import { safeTimeoutRounds } from './timeouts.ts'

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
