/** What separates parts of a large cluster in a round. */
import { isSuspectedOrFailed, SUSPECT } from '../../../core/belief.ts'
import { affectsTransport } from '../../../core/fault.ts'
import { inMemberSet } from '../../../core/members.ts'
import type { ActiveFault } from '../../../core/span.ts'
import type { RoundSample } from '../../../run/crowd/crowd.ts'

export interface NetworkDivision {
  /** `cut`: nothing gets across. `apart`: healed, but the sides have not met again. `far`: high latency. */
  readonly kind: 'cut' | 'apart' | 'far'
  /** The partitions or regions that cause it. */
  readonly spans: readonly ActiveFault[]
}

/**
 * The sides count as apart when the share of running nodes that gave the member up is this much higher on the
 * other side.
 */
const APART_THRESHOLD = 0.2

/** Returns what divides the cluster at a tick, given the faults begun by then; null if nothing does. */
export function networkDivisionOf(
  begun: readonly ActiveFault[],
  tick: number,
  column: Beliefs,
): NetworkDivision | null {
  const active = (kind: string): readonly ActiveFault[] =>
    begun.filter(({ fault, until }) => fault.kind === kind && tick < until)
  const cuts = active('partition').filter(isFullPartition)
  if (cuts.length > 0) return { kind: 'cut', spans: cuts }
  const last = begun.findLast(isFullPartition)
  if (last && isApart(last, column)) return { kind: 'apart', spans: [last] }
  const regions = active('region')
  return regions.length > 0 ? { kind: 'far', spans: regions } : null
}

/** Whether a fault is a partition that blocks both datagrams and streams. */
export function isFullPartition({ fault, action }: ActiveFault): boolean {
  return (
    fault.kind === 'partition' && affectsTransport(action, 'datagram') && affectsTransport(action, 'stream')
  )
}

type Beliefs = Pick<RoundSample, 'up' | 'member' | 'beliefs'>

/**
 * Whether the sides of a healed partition have not met again, in which case only the other side has stopped
 * contacting the member. Both sides agree about a member that has just restarted.
 */
function isApart({ action }: ActiveFault, { up, member, beliefs }: Beliefs): boolean {
  if (up[member] === 0) return false
  const isInside = (node: number): boolean => inMemberSet(String(action.members), node)
  const [own, other] = [
    { nodes: 0, silent: 0 },
    { nodes: 0, silent: 0 },
  ]
  for (const [node, belief] of beliefs.entries()) {
    if (up[node] === 0) continue
    const side = isInside(node) === isInside(member) ? own : other
    side.nodes++
    if (isNoLongerProbed(belief)) side.silent++
  }
  return other.silent / Math.max(other.nodes, 1) - own.silent / own.nodes > APART_THRESHOLD
}

/** A suspect is still probed. */
function isNoLongerProbed(belief: number): boolean {
  return isSuspectedOrFailed(belief) && belief !== SUSPECT
}
