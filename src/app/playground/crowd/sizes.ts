/** The sizes that a large cluster can have, and estimates of their memory use. */
import type { Params } from '../../../sim/core/parameter.ts'
import { PAGE, pagesFor } from '../../../sim/protocols/compact/lists.ts'

/** The protocol that a large cluster runs. */
interface CrowdSetup {
  readonly protocol: string
  readonly params: Params
}

export const MAX_CROWD_NODES = 10_000
const SIZES = [1024, 4096, MAX_CROWD_NODES] as const
/** Phones have less memory, and their users wait less. */
const MAX_ON_PHONES = 1024
/** The default size, which still plays at eight rounds per second. */
const SUGGESTED = 4096

/** The protocols that one thread can run at scale, and the node limit of each. */
const MAX_BY_PROTOCOL: Readonly<Record<string, number>> = {
  timestamps: 10_000,
  heartbeats: 4096,
  rumour: 10_000,
  swim: 10_000,
}

/** The protocols that a large cluster can run. */
export const CROWD_PROTOCOLS: readonly string[] = Object.keys(MAX_BY_PROTOCOL)

/** Whether every node sends to all others each round, which would be millions of messages. */
export function isBroadcast({ params }: CrowdSetup): boolean {
  return params.spread === 'broadcast'
}

/** Returns the sizes on offer for a protocol; none if it cannot run as a large cluster. */
export function crowdSizesFor(setup: CrowdSetup, isPhone: boolean): readonly number[] {
  if (isBroadcast(setup)) return []
  const most = Math.min(
    MAX_BY_PROTOCOL[setup.protocol] ?? 0,
    isPhone ? MAX_ON_PHONES : Number.POSITIVE_INFINITY,
  )
  return SIZES.filter((size) => size <= most)
}

/** Returns the default size; null if the protocol cannot run as a large cluster. */
export function defaultCrowdSize(setup: CrowdSetup, isPhone: boolean): number | null {
  const most = crowdSizesFor(setup, isPhone).at(-1)
  return most === undefined ? null : Math.min(SUGGESTED, most)
}

// Estimates a large cluster's memory use. The figures are fitted to Chromium: `npm run bench -- --only
// crowd-shards`.

const MEGABYTE = 1_000_000
/**
 * Apart from its lists, a thread's memory is mostly garbage, which grows roughly with the square root of its
 * nodes.
 */
const THREAD = { leastMegabytes: 34, megabytesPerRoot: 1.2 }
/**
 * SWIM nodes store only their differences. These figures hold after one failure; thousands of failures take
 * far more.
 */
const SWIM = { threadMegabytes: 48, nodeMegabytes: 0.018 }
/** Bytes per pair of nodes in heartbeat lists and in-flight messages. */
const BYTES_PER_PAIR = 32
/** The share of a round's replies in flight at once, with the default latencies. */
const REPLIES_UNDER_WAY = 0.8

/** Returns the estimate in MB for a node count and a worker count. */
export function estimateMegabytes(nodes: number, { protocol, params }: CrowdSetup, shards = 1): number {
  if (protocol === 'swim') return Math.round(shards * SWIM.threadMegabytes + nodes * SWIM.nodeMegabytes)
  // A rumour leaves so little garbage that more threads need no more memory for it.
  const root = Math.sqrt(protocol === 'rumour' ? nodes : nodes * shards)
  const threads = Math.max(shards * THREAD.leastMegabytes, root * THREAD.megabytesPerRoot)
  if (protocol === 'rumour') return Math.round(threads)
  // `pagesFor` allows for two lists per node.
  const bytes =
    protocol === 'heartbeats'
      ? nodes * nodes * BYTES_PER_PAIR
      : (pagesFor(nodes) * PAGE * listsPerNode(params, shards)) / 2
  return Math.round(threads + bytes / MEGABYTE)
}

/** A list pushed to several nodes is stored once per receiving shard, but each reply is a separate list. */
function listsPerNode({ exchange = 'push', fanout = 1 }: Params, shards: number): number {
  const crossing = (shards - 1) / shards
  const pushed = exchange === 'pull' ? 0 : Math.min(shards, 1 + (Number(fanout) - 1) * crossing)
  const replies = exchange === 'push' ? 0 : REPLIES_UNDER_WAY * Number(fanout)
  const underWay = Math.max(1, pushed + replies)
  // At first every node contacts the seeds, whose shard needs room for every list. A list that crosses shards
  // is also in a transfer buffer.
  const shipped = shards === 1 ? 0 : 1 + crossing * underWay
  return 1 + underWay + shipped
}
