/** The events that a node in a real cluster reports, derived from changes to its member list. */
import { BELIEFS, type Belief, type Members } from '../../sim/core/members/belief.ts'
import { formatHostPort } from './address.ts'
import { MAX_REAL_MEMBERS, type MemberDirectory, SELF } from './member-directory.ts'

export type AgentEvent =
  | {
      readonly event: 'joined'
      readonly name: string
      readonly address: string
      readonly through: string
    }
  /** The node's belief about a member changed. */
  | {
      readonly event: 'belief'
      readonly member: string
      readonly address: string
      readonly was: Belief
      readonly belief: Belief
      /** The member's incarnation, or null if it is not in the list. */
      readonly incarnation: number | null
    }
  /** The node was suspected and has refuted it. */
  | { readonly event: 'refuted'; readonly incarnation: number }
  /** The member directory is full. */
  | { readonly event: 'full'; readonly members: number }
  /** The tick counter has run out. */
  | { readonly event: 'over' }
  | { readonly event: 'left' }

/** Returns a function that emits an event for each change to the member list since its last call. */
export function watchMemberList(
  members: () => Members,
  directory: MemberDirectory,
  emit: (event: AgentEvent) => void,
): () => void {
  const reported = new Uint8Array(MAX_REAL_MEMBERS)
  let incarnation = 1
  let isFull = false
  return () => {
    const { beliefs, stamps } = members()
    const own = stamps[SELF] as number
    if (own > incarnation) emit({ event: 'refuted', incarnation: own })
    incarnation = own
    for (let member = SELF + 1; member < MAX_REAL_MEMBERS; member++) {
      if (beliefs[member] === reported[member]) continue
      const [was, belief] = [beliefName(reported, member), beliefName(beliefs, member)]
      reported[member] = beliefs[member] as number
      const stamp = stamps[member] as number
      const address = directory.addressOf(member)
      emit({
        event: 'belief',
        member: directory.nameOf(member),
        address: address ? formatHostPort(address) : '',
        was,
        belief,
        incarnation: Number.isFinite(stamp) ? stamp : null,
      })
    }
    if (directory.rejected > 0 && !isFull) {
      isFull = true
      emit({ event: 'full', members: MAX_REAL_MEMBERS })
    }
  }
}

function beliefName(beliefs: Uint8Array, member: number): Belief {
  return BELIEFS[beliefs[member] as number] as Belief
}
