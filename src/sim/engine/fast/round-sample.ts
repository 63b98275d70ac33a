/** Round samples: what every node of a large cluster believes about one member at the end of a round. */
import { ABSENT, UNKNOWN } from '../../core/members/belief.ts'
import type { RoundSample } from '../../core/records/round-sample.ts'
import { type BeliefBlocks, BLOCK_KINDS, OBSERVER_DOWN } from '../../core/records/round-sample.ts'
import { shardRange } from '../../core/shards.ts'
import type { FastNodeReader } from './fast-roster.ts'

/** The messages sent in a round: (sender, receiver) pairs, and whether each was dropped. */
export interface RoundSends {
  readonly calls: number[]
  readonly lost: number[]
}

const NO_SENDS: RoundSends = { calls: [], lost: [] }

export interface SampledNodes {
  /** By node; null where it is down. */
  readonly hosts: readonly (Pick<FastNodeReader, 'members' | 'summarize'> | null)[]
}

/** The nodes before they start, as in a trace's first frame: up, apart from late joiners, and with empty lists. */
export function unstartedNodes(nodes: number, absent: Iterable<number>): SampledNodes {
  const hosts: SampledNodes['hosts'][number][] = Array(nodes).fill({
    members: () => ({
      stamps: new Float64Array(nodes).fill(ABSENT),
      beliefs: new Uint8Array(nodes).fill(UNKNOWN),
    }),
    summarize: () => ({ belief: UNKNOWN, stamp: ABSENT, live: 0 }),
  })
  for (const node of absent) hosts[node] = null
  return { hosts }
}

/** Reads a round sample from the nodes. */
export function readRoundSample(
  { hosts }: SampledNodes,
  member: number,
  round: number,
  close: number | null = null,
  sends: RoundSends = NO_SENDS,
): RoundSample {
  const nodes = hosts.length
  const up = new Uint8Array(nodes)
  const beliefs = new Uint8Array(nodes).fill(UNKNOWN)
  const known = new Float64Array(nodes).fill(ABSENT)
  let live = 0
  let spreaders: number | null = null
  hosts.forEach((host, node) => {
    if (!host) return
    const summarize = host.summarize(member)
    live += summarize.live
    if (summarize.spreads !== undefined) spreaders = (spreaders ?? 0) + Number(summarize.spreads)
    up[node] = 1
    beliefs[node] = summarize.belief
    known[node] = summarize.stamp
  })
  const stamps = [...new Set([ABSENT, ...known])].sort((a, b) => a - b)
  const stampIndexes = new Map(stamps.map((stamp, index) => [stamp, index]))
  const has = Uint16Array.from(known, (stamp) => stampIndexes.get(stamp) as number)
  return {
    round,
    member,
    up,
    beliefs,
    has,
    stamps,
    ...bySender(sends, nodes),
    close,
    ...listOf(hosts[close ?? -1]),
    live: live / (nodes * nodes),
    ...(spreaders !== null && { spreaders }),
  }
}

/**
 * Sorts by sender so that the order does not depend on the shard count. A counting sort, since there are tens
 * of thousands.
 */
function bySender(sends: RoundSends, nodes: number): Pick<RoundSample, 'calls' | 'lost'> {
  const [calls, lost] = [new Uint16Array(sends.calls.length), new Uint8Array(sends.lost.length)]
  const ends = new Uint32Array(nodes)
  for (let call = 0; call < lost.length; call++) {
    const from = sends.calls[2 * call] as number
    ends[from] = (ends[from] as number) + 1
  }
  for (let node = 1; node < nodes; node++) (ends[node] as number) += ends[node - 1] as number
  for (let call = lost.length - 1; call >= 0; call--) {
    const from = sends.calls[2 * call] as number
    const index = (ends[from] as number) - 1
    ends[from] = index
    calls[2 * index] = from
    calls[2 * index + 1] = sends.calls[2 * call + 1] as number
    lost[index] = sends.lost[call] as number
  }
  return { calls, lost }
}

function listOf(host: SampledNodes['hosts'][number] | undefined): Pick<RoundSample, 'list' | 'listStamps'> {
  if (!host) return { list: null }
  const { beliefs, stamps } = host.members()
  return { list: Uint8Array.from(beliefs), listStamps: Float64Array.from(stamps) }
}

/**
 * Combines the samples of all shards, in shard order, into the one that a single thread would have read. Each
 * shard reports the other shards' nodes as down.
 */
export function joinRoundSamples(parts: readonly RoundSample[]): RoundSample {
  const head = parts[0] as RoundSample
  if (parts.length === 1) return head
  const nodes = head.up.length
  const stamps = [...new Set(parts.flatMap((part) => part.stamps))].sort((a, b) => a - b)
  const stampIndexes = new Map(stamps.map((stamp, index) => [stamp, index]))
  const [up, beliefs, has] = [new Uint8Array(nodes), new Uint8Array(nodes), new Uint16Array(nodes)]
  const lost = new Uint8Array(parts.reduce((count, part) => count + part.lost.length, 0))
  const calls = new Uint16Array(2 * lost.length)
  const beliefsAtKill = head.beliefsAtKill && new Uint8Array(nodes)
  let called = 0
  for (const [shard, part] of parts.entries()) {
    const { first, end } = shardRange(shard, nodes, parts.length)
    const renumbered = part.stamps.map((stamp) => stampIndexes.get(stamp))
    up.set(part.up.subarray(first, end), first)
    beliefs.set(part.beliefs.subarray(first, end), first)
    beliefsAtKill?.set(part.beliefsAtKill?.subarray(first, end) ?? [], first)
    has.set(
      part.has.subarray(first, end).map((index) => renumbered[index] as number),
      first,
    )
    calls.set(part.calls, 2 * called)
    lost.set(part.lost, called)
    called += part.lost.length
  }
  // Only the shard that runs the selected node has its list.
  const owner = parts.find((part) => part.list !== null) ?? head
  // Sum integers: a sum of fractions would depend on how the nodes are split.
  const pairs = nodes * nodes
  const live = parts.reduce((sum, part) => sum + Math.round(part.live * pairs), 0) / pairs
  const counts = parts.flatMap((part) => part.spreaders ?? [])
  const spreaders = counts.length > 0 && { spreaders: counts.reduce((sum, count) => sum + count) }
  const whole = {
    ...owner,
    up,
    beliefs,
    has,
    stamps,
    calls,
    lost,
    live,
    ...spreaders,
    ...(beliefsAtKill && { beliefsAtKill }),
  }
  const blocks = parts.flatMap((part) => part.blocks ?? [])
  return blocks.length === 0 ? whole : { ...whole, blocks: blocks.reduce(joinBlocks) }
}

/** An observer is down only if both shards report it as down. */
function joinBlocks(one: BeliefBlocks, other: BeliefBlocks): BeliefBlocks {
  return {
    ...one,
    counts: one.counts.map(
      (count, at) =>
        count + (other.counts[at] as number) - (at % BLOCK_KINDS === OBSERVER_DOWN ? one.asked : 0),
    ),
    pairs: one.pairs.map((kind, at) => (kind === OBSERVER_DOWN ? (other.pairs[at] as number) : kind)),
  }
}
