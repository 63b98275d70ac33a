/**
 * SWIM: scalable weakly consistent infection-style process group membership (Das, Gupta and Motivala, DSN
 * 2002). In each protocol period a member pings one other. Without a timely ack it sends a ping-req to k
 * others. Without any ack by the end of the period it suspects the target, and declares it dead when the
 * suspicion times out. A member refutes a suspicion by raising its incarnation number, which only it may do:
 * alive in a newer incarnation overrides suspect in an older one. Updates are piggybacked on pings and acks,
 * so the load per member is independent of the cluster size.
 *
 * The `memberlist` dialect follows hashicorp/memberlist 0.6: dedicated gossip, periodic push-pull over
 * streams, dead members kept for a while, and a fallback ping over a stream (`tcpPing`). The three parts of
 * Lifeguard (Dadgar, Phillips and Currey 2017) are the switches `awareness` (LHA-Probe), `dynamicSuspicion`
 * (LHA-Suspicion) and `buddy`. They follow the Lifeguard paper in the `paper` dialect and memberlist's code
 * otherwise. The `serf` dialect is what Serf and Consul run: memberlist plus reconnects
 * (swim/push-pull.ts) and swim/serf.ts.
 *
 * Where the paper is silent: suspects remain ping targets; a ping from an unknown member adds it; a node
 * joins by asking a seed for its list. A deleted member returns only with a newer incarnation than its
 * confirm's (swim/precedence.ts), and is told of that confirm when it pings. A node that has deleted all
 * others forgets them and asks a seed again (in memberlist only an operator can rejoin it). A process starts
 * at incarnation 0, or 1 in memberlist, whatever its predecessor had reached.
 *
 * The paper covers neither name nor address conflicts. For names see swim/name-conflicts.ts and swim/serf.ts.
 * If a process advertises another's address, that node gets its messages and ignores pings not meant for it.
 * The process is then declared dead, hears of it over a stream and refutes, over and over.
 *
 * Assumes that acks arrive in time; swim/limits.ts has the exact conditions.
 *
 * Not guaranteed: that all members agree at any moment; that a healthy member is never suspected, or declared
 * dead if it is slow or cut off beyond the suspicion timeout; that a partition longer than that heals, since
 * dead members are not contacted; that a dead or forgotten member's incarnation never goes back, since a new
 * process may reuse its name. swim/precedence.ts lists memberlist's known gaps.
 */

import { DEAD, LIVE, REMOVED, SUSPECT } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import type { Declaration, Env, Message, Outgoing, Protocol } from '../core/protocol.ts'
import { err, ok } from '../core/result.ts'
import { durationTicks, NEVER, tickIn } from '../core/time/clock.ts'
import { applyUpdate } from './swim/apply-update.ts'
import { at } from './swim/by-member.ts'
import { gossip, nextTickerTick } from './swim/gossip.ts'
import { checkProbeTiming, pushPullScale, retransmitLimit, suspicionBounds } from './swim/limits.ts'
import { isAliveOrSuspect } from './swim/member-list.ts'
import {
  ACK,
  ANYWHERE,
  byStream,
  concatMessages,
  entriesIn,
  GOSSIP,
  garble,
  messageTo,
  NACK,
  NO_MESSAGES,
  PING,
  PING_REQ,
  PUSH_PULL,
  PUSH_PULL_REPLY,
  SWIM_MESSAGES,
  type SwimBody,
  VOTE,
  withPiggyback,
} from './swim/messages.ts'
import { membersByNode } from './swim/name-conflicts.ts'
import {
  advanceProbe,
  beginProbe,
  completeProbe,
  forwardAck,
  handlePingReq,
  sendNacks,
} from './swim/probe.ts'
import {
  forgetDeletedIfAlone,
  joinSeed,
  mergeRemoteState,
  pushPull,
  pushPullReply,
  pushPullRequest,
  reconnect,
} from './swim/push-pull.ts'
import { answerConflictQuery, closeVote, countVote, forceLeave } from './swim/serf.ts'
import {
  SWIM_PARAMETERS,
  SWIM_PRESETS,
  type SwimSettings,
  swimSystemOf,
  usesTcpPackets,
} from './swim/settings.ts'
import { restoreMembers, startMember } from './swim/start.ts'
import { initialSwimState, memberCount, nodeAt, type PlainState, type SwimState } from './swim/state.ts'
import { dueAt, firstDeadline } from './swim/suspicion.ts'
import { accusationUpdate, aliveUpdate, type Update } from './swim/update.ts'

