/** Estimates a large cluster's memory use. The figures are fitted to Chromium: `npm run bench -- --only crowd-shards`. */
import type { Params } from '../../core/parameter.ts'
import { PAGE, pagesFor } from '../../protocols/compact/lists.ts'
import type { CrowdSetup } from './sizes.ts'

const MEGABYTE = 1_000_000
/** Apart from its lists, a thread's memory is mostly garbage, which grows roughly with the square root of its nodes. */
const THREAD = { leastMegabytes: 34, megabytesPerRoot: 1.2 }
/** SWIM nodes store only their differences. These figures hold after one failure; thousands of failures take far more. */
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
  // At first every node contacts the seeds, whose shard needs room for every list. A list that crosses shards is
  // also in a transfer buffer.
  const shipped = shards === 1 ? 0 : 1 + crossing * underWay
  return 1 + underWay + shipped
}
