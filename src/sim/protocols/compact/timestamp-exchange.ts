/** Sends and merges the compact timestamp lists of large clusters. */

import { pickIndexes, pickSome } from '../../core/math/rng.ts'
import { REMOVED, UNKNOWN } from '../../core/members/belief.ts'
import type { Outgoing } from '../../core/protocol.ts'
import { flipBit } from '../../core/records/event.ts'
import { EXTRA_PARTNER } from '../parts/partners.ts'
import { BYTES_PER_ENTRY, neighboursToCall, PUSH, REPLY, REQUEST } from '../timestamps.ts'
import type { Lists } from './lists.ts'
import type { Beliefs, CompactEnv, CompactState } from './timestamp-beliefs.ts'
import { type Ranks, REMOVED_RANK } from './timestamp-ranks.ts'

/** A message body that holds only the sender's own timestamp. */
interface Introduction {
  readonly member: number
  readonly stampMs: number
}

interface SentList<Body = number> {
  readonly body: Body
  readonly bytes: number
}

export interface Sender {
  /** Starts a round: sends the list or, in pull mode, only the node's own timestamp. */
  begin(state: CompactState, env: CompactEnv): readonly Outgoing[]
  /** Returns the reply to a request. */
  reply(to: number, env: CompactEnv): Outgoing
  /** Discards the snapshot of a restarting node. */
  forget(node: number): void
}

interface Options {
  readonly lists: Lists
  readonly ranks: Ranks
  readonly beliefs: Beliefs
  /** The lists in use besides the nodes' own and those in flight. */
  readonly held: Set<number>
  /** A list for temporary results. */
  readonly scratch: number
  oldestFor(ms: number): number
}

export function createSender({ lists, ranks, beliefs, held, scratch, oldestFor }: Options): Sender {
  /** By node: the list as of the round's start, if replies are to carry that. */
  const snapshots = new Map<number, SentList>()

  const forget = (node: number): void => {
    held.delete(snapshots.get(node)?.body ?? -1)
    snapshots.delete(node)
  }
  const remember = (node: number, sent: SentList): void => {
    forget(node)
    snapshots.set(node, sent)
    held.add(sent.body)
  }

  /** Copies the node's list into `to`, without the entries that are stale by its clock. */
  const copyLive = ({ nodeIndex, clockMs, params }: CompactEnv, to: number): SentList => {
    let entries = lists.copy(nodeIndex, to, oldestFor(clockMs - params.tFailMs))
    if (lists.get(to, nodeIndex) === 0) {
      lists.set(to, nodeIndex, lists.get(nodeIndex, nodeIndex))
      entries++
    }
    return { body: to, bytes: entries * BYTES_PER_ENTRY }
  }
  const introduce = ({ nodeIndex }: CompactEnv): SentList<Introduction> => {
    const stampMs = ranks.stampMsOf(nodeIndex, lists.get(nodeIndex, nodeIndex))
    return { body: { member: nodeIndex, stampMs }, bytes: BYTES_PER_ENTRY }
  }

  /** Picks `count` members of a live list, apart from some of them. */
  const pickLive = (live: SentList, except: readonly number[], count: number, env: CompactEnv): number[] => {
    const list = lists.at(live.body)
    const saved = except.map((member) => list[member] as number)
    for (const member of except) list[member] = 0
    const indexes = pickIndexes(live.bytes / BYTES_PER_ENTRY - except.length, count, env.rng(EXTRA_PARTNER))
    const picked = indexes.map((before) => lists.nth(live.body, before))
    except.forEach((member, at) => {
      list[member] = saved[at] as number
    })
    return picked
  }

  /** Makes the choice of `pickPartners`, among the live members and the seeds that the node does not list. */
  const pickTargets = ({ joinEndMs }: CompactState, live: SentList, env: CompactEnv): readonly number[] => {
    const { nodeIndex, nodes, clockMs, params, seeds } = env
    if (params.topology !== 'full') return neighboursToCall(params, env)
    const unlistedSeeds = seeds.filter((seed) => {
      const belief = beliefs.of(nodeIndex, seed, clockMs, params)
      return belief === UNKNOWN || belief === REMOVED
    })
    const count = live.bytes / BYTES_PER_ENTRY - 1 + unlistedSeeds.length
    if (count === 0) return pickSome(seeds, 1, env.rng('seed'))
    const indexes =
      params.spread === 'broadcast'
        ? Array.from({ length: count }, (_, before) => before)
        : pickIndexes(count, params.fanout, env.rng('target'))
    // In a converged cluster every other member is a candidate, so the list need not be scanned.
    if (live.bytes === nodes * BYTES_PER_ENTRY && unlistedSeeds.length === 0)
      return indexes.map((index) => (index < nodeIndex ? index : index + 1))
    const list = lists.at(live.body)
    const own = list[nodeIndex] as number
    list[nodeIndex] = 0
    for (const seed of unlistedSeeds) list[seed] = REMOVED_RANK
    const selected = indexes.map((before) => lists.nth(live.body, before))
    for (const seed of unlistedSeeds) list[seed] = 0
    list[nodeIndex] = own
    const selectedLive = selected.filter((member) => !unlistedSeeds.includes(member))
    const retries = selected.length - selectedLive.length
    if (retries === 0 || env.monotonicMs <= joinEndMs) return selected
    return [...selected, ...pickLive(live, [nodeIndex, ...selectedLive], retries, env)]
  }

  return {
    forget,
    begin(state, env) {
      const { exchange, snapshot } = env.params
      const live = copyLive(env, exchange === 'pull' && !snapshot ? scratch : lists.take())
      state.live = live.bytes / BYTES_PER_ENTRY
      if (snapshot) remember(env.nodeIndex, live)
      const kind = exchange === 'push' ? PUSH : REQUEST
      const sent = exchange === 'pull' ? introduce(env) : live
      return pickTargets(state, live, env).map((to) => ({ to, kind, ...sent }))
    },
    reply: (to, env) => ({
      to,
      kind: REPLY,
      ...(snapshots.get(env.nodeIndex) ?? copyLive(env, lists.take())),
    }),
  }
}

