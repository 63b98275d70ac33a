/** How large a crowd may be, and what it takes. */
import type { Params } from '../../core/parameter.ts'
import { PAGE, pagesFor } from '../../protocols/compact/lists.ts'

/** What a crowd runs. */
interface Setup {
  readonly protocol: string
  readonly params: Params
}

export const MOST_NODES = 10_000
const SIZES = [1024, 4096, MOST_NODES] as const
/** Telephones have less memory, and less patience. */
const MOST_ON_PHONES = 1024
/** What is suggested: it can be watched at eight rounds a second. */
const SUGGESTED = 4096

const MEGABYTE = 1_000_000
/** What a node weighs beside its list: measured with 10,000. */
const BYTES_PER_NODE = 12_000
/** What lists and messages under way hold of each pair, at most: measured with 1,024 and 4,096. */
const BYTES_PER_PAIR: Readonly<Record<string, number>> = { rumour: 0, heartbeats: 32 }
/**
 * Members of SWIM write down only what is not alike, so that they weigh less than what their thread needs to run at all. That
 * was measured with 1,024, 4,096 and 10,000, in calm and after a death; when thousands fail at a time it is far more.
 */
const SWIM = { thread: 25 * MEGABYTE, node: 5500 }

/** The protocols that one thread can run with so many nodes, and the most of them. */
const MOST_BY_PROTOCOL: Readonly<Record<string, number>> = {
  timestamps: 10_000,
  heartbeats: 4096,
  rumour: 10_000,
  swim: 10_000,
}

/** So many of a round's replies are under way at a time: measured with the usual latencies. */
const REPLIES_UNDER_WAY = 0.8

/** Whether each would tell all others in every round, which among thousands are millions of messages. */
export function isBroadcast({ params }: Setup): boolean {
  return params.spread === 'broadcast'
}

/** The sizes that can be chosen for a protocol; none when a crowd cannot speak it. */
export function sizesFor(setup: Setup, isPhone: boolean): readonly number[] {
  if (isBroadcast(setup)) return []
  const most = Math.min(
    MOST_BY_PROTOCOL[setup.protocol] ?? 0,
    isPhone ? MOST_ON_PHONES : Number.POSITIVE_INFINITY,
  )
  return SIZES.filter((size) => size <= most)
}

/** How many are there when nobody has chosen yet; null when a crowd cannot speak the protocol. */
export function suggestedFor(setup: Setup, isPhone: boolean): number | null {
  const most = sizesFor(setup, isPhone).at(-1)
  return most === undefined ? null : Math.min(SUGGESTED, most)
}

/** What a crowd will weigh, in MB. */
export function megabytesOf(nodes: number, { protocol, params }: Setup): number {
  if (protocol === 'swim') return Math.round((SWIM.thread + nodes * SWIM.node) / MEGABYTE)
  const perPair = BYTES_PER_PAIR[protocol]
  const lists =
    perPair === undefined
      ? (pagesFor(nodes) * PAGE * (1 + listsUnderWay(params))) / 2
      : nodes * nodes * perPair
  return Math.round((lists + nodes * BYTES_PER_NODE) / MEGABYTE)
}

/** For each node; `pagesFor` has room for one. What is pushed to several is one list, but each reply is one of its own. */
function listsUnderWay({ exchange = 'push', fanout = 1 }: Params): number {
  const replies = exchange === 'push' ? 0 : REPLIES_UNDER_WAY * Number(fanout)
  return exchange === 'pull' ? Math.max(1, replies) : 1 + replies
}