/** Consul's and Serf's name where they have one, else memberlist's. */
const REAL_NAMES: Readonly<Record<string, string>> = {
  roundMs: 'probe_interval',
  probeTimeoutMs: 'probe_timeout',
  indirectChecks: 'IndirectChecks',
  suspicionMult: 'suspicion_mult',
  suspicionMaxMult: 'SuspicionMaxTimeoutMult',
  awarenessMax: 'AwarenessMaxMultiplier',
  retransmitMult: 'retransmit_mult',
  gossipIntervalMs: 'gossip_interval',
  gossipNodes: 'gossip_nodes',
  gossipToDeadMs: 'GossipToTheDeadTime',
  pushPullMs: 'PushPullInterval',
  deadReclaimMs: 'DeadNodeReclaimTime',
  reconnectMs: 'reconnect_interval',
  reconnectTimeoutMs: 'reconnect_timeout',
  leftTimeoutMs: 'tombstone_timeout',
  rejoinMs: 'rejoin_interval',
}

export const swimDeclaration: Declaration<typeof SWIM_PARAMETERS> = {
  name: 'swim',
  parameters: SWIM_PARAMETERS,
  mainParameter(params, nodes) {
    if (!params.suspicion)
      return { name: 'indirectChecks', minimum: 0, maximum: 8, step: 1, suspicionMs: [0, 0] }
    const unitMs = suspicionBounds(nodes, { ...params, suspicionMult: 1 }).minMs
    const { minMs, maxMs, confirmations } = suspicionBounds(nodes, params)
    const suspicionMs = [minMs, confirmations > 0 ? maxMs : minMs] as const
    return { name: 'suspicionMult', minimum: 1, maximum: 10, step: 1, unitMs, suspicionMs }
  },
  holds: MEMBER_LIST,
  stamp: 'incarnation',
  atScale: { maxNodes: 10_000, lists: 'sparse' },
  beliefs: [LIVE, SUSPECT, DEAD, REMOVED],
  partnerPool: ({ targets }) => (targets === 'random' ? 'probed' : null),
  messageKinds: SWIM_MESSAGES,
  probeKinds: { ping: PING, ack: ACK, request: PING_REQ, nack: NACK },
  onlyStreams: usesTcpPackets,
  notes: ['confirmations', 'health', 'conflicts'],
  presets: SWIM_PRESETS,
  systemOf: swimSystemOf,
  realName: (parameter, { dialect }) => (dialect === 'paper' ? undefined : REAL_NAMES[parameter]),
  probesAtRandom: ({ dialect, targets }) => dialect === 'paper' && targets === 'random',
  // Push-pull every thirty periods occasionally spreads a failure by a second route, and the real clusters
  // used for comparison pinged over datagrams only.
  measured: { pushPullMs: 0, tcpPing: false },

  check(params) {
    return params.probeTimeoutMs > params.roundMs
      ? err('out-of-order', { low: 'probeTimeoutMs', high: 'roundMs' })
      : ok(params)
  },

  checkTiming: checkProbeTiming,

  kindsUnder: ({ indirectChecks, awareness, dialect, conflictVote }) => {
    const indirect = indirectChecks === 0 ? [] : awareness ? [PING_REQ, NACK] : [PING_REQ]
    const votes = dialect === 'serf' && conflictVote ? [VOTE] : []
    return [PING, ...indirect, ACK, GOSSIP, PUSH_PULL, PUSH_PULL_REPLY, ...votes].sort((a, b) => a - b)
  },
  canReply: () => true,
  removes: ({ dialect }) => dialect === 'serf',
  streams: ({ dialect }) => dialect !== 'paper',
  // A push-pull is answered on its own connection, and a packet with a new one.
  dialsBack: (params, kind) => usesTcpPackets(params) && kind !== PUSH_PULL_REPLY,
  names: ({ dialect }) => dialect !== 'paper',
}

