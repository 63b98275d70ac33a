/** What there is to tell of a node of ours among real ones. */
import { BELIEFS, type Belief, type Members } from '../core/belief.ts'
import { writeAddress } from './address.ts'
import { type Book, MEMBERS, SELF } from './members/book.ts'

export type AgentNews =
  | {
      readonly event: 'joined'
      readonly name: string
      readonly address: string
      readonly through: string
    }
  /** The node believes something else of a member. */
  | {
      readonly event: 'belief'
      readonly member: string
      readonly address: string
      readonly was: Belief
      readonly belief: Belief
      /** The member's incarnation; null when it is not in the list. */
      readonly incarnation: number | null
    }
  /** Somebody doubted the node itself, and it has objected. */
  | { readonly event: 'refuted'; readonly incarnation: number }
  /** There is no room for another name. */
  | { readonly event: 'full'; readonly members: number }
  /** There are no more ticks. */
  | { readonly event: 'over' }
  | { readonly event: 'left' }

/** Watches a node's list, and tells what has changed each time that it is called. */
export function watch(members: () => Members, book: Book, tell: (news: AgentNews) => void): () => void {
  const told = new Uint8Array(MEMBERS)
  let incarnation = 1
  let isFull = false
  return () => {
    const { beliefs, stamps } = members()
    const own = stamps[SELF] as number
    if (own > incarnation) tell({ event: 'refuted', incarnation: own })
    incarnation = own
    for (let member = SELF + 1; member < MEMBERS; member++) {
      if (beliefs[member] === told[member]) continue
      const [was, belief] = [wordOf(told, member), wordOf(beliefs, member)]
      told[member] = beliefs[member] as number
      const stamp = stamps[member] as number
      const address = book.whereIs(member)
      tell({
        event: 'belief',
        member: book.nameOf(member),
        address: address ? writeAddress(address) : '',
        was,
        belief,
        incarnation: Number.isFinite(stamp) ? stamp : null,
      })
    }
    if (book.turnedAway > 0 && !isFull) {
      isFull = true
      tell({ event: 'full', members: MEMBERS })
    }
  }
}

function wordOf(beliefs: Uint8Array, member: number): Belief {
  return BELIEFS[beliefs[member] as number] as Belief
}