// Merges a received list or single timestamp.

/** The id of an in-flight list, or the sender's own timestamp. */
export type CompactBody = number | Introduction

export interface Merger {
  /** Merges by maximum, skipping entries that are stale or too far ahead by the receiver's clock. */
  merge(body: CompactBody, env: CompactEnv): void
  /** Returns the body with one bit of the subject's timestamp flipped. */
  garble(body: CompactBody, subject: number, bit: number): CompactBody
}

/**
 * `scratch` is a list for temporary results; `oldestFor` returns the lowest ranks that are not older than a
 * time.
 */
export function createMerger(
  lists: Lists,
  ranks: Ranks,
  scratch: number,
  oldestFor: (ms: number) => number,
): Merger {
  const listOf = ({ member, stampMs }: Introduction): number => {
    const rank = ranks.rankOf(member, stampMs)
    lists.at(scratch).fill(0)
    lists.set(scratch, member, rank)
    return scratch
  }
  const withoutFuture = (list: number, newestMs: number): number => {
    const entries = lists.at(scratch)
    entries.set(lists.at(list))
    for (let member = 0; member < entries.length; member++)
      if ((entries[member] as number) >= ranks.boundOf(member, newestMs + 1)) entries[member] = 0
    return scratch
  }
  return {
    merge(body, { nodeIndex, clockMs, params }) {
      const { tFailMs, maxFutureMs } = params
      const list = typeof body === 'number' ? body : listOf(body)
      const received = maxFutureMs > 0 ? withoutFuture(list, clockMs + maxFutureMs) : list
      const own = lists.get(nodeIndex, nodeIndex)
      lists.merge(nodeIndex, received, oldestFor(clockMs - tFailMs))
      lists.set(nodeIndex, nodeIndex, own)
    },
    garble(body, subject, bit) {
      if (typeof body !== 'number')
        return body.member === subject ? { ...body, stampMs: flipBit(body.stampMs, bit) } : body
      const rank = lists.get(body, subject)
      if (rank === 0) return body
      const flipped = ranks.rankOf(subject, flipBit(ranks.stampMsOf(subject, rank), bit))
      const copy = lists.take()
      lists.at(copy).set(lists.at(body))
      lists.set(copy, subject, flipped)
      return copy
    },
  }
}