/** The protocol's behaviour, independent of how its lists are stored. */
const rules: Omit<Protocol<SwimState, typeof SWIM_PARAMETERS>, 'start' | 'resume' | 'members'> = {
  ...swimDeclaration,

  onTick(state, env) {
    const settings = env.params
    closeVote(state, env)
    if (state.quitTick !== undefined) {
      Object.assign(state, { wakeTick: NEVER, sendTick: NEVER })
      return []
    }
    // Before the timers, so that the last member's death and its removal are separate steps.
    if (env.tick >= state.roundTick) forgetDeletedIfAlone(state, settings, env)
    let outgoing = concatMessages(expire(state, settings, env), gossipIfDue(state, settings, env))
    const { probe } = state
    if (probe !== null) outgoing = concatMessages(outgoing, advanceProbe(state, probe, settings, env))
    if (env.tick >= state.roundTick) {
      state.isDue = true
      state.roundTick = env.nextRoundTick
      outgoing = concatMessages(outgoing, joinSeed(state, settings, env))
    }
    if (state.isDue && state.probe === null) {
      state.isDue = false
      outgoing = concatMessages(outgoing, beginProbe(state, settings, env))
    }
    scheduleWake(state, settings, env)
    state.wakeTick = Math.max(state.wakeTick, env.tick + 1)
    state.sendTick = state.wakeTick
    return byTransport(toOthers(outgoing, env), settings)
  },

  onMessage(state, message, env) {
    const settings = env.params
    const body = message.body as SwimBody
    const { address, updates } = body
    if (state.quitTick !== undefined) return []
    if (address >= 0 && address !== at(state.addresses, env.self)) return []
    let outgoing = handleMessage(state, message, settings, env)
    if (message.kind === PUSH_PULL || message.kind === PUSH_PULL_REPLY)
      mergeRemoteState(state, body, settings, env)
    else for (const update of updates) applyUpdate(state, update, settings, env)
    for (const update of updates)
      if (update.word === 'whose')
        outgoing = concatMessages(outgoing, answerConflictQuery(state, update, settings, env))
    scheduleWake(state, settings, env)
    return byTransport(toOthers(outgoing, env), settings)
  },

  onLeave(state, env) {
    const settings = env.params
    const { self } = env
    state.isLeaving = true
    applyUpdate(state, accusationUpdate('dead', self, at(state.incarnations, self), self), settings, env)
    // The leave update is sent as often as any other, and then the process exits. It goes by datagram even
    // with `tcpPackets`: the real process waits for it, but a simulated stream would end with the process.
    const limit = retransmitLimit(settings.retransmitMult, memberCount(state), settings)
    return toOthers(gossip(state, limit, settings, env), env)
  },

  onRemove(state, member, env) {
    if (env.params.dialect === 'serf') forceLeave(state, member, env.params, env)
    return []
  },

  onJoin: (state, through, env) => [pushPullRequest(state, through, ANYWHERE, env.params, env)],

  garble: (body, subject, bit) => garble(body as SwimBody, subject, bit),

  entries: (body) => entriesIn(body as SwimBody),

  timers: ({ suspicions }) => [...suspicions.keys()].flatMap((member) => suspicions.get(member) ?? []),
}

/** Builds the protocol on a storage layout. `stateFor` returns the empty state of a new process. */
export function swimWith<State extends SwimState>(
  stateFor: (env: Env<SwimSettings>) => State,
  members: Protocol<State>['members'],
) {
  return {
    ...rules,
    start: (env: Env<SwimSettings>) => startMember(stateFor(env), env),
    resume(memory: SwimState, env: Env<SwimSettings>) {
      const state = startMember(stateFor(env), env)
      restoreMembers(state, memory, env.params, env)
      return state
    },
    members,
  }
}

// The annotation lets the page, which imports only the declaration, leave the implementation out.
export const swim = /* @__PURE__ */ swimWith<PlainState>(initialSwimState, membersByNode)

/** Handles the message itself. The reply is built before its piggybacked updates are applied. */
function handleMessage(
  state: SwimState,
  message: Message,
  settings: SwimSettings,
  env: Env,
): readonly Outgoing[] {
  const { from, kind } = message
  const body = message.body as SwimBody
  const isFallback = message.transport === 'stream' && !usesTcpPackets(settings)
  switch (kind) {
    case PING: {
      // The ping was meant for an earlier process with another name.
      if (body.target !== env.self) return NO_MESSAGES
      if (isFallback) return [byStream(messageTo(state, from, ACK, { ping: body.ping }, [], settings))]
      const confirm = admitSender(state, from, body, settings, env)
      return [withPiggyback(state, replyTo(message), ACK, { ping: body.ping }, settings, confirm)]
    }
    case PING_REQ:
      return body.target === env.self
        ? NO_MESSAGES
        : handlePingReq(state, replyTo(message), body, settings, env)
    case ACK: {
      if (state.probe?.ping !== body.ping) return forwardAck(state, body.ping, settings, env)
      if (isFallback) {
        state.probe.isReached = true
        return NO_MESSAGES
      }
      completeProbe(state, settings, env)
      return NO_MESSAGES
    }
    case NACK:
      if (state.probe?.ping === body.ping) state.probe.nacks++
      return NO_MESSAGES
    case VOTE:
      countVote(state, body.ping, body.target, env)
      return NO_MESSAGES
    case PUSH_PULL:
      return [pushPullReply(state, from, settings, env)]
    default:
      return NO_MESSAGES
  }
}

