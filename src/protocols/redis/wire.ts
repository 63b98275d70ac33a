/** What the nodes of a Redis Cluster say to each other, and what it weighs. */
import { SUSPECT } from '../../core/belief.ts'
import { pickSome } from '../../core/dice.ts'
import type { MessageKind, Outgoing } from '../../core/protocol.ts'
import { listed, type RedisEnv, type RedisState } from './state.ts'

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

/** A header names the sender and, bit by bit, the 16,384 slots that it serves. */
const HEADER_BYTES = 2256
const ENTRY_BYTES = 104
const FAIL_BYTES = 40
/** One in ten of the others is spoken of, and three at least. */
const SHARE = 10
const FEWEST = 3
const MS_PER_S = 1000

/** What a message says of a member. */
export interface GossipEntry {
  readonly member: number
  /** What the sender believes of it. */
  readonly belief: number
  /** When it last answered, in whole seconds, as the sender knows. */
  readonly answeredMs: number
}

export interface RedisBody {
  readonly sender: number
  readonly epoch: number
  readonly entries: readonly GossipEntry[]
}

/** A ping, or the answer to one: with it goes news of some others by chance, and of all that the sender doubts. */
export function heartbeat(state: RedisState, to: number, kind: number, env: RedisEnv): Outgoing {
  const others = listed(state, env.self)
  const calm = others.filter((member) => state.beliefs[member] !== SUSPECT)
  const wanted = Math.min(Math.max(FEWEST, Math.floor((others.length + 1) / SHARE)), others.length - 1)
  const some = pickSome(calm, Math.max(0, wanted), env.dice(`news for ${to}`))
  const doubted = others.filter((member) => state.beliefs[member] === SUSPECT)
  const entries = [...some, ...doubted].map((member) => entryOf(state, member))
  const bytes = HEADER_BYTES + ENTRY_BYTES * entries.length
  return { to, kind, body: bodyOf(state, env.self, entries), bytes, transport: 'stream' }
}

/** The verdict on a member, to everyone in the list. */
export function verdict(state: RedisState, member: number, { self }: RedisEnv): Outgoing[] {
  const body = bodyOf(state, self, [entryOf(state, member)])
  const bytes = HEADER_BYTES + FAIL_BYTES
  return listed(state, self).map((to) => ({ to, kind: FAIL, body, bytes, transport: 'stream' }))
}

function bodyOf({ stamps }: RedisState, sender: number, entries: readonly GossipEntry[]): RedisBody {
  return { sender, epoch: stamps[sender] as number, entries }
}

function entryOf({ beliefs, answeredMs }: RedisState, member: number): GossipEntry {
  const heardMs = Math.floor((answeredMs[member] as number) / MS_PER_S) * MS_PER_S
  return { member, belief: beliefs[member] as number, answeredMs: heardMs }
}
