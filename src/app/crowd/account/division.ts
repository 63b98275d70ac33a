/** What keeps parts of a crowd from each other in a round. */
import { isDoubt, SUSPECT } from '../../../core/belief.ts'
import { strikesTransport } from '../../../core/fault.ts'
import { isAmong } from '../../../core/members.ts'
import type { Span } from '../../../core/span.ts'
import type { Column } from '../../../run/crowd/crowd.ts'

export interface Division {
  /** Nothing gets across; or nothing is in the way any more, but the sides have not met again; or it takes long. */
  readonly kind: 'cut' | 'apart' | 'far'
  /** The partitions or regions that make the parts. */
  readonly spans: readonly Span[]
}

/** By so much more the other side must have given a member up than its own has, as shares of those that run. */
const APART = 0.2

/** What divides the crowd at a tick, of all that was done up to then; null while it is whole. */
export function divisionOf(begun: readonly Span[], tick: number, column: Beliefs): Division | null {
  const inForce = (kind: string): readonly Span[] =>
    begun.filter(({ fault, until }) => fault.kind === kind && tick < until)
  const cuts = inForce('partition').filter(isWall)
  if (cuts.length > 0) return { kind: 'cut', spans: cuts }
  const last = begun.findLast(isWall)
  if (last && isApart(last, column)) return { kind: 'apart', spans: [last] }
  const regions = inForce('region')
  return regions.length > 0 ? { kind: 'far', spans: regions } : null
}

/** A partition that spares datagrams or streams is none of which one could say that nothing gets across. */
export function isWall({ fault, action }: Span): boolean {
  return (
    fault.kind === 'partition' && strikesTransport(action, 'datagram') && strikesTransport(action, 'stream')
  )
}

type Beliefs = Pick<Column, 'up' | 'member' | 'beliefs'>

/**
 * Whether the sides of a partition that is over have not met again: then it is the other side that does not call the member. Of
 * one that has just been restarted both sides think alike.
 */
function isApart({ action }: Span, { up, member, beliefs }: Beliefs): boolean {
  if (up[member] === 0) return false
  const isInside = (node: number): boolean => isAmong(String(action.members), node)
  const [own, other] = [
    { nodes: 0, silent: 0 },
    { nodes: 0, silent: 0 },
  ]
  for (const [node, belief] of beliefs.entries()) {
    if (up[node] === 0) continue
    const side = isInside(node) === isInside(member) ? own : other
    side.nodes++
    if (isUncalled(belief)) side.silent++
  }
  return other.silent / Math.max(other.nodes, 1) - own.silent / own.nodes > APART
}

/** Who is suspected is still called, to be asked. */
function isUncalled(belief: number): boolean {
  return isDoubt(belief) && belief !== SUSPECT
}
