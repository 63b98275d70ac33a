import { ABSENT, UNKNOWN } from '../../core/belief.ts'
import type { LeanFleet } from '../lean/lean.ts'
import type { Blocks } from './blocks.ts'

/**
 * What all believe of one member at the end of a round. It is all that a crowd tells: what each node learns of each other
 * would be megabytes a round.
 */
export interface Column {
  readonly round: number
  readonly member: number
  /** By node: 1 while it has a process. */
  readonly up: Uint8Array<ArrayBuffer>
  /** By observer: an index into BELIEFS. */
  readonly beliefs: Uint8Array<ArrayBuffer>
  /** By observer: which of the `stamps` of the member it has. */
  readonly has: Uint16Array<ArrayBuffer>
  /** The member's stamps that anybody has, in their order; the first is ABSENT. */
  readonly stamps: readonly number[]
  /** Who sent to whom in this round, in pairs, sender by sender. */
  readonly calls: Uint16Array<ArrayBuffer>
  /** By call: 1 if it was lost on the way. */
  readonly lost: Uint8Array<ArrayBuffer>
  /** Who was seen up close when this was read; null when nobody was. */
  readonly close: number | null
  /** By member, what the node that is seen up close believes of it; null when none is, or when it is down. */
  readonly list: Uint8Array<ArrayBuffer> | null
  /** Who believes what of whom; left out when nobody looks at it, for it takes time. */
  readonly blocks?: Blocks
  /** Of what all believe of all others, the share that is live: 1 in a cluster that has come together and doubts nobody. */
  readonly live: number
}

/** What was overheard in a round: who sent to whom, in pairs, and of each whether it was lost. */
export interface Overheard {
  readonly calls: number[]
  readonly lost: number[]
}

const SILENCE: Overheard = { calls: [], lost: [] }

/** Reads it off the nodes. */
export function readColumn(
  { hosts }: Pick<LeanFleet, 'hosts'>,
  member: number,
  round: number,
  close: number | null = null,
  heard: Overheard = SILENCE,
): Column {
  const nodes = hosts.length
  const up = new Uint8Array(nodes)
  const beliefs = new Uint8Array(nodes).fill(UNKNOWN)
  const known = new Float64Array(nodes).fill(ABSENT)
  let live = 0
  hosts.forEach((host, node) => {
    if (!host) return
    const glance = host.glance(member)
    live += glance.live
    up[node] = 1
    beliefs[node] = glance.belief
    known[node] = glance.stamp
  })
  const stamps = [...new Set([ABSENT, ...known])].sort((a, b) => a - b)
  const places = new Map(stamps.map((stamp, place) => [stamp, place]))
  const has = Uint16Array.from(known, (stamp) => places.get(stamp) as number)
  return {
    round,
    member,
    up,
    beliefs,
    has,
    stamps,
    ...bySender(heard, nodes),
    close,
    list: listOf(hosts[close ?? -1]),
    live: live / (nodes * nodes),
  }
}

/** In this order they are the same in any number of shards. There are tens of thousands, and so they are sorted by counting. */
function bySender(heard: Overheard, nodes: number): Pick<Column, 'calls' | 'lost'> {
  const [calls, lost] = [new Uint16Array(heard.calls.length), new Uint8Array(heard.lost.length)]
  const ends = new Uint32Array(nodes)
  for (let call = 0; call < lost.length; call++) {
    const from = heard.calls[2 * call] as number
    ends[from] = (ends[from] as number) + 1
  }
  for (let node = 1; node < nodes; node++) (ends[node] as number) += ends[node - 1] as number
  for (let call = lost.length - 1; call >= 0; call--) {
    const from = heard.calls[2 * call] as number
    const place = (ends[from] as number) - 1
    ends[from] = place
    calls[2 * place] = from
    calls[2 * place + 1] = heard.calls[2 * call + 1] as number
    lost[place] = heard.lost[call] as number
  }
  return { calls, lost }
}

function listOf(host: LeanFleet['hosts'][number] | undefined): Uint8Array<ArrayBuffer> | null {
  return host ? Uint8Array.from(host.members().beliefs) : null
}
