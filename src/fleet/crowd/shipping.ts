/**
 * How lists of 16-bit numbers get from one shard to another. A message only names its list, which lies in its sender's
 * memory: so the list is copied into a crate, the crate is handed over, and the receiver gives the list a name of its own.
 */
import type { Message } from '../../core/protocol.ts'
import type { NodeRange } from '../../core/shards.ts'
import type { Lists } from '../../protocols/compact/lists.ts'
import type { Numbering } from '../../protocols/compact/numbering.ts'

type Crate = Uint16Array<ArrayBuffer>

/** What goes along with the messages for one shard. */
export interface Cargo {
  /** The lists, by the names that they had, in the order in which they lie in the crates. */
  readonly names: readonly number[]
  readonly crates: readonly Crate[]
  /** Who stamped itself, and with which time in ms, in pairs: all shards must give a timestamp the same number. */
  readonly stamps: Float64Array
}

export interface Shipping {
  /** The numbering for this shard's nodes, which notes what they stamp. */
  readonly numbering: Numbering
  /** A cargo for each shard's messages. */
  load(byShard: readonly (readonly Message[])[]): Cargo[]
  /** Hands on messages that came with a cargo, with lists that lie here. */
  unload(cargo: Cargo, messages: readonly Message[], receive: (message: Message) => void): void
}

interface Options {
  readonly nodes: number
  readonly range: NodeRange
  readonly lists: Lists
  readonly numbering: Numbering
  /** The lists that are in use beside the nodes' own and those under way. */
  readonly held: Set<number>
}

const LISTS_PER_CRATE = 32

/** For the shard that has these lists. */
export function createShipping({ nodes, range, lists, numbering, held }: Options): Shipping {
  const stamped: number[] = []
  /** Crates that came are sent on, since new memory takes longer to get than to fill. */
  const empty: Crate[] = []
  const mostEmpty = Math.ceil((range.end - range.first) / LISTS_PER_CRATE)
  const slotOf = (crates: readonly Crate[], place: number): Uint16Array => {
    const start = (place % LISTS_PER_CRATE) * nodes
    return (crates[Math.floor(place / LISTS_PER_CRATE)] as Crate).subarray(start, start + nodes)
  }
  const cargoOf = (messages: readonly Message[], stamps: Float64Array): Cargo => {
    const names = [...new Set(messages.map(({ body }) => body))].filter((body) => typeof body === 'number')
    const length = Math.ceil(names.length / LISTS_PER_CRATE)
    const crates = Array.from({ length }, () => empty.pop() ?? new Uint16Array(LISTS_PER_CRATE * nodes))
    for (const [place, name] of names.entries()) slotOf(crates, place).set(lists.at(name))
    return { names, crates, stamps }
  }
  return {
    numbering: {
      ...numbering,
      get edition() {
        return numbering.edition
      },
      numberOf(member, stampMs) {
        if (member >= range.first && member < range.end) stamped.push(member, stampMs)
        return numbering.numberOf(member, stampMs)
      },
    },
    load(byShard) {
      const stamps = Float64Array.from(stamped.splice(0))
      return byShard.map((messages) => cargoOf(messages, stamps))
    },
    unload({ names, crates, stamps }, messages, receive) {
      for (let at = 0; at < stamps.length; at += 2)
        numbering.numberOf(stamps[at] as number, stamps[at + 1] as number)
      const renamed = new Map<unknown, number>()
      for (const [place, name] of names.entries()) {
        const list = lists.take()
        held.add(list)
        lists.at(list).set(slotOf(crates, place))
        renamed.set(name, list)
      }
      for (const message of messages) receive({ ...message, body: renamed.get(message.body) ?? message.body })
      for (const list of renamed.values()) held.delete(list)
      empty.push(...crates.slice(0, mostEmpty - empty.length))
    },
  }
}
