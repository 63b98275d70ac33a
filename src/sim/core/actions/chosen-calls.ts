/**
 * The `call` action, by which the user makes a node's random choice of partner for one round. It only fixes the
 * outcome of a draw, so the run is still one that the protocol could have produced by itself. With `only`, the
 * round's other draws pick nobody, so that an update takes no path but the chosen one.
 */
import type { ScenarioParams } from '../parameters/cluster-parameters.ts'
import type { Declaration, Env } from '../protocol.ts'
import { err, ok, type Result } from '../result.ts'
import { roundPhaseOf } from '../time/round-phase.ts'
import type { Action } from './fault.ts'

export interface ChosenCall {
  readonly action: Action
  readonly node: number
  readonly to: number
  /** The ticks of the node's round to which it applies; `until` is exclusive. */
  readonly from: number
  readonly until: number
}

interface Cluster {
  readonly nodes: number
  readonly seed: number
  readonly params: ScenarioParams
}

/** A larger cluster runs on the fast engine, which has its own ways to pick partners. */
const MAX_NODES = 256

export function isCall({ kind }: Pick<Action, 'kind'>): boolean {
  return kind === 'call'
}

/** Checks that partners can be chosen in a cluster. */
export function checkCallable(
  protocol: Declaration | undefined,
  { nodes, params }: Omit<Cluster, 'seed'>,
): Result<null> {
  if (!protocol?.partnerPool) return err('call-unsupported')
  if (protocol.partnerPool(params) === null) return err('call-without-draw')
  return nodes > MAX_NODES ? err('call-too-large', { maximum: MAX_NODES }) : ok(null)
}

/** Whether calls can be a round's only ones. SWIM and relay also send updates without drawing a partner. */
export function allowsOnlyCalls(protocol: Declaration | undefined, params: ScenarioParams): boolean {
  return protocol?.partnerPool?.(params) !== 'probed' && params.spread !== 'relay'
}

/** Checks that a cluster can make a call. */
export function checkCall(
  call: Action,
  protocol: Declaration | undefined,
  cluster: Omit<Cluster, 'seed'>,
): Result<null> {
  const callable = checkCallable(protocol, cluster)
  if (callable.ok && call.only && !allowsOnlyCalls(protocol, cluster.params))
    return err('call-only-unsupported')
  return callable
}

/** Whether only the chosen calls are made at a tick. That holds from the choice on, because rounds may be staggered. */
export function hasOnlyChosenCalls(calls: readonly ChosenCall[], tick: number): boolean {
  return calls.some(({ action, until }) => action.only && action.at <= tick && tick < until)
}

/** Resolves each call to its round. Of a node's calls for one round, the last counts. */
export function chosenCallsOf(cluster: Cluster, actions: readonly Action[]): readonly ChosenCall[] {
  const { ticksPerRound } = cluster.params
  const calls = new Map<string, ChosenCall>()
  for (const action of actions.filter(isCall)) {
    const node = Number(action.node)
    const phase = roundPhaseOf(cluster, node)
    const from = phase + Math.ceil((action.at - phase) / ticksPerRound) * ticksPerRound
    calls.set(`${node} ${from}`, { action, node, to: Number(action.to), from, until: from + ticksPerRound })
  }
  return [...calls.values()]
}

/** Puts the chosen partner in place of the first one drawn, unless it was drawn anyway or could not have been. */
export function withChosenPartner<Item>(
  drawn: (Item | number)[],
  env: Env,
  isCandidate: (partner: number) => boolean,
): (Item | number)[] {
  const chosen = env.chosenPartner?.()
  const isPossible = chosen !== undefined && drawn.length > 0 && isCandidate(chosen)
  if (env.hasOnlyChosenCalls?.()) return isPossible ? [chosen] : []
  return isPossible && !drawn.includes(chosen) ? [chosen, ...drawn.slice(1)] : drawn
}
