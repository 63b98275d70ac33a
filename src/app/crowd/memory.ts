/** What a crowd will weigh. The figures are fitted to what Chromium takes: `npm run bench -- --only crowd-shards`. */
import type { Params } from '../../core/parameter.ts'
import { PAGE, pagesFor } from '../../protocols/compact/lists.ts'
import type { Setup } from './sizes.ts'

const MEGABYTE = 1_000_000
/** Beside its lists a thread takes mostly room for garbage, which grows about as the root of its nodes does. */
const THREAD = { leastMegabytes: 34, megabytesPerRoot: 1.2 }
/** Members of SWIM write down only what is not alike. This holds after a death; when thousands fail it is far more. */
const SWIM = { threadMegabytes: 48, nodeMegabytes: 0.018 }
/** What lists of heartbeats and messages under way hold of each pair. */
const BYTES_PER_PAIR = 32
/** So many of a round's replies are under way at a time, with the usual latencies. */
const REPLIES_UNDER_WAY = 0.8

/** In MB, for so many nodes in so many workers. */
export function megabytesOf(nodes: number, { protocol, params }: Setup, shards = 1): number {
  if (protocol === 'swim') return Math.round(shards * SWIM.threadMegabytes + nodes * SWIM.nodeMegabytes)
  // A rumour leaves so little garbage that more threads take no more room for it.
  const root = Math.sqrt(protocol === 'rumour' ? nodes : nodes * shards)
  const threads = Math.max(shards * THREAD.leastMegabytes, root * THREAD.megabytesPerRoot)
  if (protocol === 'rumour') return Math.round(threads)
  // `pagesFor` has room for two lists a node.
  const bytes =
    protocol === 'heartbeats'
      ? nodes * nodes * BYTES_PER_PAIR
      : (pagesFor(nodes) * PAGE * listsPerNode(params, shards)) / 2
  return Math.round(threads + bytes / MEGABYTE)
}

/** What is pushed to several is one list in each shard that gets it, but each reply is one of its own. */
function listsPerNode({ exchange = 'push', fanout = 1 }: Params, shards: number): number {
  const crossing = (shards - 1) / shards
  const pushed = exchange === 'pull' ? 0 : Math.min(shards, 1 + (Number(fanout) - 1) * crossing)
  const replies = exchange === 'push' ? 0 : REPLIES_UNDER_WAY * Number(fanout)
  const underWay = Math.max(1, pushed + replies)
  // At first all call the seeds, whose shard needs room for every list; and what crosses lies in a crate as well.
  const shipped = shards === 1 ? 0 : 1 + crossing * underWay
  return 1 + underWay + shipped
}
