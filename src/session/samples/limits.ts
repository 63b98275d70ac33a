/** Which scenarios can run as a large cluster, and estimates of their memory use. */

import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { AtScale } from '../../sim/core/protocol.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { PAGE, pagesFor } from '../../sim/protocols/compact/lists.ts'
import { declarationNamed } from '../../sim/protocols/registry.ts'

/** What the page knows about the machine. */
export interface Device {
  readonly cores: number
  readonly isPhone: boolean
  /** Overrides the number of workers for a large cluster. */
  readonly workers?: number | undefined
}

export const MAX_NODES = 10_000
export const MAX_WORKERS = 4
/** Phones have less memory, and their users wait less. */
const MAX_NODES_ON_PHONES = 1024

type Named = Pick<Scenario, 'protocol'>

export function atScaleOf({ protocol }: Named): AtScale | undefined {
  return declarationNamed(protocol)?.atScale
}

/** Whether the nodes store only their differences, so that the memory grows with the failures and joins. */
export function hasSparseLists(scenario: Named): boolean {
  return atScaleOf(scenario)?.lists === 'sparse'
}

/** Extends the registry of the traced engine to the large clusters that this device can run. */
export function withLargeClusters(traced: Registry, device: Device): Registry {
  const check = (scenario: Scenario): Result<Scenario> => {
    const { nodes, params, code } = scenario
    const maximum = traced.maximumNodes
    if (nodes <= maximum) return ok(scenario)
    // Scripted nodes keep full member lists, which do not fit in memory for thousands.
    if (code !== undefined) return err('too-large-for-script', { maximum })
    if (params.spread === 'broadcast') return err('too-large-for-broadcast', { maximum })
    const limit = atScaleOf(scenario)?.maxNodes ?? maximum
    if (nodes > limit) return err('too-large-for-protocol', { maximum: limit })
    return device.isPhone && nodes > MAX_NODES_ON_PHONES
      ? err('too-large-for-device', { maximum: MAX_NODES_ON_PHONES })
      : ok(scenario)
  }
  return { ...traced, maximumNodes: MAX_NODES, check }
}

/**
 * Returns the number of workers for a large cluster, leaving one core for the page. Only sparse lists gain from
 * several: full ones take as long to transfer as to merge, and need more memory.
 */
export function workersOn({ cores, isPhone, workers }: Device, scenario: Named): number {
  return workers ?? (hasSparseLists(scenario) && !isPhone ? Math.max(1, Math.min(MAX_WORKERS, cores - 1)) : 1)
}

/** A link or file that needs more memory than this asks first. */
const CONFIRM_ABOVE_MEGABYTES = 256

/** Returns the memory that a scenario needs, in MB, if that is enough to ask the user first; otherwise null. */
export function megabytesToConfirm(scenario: Scenario, traced: Registry, device: Device): number | null {
  if (scenario.nodes <= traced.maximumNodes) return null
  const megabytes = estimateMegabytes(scenario.nodes, scenario, workersOn(device, scenario))
  return megabytes > CONFIRM_ABOVE_MEGABYTES ? megabytes : null
}

// The memory figures are fitted to Chromium: `npm run bench -- --only large-shards`.

const MEGABYTE = 1_000_000
/**
 * Apart from its lists, a thread's memory is mostly garbage, which grows roughly with the square root of its
 * nodes.
 */
const THREAD = { leastMegabytes: 34, megabytesPerRoot: 1.2 }
/** These figures hold after one failure; thousands of failures take far more. */
const SPARSE = { threadMegabytes: 48, nodeMegabytes: 0.018 }
/** Bytes per pair of nodes in full lists and in-flight messages. */
const BYTES_PER_PAIR = 32
/** The share of a round's replies in flight at once, with the default latencies. */
const REPLIES_UNDER_WAY = 0.8

/** Returns the estimate in MB for a node count and a worker count. */
export function estimateMegabytes(
  nodes: number,
  { protocol, params }: { readonly protocol: string; readonly params: Params },
  shards = 1,
): number {
  const lists = atScaleOf({ protocol })?.lists
  if (lists === 'sparse') return Math.round(shards * SPARSE.threadMegabytes + nodes * SPARSE.nodeMegabytes)
  // A single entry leaves so little garbage that more threads need no more memory for it.
  const root = Math.sqrt(lists === 'single' ? nodes : nodes * shards)
  const threads = Math.max(shards * THREAD.leastMegabytes, root * THREAD.megabytesPerRoot)
  if (lists === 'single') return Math.round(threads)
  // `pagesFor` allows for two lists per node.
  const bytes =
    lists === 'full'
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
