/**
 * Redis Cluster (Sanfilippo 2011–; as in redis-server 7.0): the one widespread failure detector that votes. Each second a
 * node pings somebody, and besides whoever has been silent for half of cluster-node-timeout. A ping that stays unanswered
 * for all of it makes a member *possibly failing* (PFAIL), which is one node's doubt and decides nothing. Doubts travel
 * with every ping and answer; whoever doubts a member itself and has heard the same of it from so many masters that they
 * are most of them, takes it for *failing* (FAIL) and tells everyone at once.
 *
 * So a minority that is cut off doubts everybody and condemns nobody, while most of the cluster goes on without it: two
 * halves can never both decide. The price is that without most masters nobody is ever found dead.
 *
 * Every node here is a master that serves slots, and so has a vote. Its epoch, which makes its word on slots newer than
 * another's, changes in failovers only; there are none here. Whoever is in the list is believed in whom it names, with
 * what it says of them: so a newcomer knows at once who has failed. A stranger gets in by introducing itself (CLUSTER
 * MEET) or by the word of a member, and by nothing else that it says. Its bus runs over TCP; here each message opens a
 * stream of its own, while Redis keeps one for each pair of nodes, so that ours are a little slower. All times are
 * readings of the time of day, as in Redis itself: who sets a clock forward by more than the time-out makes its node
 * doubt everybody for a moment.
 *
 * Not built: a new name for a process that has lost its nodes.conf, under which the old one stays failed for good; two
 * processes with one name, which a copied nodes.conf makes. To the others of five servers they were one member whose
 * address changed about once a second, so that the death of one was noticed by nobody.
 *
 * Not promised: that all hold the same verdict at any time; that one who answers again is taken back before two time-outs
 * have passed since the verdict; that a node which found nobody within its first time-out ever calls again by itself.
 */
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT } from '../core/belief.ts'
import { good } from '../core/problem.ts'
import type { Declaration, Message, Outgoing, Protocol } from '../core/protocol.ts'
import { forget, isBanned } from './redis/forget.ts'
import { hearAgain, lookAfterLinks, lookTicks, pingSomebody } from './redis/links.ts'
import {
  CALLED,
  enlist,
  freshState,
  isListed,
  REDIS_PARAMETERS,
  type RedisEnv,
  type RedisState,
  recallNodes,
  TO_MEET,
} from './redis/state.ts'
import { acquit, condemn, hearReport } from './redis/vote.ts'
import {
  FAIL,
  type GossipEntry,
  heartbeat,
  MEET,
  PONG,
  REDIS_MESSAGES,
  type RedisBody,
} from './redis/wire.ts'

/** A clock may be so much ahead and its owner's word still be taken. */
const TOLERANCE_MS = 500

export const redisDeclaration: Declaration<typeof REDIS_PARAMETERS> = {
  name: 'redis',
  parameters: REDIS_PARAMETERS,
  stamp: 'incarnation',
  beliefs: [LIVE, SUSPECT, DEAD, REMOVED],
  messageKinds: REDIS_MESSAGES,
  notes: ['confirmations'],
  evidence: 'reports',
  presets: [
    { name: 'standard', params: {} },
    { name: 'impatient', params: { nodeTimeoutMs: 2000 } },
  ],
  check: good,
  answers: () => true,
  removes: () => true,
}

export const redis: Protocol<RedisState, typeof REDIS_PARAMETERS> = {
  ...redisDeclaration,

  start: freshState,
  resume: recallNodes,

  onTick(state, env) {
    // Redis reads its sockets before it runs its timers: whoever was stopped hears first what came meanwhile.
    if (!state.isBehind && isLate(state, env)) {
      Object.assign(state, { isBehind: true, wakeTick: env.tick + 1, sendTick: env.tick + 1 })
      return []
    }
    const outgoing: Outgoing[] = []
    if (env.tick >= state.roundTick) {
      state.roundTick = env.nextRoundTick
      outgoing.push(...pingSomebody(state, env))
    }
    outgoing.push(...lookAfterLinks(state, env))
    Object.assign(state, { isBehind: false, lookedMs: env.clockMs })
    plan(state, env.tick + lookTicks(env))
    return outgoing
  },

  onMessage(state, message, env) {
    const { sender, epoch, entries } = message.body as RedisBody
    const answers =
      message.kind === PONG || message.kind === FAIL ? [] : [heartbeat(state, sender, PONG, env)]
    if (!isListed(state, sender)) {
      greet(state, message, env)
      return answers
    }
    if (message.kind === PONG) welcome(state, sender, env)
    hearAgain(state, sender, env)
    state.stamps[sender] = Math.max(epoch, state.stamps[sender] as number)
    return [...answers, ...entries.flatMap((entry) => hear(state, sender, entry, message, env))]
  },

  onRemove(state, member, env) {
    if (isListed(state, member)) forget(state, member, env)
    return []
  },

  // CLUSTER MEET: the next look at its links finds one to a stranger.
  onJoin(state, through) {
    if (!isListed(state, through)) state.met[through] = TO_MEET
    return []
  },

  entries: (body) =>
    (body as RedisBody).entries.map(({ member, belief }) => ({ member, stamp: ABSENT, belief })),

  members: (state) => state,
}

/**
 * A stranger calls or answers. Who introduces itself is called back, whatever an operator has said before; who was called
 * and answers is in the list. What it says of itself and others counts from its next word on.
 */
function greet(state: RedisState, { kind, body }: Message, env: RedisEnv): void {
  const { sender } = body as RedisBody
  if (kind === MEET && state.met[sender] === 0) state.met[sender] = CALLED
  if (kind !== PONG || state.met[sender] === 0) return
  enlist(state, sender, LIVE)
  welcome(state, sender, env)
}

/** A member has answered. */
function welcome(state: RedisState, member: number, env: RedisEnv): void {
  state.answeredMs[member] = env.clockMs
  state.pingedMs[member] = Number.NEGATIVE_INFINITY
  acquit(state, member, env)
}

/** What one in the list says of somebody. */
function hear(
  state: RedisState,
  by: number,
  { member, belief, answeredMs }: GossipEntry,
  { kind }: Message,
  env: RedisEnv,
): Outgoing[] {
  if (member === env.self) return []
  if (!isListed(state, member)) {
    if (kind !== FAIL && !isBanned(state, member, env)) enlist(state, member, belief)
    return []
  }
  if (kind === FAIL) {
    if (state.beliefs[member] !== DEAD) condemn(state, member, env)
    return []
  }
  const fails = belief !== LIVE
  const isTrusted =
    !fails && state.pingedMs[member] === Number.NEGATIVE_INFINITY && state.reports[member]?.length === 0
  // Whoever answered somebody else a moment ago need not be asked again so soon.
  if (isTrusted && answeredMs <= env.clockMs + TOLERANCE_MS)
    state.answeredMs[member] = Math.max(answeredMs, state.answeredMs[member] as number)
  return hearReport(state, member, by, fails, env)
}

function isLate({ lookedMs }: RedisState, env: RedisEnv): boolean {
  const { roundMs, ticksPerRound } = env.params
  return env.clockMs - lookedMs > (2 * lookTicks(env) * roundMs) / ticksPerRound
}

function plan(state: RedisState, tick: number): void {
  state.wakeTick = Math.min(tick, state.roundTick)
  state.sendTick = state.wakeTick
}