function byTransport(outgoing: readonly Outgoing[], settings: SwimSettings): readonly Outgoing[] {
  return usesTcpPackets(settings) ? outgoing.map(byStream) : outgoing
}

/** Drops messages to oneself, which occur when two members share an address. Such a ping gets no ack. */
function toOthers(outgoing: readonly Outgoing[], { nodeIndex }: Env): readonly Outgoing[] {
  for (const { to } of outgoing)
    if (to === nodeIndex) return outgoing.filter((other) => other.to !== nodeIndex)
  return outgoing
}

/** Returns where to reply to a datagram: the address that its sender advertises. */
function replyTo({ from, body }: Message): number {
  const other = nodeAt((body as SwimBody).sender)
  return other < 0 ? from : other
}

/**
 * In the paper's dialect, a ping from an unlisted member counts as its alive. If that is too old to readmit it,
 * returns the confirm for the ack to carry, so that the member takes a newer incarnation.
 */
function admitSender(
  state: SwimState,
  from: number,
  body: SwimBody,
  settings: SwimSettings,
  env: Env,
): readonly Update[] | undefined {
  const isListed = (): boolean => isAliveOrSuspect(at(state.statuses, from))
  if (settings.dialect !== 'paper' || isListed()) return undefined
  applyUpdate(state, aliveUpdate(from, body.incarnation, body.sender, 0), settings, env)
  return isListed() ? undefined : [accusationUpdate('dead', from, at(state.incarnations, from), env.self)]
}

/** Runs all expired timers except the probe's. */
function expire(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { tick, self } = env
  for (const member of dueAt(state.suspicions, tick)) {
    const incarnation = at(state.incarnations, member)
    applyUpdate(state, accusationUpdate('dead', member, incarnation, self), settings, env)
  }
  const outgoing = concatMessages(sendNacks(state, settings, env), reconnect(state, settings, env))
  if (settings.pushPullMs === 0 || tick < state.pushPullTick) return outgoing
  state.pushPullTick = tickIn(settings.pushPullMs * pushPullScale(memberCount(state)), env)
  return concatMessages(outgoing, pushPull(state, settings, env))
}

function gossipIfDue(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { gossipIntervalMs, gossipNodes } = settings
  if (gossipIntervalMs === 0 || env.tick < state.gossipTick) return NO_MESSAGES
  state.gossipTick = nextTickerTick(state.gossipTick, durationTicks(gossipIntervalMs, env), env.tick + 1)
  return gossip(state, gossipNodes, settings, env)
}

/** Schedules the next wake-up: the next protocol period or the earliest timer. */
function scheduleWake(state: SwimState, settings: SwimSettings, env: Env): void {
  const { probe, queue, suspicions, relays, vote } = state
  let first = Math.min(
    state.roundTick,
    state.reconnectTick,
    vote?.endTick ?? NEVER,
    firstDeadline(suspicions),
  )
  if (probe !== null) first = Math.min(first, probe.timeoutTick, probe.endTick)
  for (const { nackTick } of relays) first = Math.min(first, nackTick)
  if (settings.pushPullMs > 0) first = Math.min(first, state.pushPullTick)
  if (settings.gossipIntervalMs > 0 && queue.updates.length > 0) {
    // The ticker was not advanced while the queue was empty.
    state.gossipTick = nextTickerTick(
      state.gossipTick,
      durationTicks(settings.gossipIntervalMs, env),
      env.tick,
    )
    first = Math.min(first, state.gossipTick)
  }
  // A pending period starts its probe as soon as the previous one ends.
  state.wakeTick = state.isDue && probe === null ? env.tick : first
  state.sendTick = state.wakeTick
}
