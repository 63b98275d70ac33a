/**
 * The φ accrual protocol's messages. Bodies are arrays by member index: all counters, the sender's own, or
 * tombstones.
 */

import { ABSENT } from '../../core/members/belief.ts'
import type { MessageKind, Outgoing } from '../../core/protocol.ts'
import { membersWhere } from '../parts/members-where.ts'
import { isShared, type PhiEnv, type PhiState } from './state.ts'

export const LIST = 0
export const REQUEST = 1
export const REPLY = 2
export const BEAT = 3
export const FAREWELL = 4
export const ECHO = 5
export const ECHO_REPLY = 6
export const REMOVAL = 7
export const BEAT_REQUEST = 8
export const BEAT_REPLY = 9
export const REPLY_ACK = 10

export const PHI_MESSAGES: readonly MessageKind[] = [
  { name: 'push', shape: 'letter', letter: 'L' },
  { name: 'request', shape: 'ask', letter: 'Q' },
  { name: 'reply', shape: 'answer', letter: 'A' },
  { name: 'beat', shape: 'letter', letter: 'B' },
  { name: 'farewell', shape: 'letter', letter: 'F' },
  { name: 'echo', shape: 'ask', letter: 'E' },
  { name: 'echo-reply', shape: 'answer', letter: 'O' },
  { name: 'removal', shape: 'letter', letter: 'R' },
  { name: 'beat-request', shape: 'ask', letter: 'H' },
  { name: 'beat-reply', shape: 'answer', letter: 'P' },
  { name: 'reply-ack', shape: 'answer', letter: 'K' },
]

const NOTHING = new Float64Array(0)
const ECHO_BYTES = 8
const BYTES_PER_ENTRY = 8

/** Builds an echo or an echo reply. */
export function echoTo(to: number, kind: typeof ECHO | typeof ECHO_REPLY): Outgoing {
  return { to, kind, body: NOTHING, bytes: ECHO_BYTES }
}

/** Builds a gossip message, leaving out the members that are no longer shared. */
export function listFor(to: number, kind: number, state: PhiState, env: PhiEnv): Outgoing {
  const body = state.stamps.map((stamp, member) => (isShared(state, member, env) ? stamp : ABSENT))
  return { to, kind, body, bytes: bytesOf(body) }
}

/** Builds a message that carries only the sender's counter. */
export function ownCounterFor(to: number, kind: number, { stamps }: PhiState, { self }: PhiEnv): Outgoing {
  const body = new Float64Array(stamps.length).fill(ABSENT)
  body[self] = stamps[self] as number
  return { to, kind, body, bytes: BYTES_PER_ENTRY }
}

/** Builds a direct heartbeat to every known member. */
export function directHeartbeats(state: PhiState, env: PhiEnv): Outgoing[] {
  const { stamps } = state
  const beat = ownCounterFor(env.self, BEAT, state, env)
  const known = membersWhere(stamps.length, (member) => member !== env.self && stamps[member] !== ABSENT)
  return known.map((to) => ({ ...beat, to }))
}

/** Builds the tombstone list for a node that still gossips a removed member. */
export function removalsFor(to: number, { removals }: PhiState): Outgoing {
  return { to, kind: REMOVAL, body: removals.slice(), bytes: bytesOf(removals) }
}

function bytesOf(list: Float64Array): number {
  return BYTES_PER_ENTRY * countIn(list)
}

/** Counts the members that a list mentions. */
export function countIn(list: Float64Array): number {
  return list.reduce((sum, stamp) => sum + (stamp === ABSENT ? 0 : 1), 0)
}
