/**
 * The gossip round that Cassandra (Gossiper.java) and chitchat (server.rs and lib.rs) share: whom a node
 * contacts, and the three messages of an exchange.
 *
 * Cassandra's request holds only digests, which are not arrivals. The reply brings the counters that the
 * caller lacks, and the caller's acknowledgement those that the peer lacks. So a node that cannot receive is
 * not heard either. chitchat takes its arrivals from the digests themselves, and its acknowledgement carries
 * only application state, of which there is none here.
 */

import { pickSome } from '../../core/math/rng.ts'
import { ABSENT, LIVE } from '../../core/members/belief.ts'
import type { Outgoing } from '../../core/protocol.ts'
import { membersWhere } from '../parts/members-where.ts'
import { countIn, listFor, REPLY, REPLY_ACK, REQUEST } from './messages.ts'
import { isRemoved, type PhiEnv, type PhiState } from './state.ts'

/** An address, a generation and a version; a state adds the count of its application states. */
const CASSANDRA_DIGEST_BYTES = 15
const CASSANDRA_STATE_BYTES = 19
/** A name of nine characters, a generation, an address and three counters. */
const CHITCHAT_DIGEST_BYTES = 50
const HEADER_BYTES = 8

/**
 * Returns the round's contacts: live members, sometimes a failed one, and sometimes a seed. The seed joins up
 * groups that have never met or have forgotten each other.
 */
export function pickContacts(state: PhiState, env: PhiEnv): number[] {
  const { stamps, beliefs } = state
  const { form, fanout } = env.params
  const known = membersWhere(stamps.length, (member) => member !== env.self && stamps[member] !== ABSENT)
  const live = known.filter((member) => beliefs[member] === LIVE)
  const failed = known.filter((member) => beliefs[member] !== LIVE)
  const seeds = env.seeds.filter((seed) => form !== 'cassandra' || !isRemoved(state, seed))
  const partners = pickSome(
    form === 'chitchat' && live.length === 0 ? known : live,
    fanout,
    env.rng('target'),
  )
  const retries = env.rng('gone').below(live.length + 1) < failed.length
  const needsSeed = live.length < seeds.length || !partners.some((member) => seeds.includes(member))
  const callsSeed = needsSeed && (live.length === 0 || env.rng('to seed').below(known.length) < seeds.length)
  return [
    ...partners,
    ...(retries ? pickSome(failed, 1, env.rng('which')) : []),
    ...(callsSeed ? pickSome(seeds, 1, env.rng('seed')) : []),
  ]
}

/** Builds the request that opens an exchange. */
export function digestsFor(to: number, state: PhiState, env: PhiEnv): Outgoing {
  const request = listFor(to, REQUEST, state, env)
  const each = env.params.form === 'cassandra' ? CASSANDRA_DIGEST_BYTES : CHITCHAT_DIGEST_BYTES
  return { ...request, bytes: HEADER_BYTES + each * countIn(request.body as Float64Array) }
}

/** Builds the reply to a request. The body is the whole list, but Cassandra pays only for the differences. */
export function digestReply(to: number, theirs: Float64Array, state: PhiState, env: PhiEnv): Outgoing {
  const reply = { ...digestsFor(to, state, env), kind: REPLY }
  if (env.params.form !== 'cassandra') return reply
  const sent = CASSANDRA_STATE_BYTES * countIn(newerIn(state.stamps, theirs))
  const requested = CASSANDRA_DIGEST_BYTES * countIn(newerIn(theirs, state.stamps))
  return { ...reply, bytes: HEADER_BYTES + sent + requested }
}

/** Builds the acknowledgement of a reply. */
export function replyAck(to: number, theirs: Float64Array, { stamps }: PhiState, env: PhiEnv): Outgoing {
  const body = env.params.form === 'cassandra' ? newerIn(stamps, theirs) : stamps.map(() => ABSENT)
  return { to, kind: REPLY_ACK, body, bytes: HEADER_BYTES + CASSANDRA_STATE_BYTES * countIn(body) }
}

/** chitchat increments its counter for every message too, so its intervals are shorter than a round. */
export function countMessage({ stamps }: PhiState, env: PhiEnv): void {
  const counter = (stamps[env.self] as number) + 1
  // The counter must stay below the next process's generation.
  if (counter < env.generation()) stamps[env.self] = counter
}

function newerIn(list: Float64Array, other: Float64Array): Float64Array {
  return list.map((stamp, member) => (stamp > (other[member] ?? ABSENT) ? stamp : ABSENT))
}
