/** Redis Cluster's bus messages and their sizes. */

import { pickSome } from '../../core/math/rng.ts'
import { REMOVED, SUSPECT } from '../../core/members/belief.ts'
import type { MessageKind, Outgoing } from '../../core/protocol.ts'
import { blacklistTtlMs, listedPeers, type RedisEnv, type RedisState } from './state.ts'

export const MEET = 0
export const PING = 1
export const PONG = 2
export const FAIL = 3

export const REDIS_MESSAGES: readonly MessageKind[] = [
  { name: 'meet', shape: 'ask', letter: 'M' },
  { name: 'ping', shape: 'ask', letter: 'P' },
  { name: 'ack', shape: 'answer', letter: 'A' },
  { name: 'fail', shape: 'letter', letter: 'F' },
]

/** The header includes the sender's name and a bitmap of the 16,384 slots. */
const HEADER_BYTES = 2256
const ENTRY_BYTES = 104
const FAIL_BYTES = 40
/** The extensions that 7.2 added: the sender's shard, and one for each member on its blacklist. */
const SHARD_BYTES = 48
const FORGOTTEN_BYTES = 56
/** A message gossips about a tenth of the members, and at least three. */
const SHARE = 10
const MIN_GOSSIP_ENTRIES = 3
const MS_PER_S = 1000

/** One entry of a message's gossip section. */
export interface GossipEntry {
  readonly member: number
  /** The sender's belief about the member. */
  readonly belief: number
  /** The member's last pong known to the sender, rounded down to whole seconds. */
  readonly answeredMs: number
}

/** A member on the sender's blacklist. */
export interface ForgottenEntry {
  readonly member: number
  readonly belief: typeof REMOVED
  /** How much longer it stays there. */
  readonly ttlMs: number
}

export interface RedisBody {
  readonly sender: number
  readonly epoch: number
  readonly entries: readonly (GossipEntry | ForgottenEntry)[]
}

/** Builds a ping, pong or meet. It gossips about some random members and all that are flagged PFAIL. */
export function heartbeatMessage(state: RedisState, to: number, kind: number, env: RedisEnv): Outgoing {
  const others = listedPeers(state, env.self)
  const isOld = env.params.redisVersion === 'v7.0'
  // 7.0 also spends entries on the receiver, which ignores them.
  const unflagged = others.filter((member) => state.beliefs[member] !== SUSPECT && (isOld || member !== to))
  const count = Math.min(
    Math.max(MIN_GOSSIP_ENTRIES, Math.floor((others.length + 1) / SHARE)),
    others.length - 1,
  )
  const some = pickSome(unflagged, Math.max(0, count), env.rng(`news for ${to}`))
  const flagged = others.filter((member) => state.beliefs[member] === SUSPECT)
  const entries = [...some, ...flagged].map((member) => entryOf(state, member))
  const forgotten = isOld ? [] : forgottenEntries(state, env)
  const extensionBytes = isOld ? 0 : SHARD_BYTES + FORGOTTEN_BYTES * forgotten.length
  const bytes = HEADER_BYTES + ENTRY_BYTES * entries.length + extensionBytes
  return { to, kind, body: bodyOf(state, env.self, [...entries, ...forgotten]), bytes, transport: 'stream' }
}

function forgottenEntries(state: RedisState, env: RedisEnv): ForgottenEntry[] {
  const entries: ForgottenEntry[] = []
  for (let at = state.beliefs.indexOf(REMOVED); at >= 0; at = state.beliefs.indexOf(REMOVED, at + 1)) {
    const ttlMs = blacklistTtlMs(state, at, env)
    if (ttlMs > 0) entries.push({ member: at, belief: REMOVED, ttlMs })
  }
  return entries
}

/** Builds the FAIL broadcast for a member. */
export function failBroadcast(state: RedisState, member: number, { self }: RedisEnv): Outgoing[] {
  const body = bodyOf(state, self, [entryOf(state, member)])
  const bytes = HEADER_BYTES + FAIL_BYTES
  return listedPeers(state, self).map((to) => ({ to, kind: FAIL, body, bytes, transport: 'stream' }))
}

function bodyOf({ stamps }: RedisState, sender: number, entries: RedisBody['entries']): RedisBody {
  return { sender, epoch: stamps[sender] as number, entries }
}

function entryOf({ beliefs, answeredMs }: RedisState, member: number): GossipEntry {
  const heardMs = Math.floor((answeredMs[member] as number) / MS_PER_S) * MS_PER_S
  return { member, belief: beliefs[member] as number, answeredMs: heardMs }
}
