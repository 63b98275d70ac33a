import { shardRange } from '../../core/shards.ts'
import { type BeliefBlocks, BLOCK_KINDS, OBSERVER_DOWN } from './blocks.ts'
import type { RoundSample } from './column.ts'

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
  let called = 0
  for (const [shard, part] of parts.entries()) {
    const { first, end } = shardRange(shard, nodes, parts.length)
    const renumbered = part.stamps.map((stamp) => stampIndexes.get(stamp))
    up.set(part.up.subarray(first, end), first)
    beliefs.set(part.beliefs.subarray(first, end), first)
    has.set(
      part.has.subarray(first, end).map((index) => renumbered[index] as number),
      first,
    )
    calls.set(part.calls, 2 * called)
    lost.set(part.lost, called)
    called += part.lost.length
  }
  const list = parts.find((part) => part.list !== null)?.list ?? null
  // Sum integers: a sum of fractions would depend on how the nodes are split.
  const pairs = nodes * nodes
  const live = parts.reduce((sum, part) => sum + Math.round(part.live * pairs), 0) / pairs
  const whole = { ...head, up, beliefs, has, stamps, calls, lost, list, live }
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
