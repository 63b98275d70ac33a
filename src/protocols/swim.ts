/**
 * SWIM: scalable, weakly consistent, infection-style process group membership (Das, Gupta and Motivala, DSN 2002). In
 * each protocol period a member pings one other. If no answer comes in time it asks k others to ping it too; if none
 * comes until the period's end it suspects the other, and when a suspicion has lasted long enough the other is dead.
 * Nobody's word is final before: a member that hears itself suspected goes on in a new *incarnation*, a number that it
 * alone makes larger, and alive in a newer incarnation overrides suspicion in an older. All this news rides on the
 * pings and answers, so that the load of a member does not grow with the cluster.
 *
 * The dialect *memberlist* is that library (hashicorp/memberlist 0.2.2): gossip apart from probing, whole lists exchanged
 * now and then by streams, the dead kept in the list for a while, and Lifeguard (Dadgar, Phillips and Currey 2017), whose
 * three parts are switches here: *awareness* (LHA-Probe), *dynamicSuspicion* (LHA-Suspicion) and *buddy*. In the paper's
 * dialect they work as the Lifeguard paper says, in memberlist's as its code does. With *tcpPing* a member that does not
 * answer is pinged by a stream too. The dialect *serf* is what Serf and Consul run: memberlist, and what
 * swim/reconnect.ts, swim/force-leave.ts and swim/vote.ts say.
 *
 * What the paper leaves open: the suspected stay ping targets; whoever is pinged by a member that it does not list lets
 * it in; one joins by asking a seed for its list; a member that finds itself alone asks a seed again, which memberlist's
 * does not: there only an operator can let it join. A process that starts begins with incarnation 0, in memberlist with 1,
 * whatever its name's last process had reached.
 *
 * A process can come up with the name of another: swim/namesakes.ts and swim/vote.ts say what memberlist and Serf make of
 * that. And it can say that it is reached where another is: that one gets its letters, and answers no ping that is not for
 * it, so that all take the process for dead until it hears of it by a stream, and so on for ever. The paper knows neither.
 *
 * Taken for granted: that answers come in time, as swim/premise.ts says it exactly.
 *
 * Not promised: that all believe the same at any time; that a healthy member is never suspected or, if it is slow or cut
 * off for longer than a suspicion lasts, buried; that the two sides of a partition which lasted longer than that find
 * each other again, for nobody calls those that it has buried; that an incarnation never goes back, once a member was
 * dead or forgotten: a fresh process may take its name. memberlist's holes are listed in swim/memberlist-order.ts.
 */
import { DEAD, LIVE, REMOVED, SUSPECT } from '../core/belief.ts'
import { NEVER } from '../core/clock.ts'
import { bad, good } from '../core/problem.ts'
import type { Declaration, Env, Message, Outgoing, Protocol } from '../core/protocol.ts'
import { tickIn, ticksOf } from '../core/timer.ts'
import { begin } from './swim/begin.ts'
import { at } from './swim/by-member.ts'
import { answer, callAt, join, merge, pushPull } from './swim/exchange.ts'
import { forceLeave } from './swim/force-leave.ts'
import { gossip, strikeFrom } from './swim/gossip.ts'
import { pushPullScale, retransmitLimit } from './swim/limits.ts'
import { membersOf } from './swim/namesakes.ts'
import { hear } from './swim/news.ts'
import { probePremise } from './swim/premise.ts'
import { SWIM_PRESETS } from './swim/presets.ts'
import { beginProbe, goOn, succeed } from './swim/probe.ts'
import { recall } from './swim/recall.ts'
import { reconnect } from './swim/reconnect.ts'
import { help, passAck, sendNacks } from './swim/relay.ts'
import { isThere } from './swim/roll.ts'
import { SWIM_PARAMETERS, type SwimSettings } from './swim/settings.ts'
import { freshState, nodeAt, type PlainState, type SwimState, sizeOf } from './swim/state.ts'
import { dueAt, firstDeadline } from './swim/suspicion.ts'
import { accusationOf, aliveOf } from './swim/update.ts'
import { answerVote, closeVote, countVote } from './swim/vote.ts'
import {
  ACK,
  ANYWHERE,
  andThen,
  byStream,
  entriesIn,
  GOSSIP,
  garble,
  laden,
  letterTo,
  NACK,
  NOTHING,
  PING,
  PING_REQ,
  PUSH_PULL,
  PUSH_PULL_REPLY,
  SWIM_MESSAGES,
  type SwimBody,
  VOTE,
} from './swim/wire.ts'

export const swimDeclaration: Declaration<typeof SWIM_PARAMETERS> = {
  name: 'swim',
  parameters: SWIM_PARAMETERS,
  stamp: 'incarnation',
  beliefs: [LIVE, SUSPECT, DEAD, REMOVED],
  messageKinds: SWIM_MESSAGES,
  notes: ['confirmations', 'health', 'conflicts'],
  evidence: 'suspicion',
  presets: SWIM_PRESETS,
  // Whole lists that are exchanged every thirty periods bring news of a death by a way of their own, now and then; and the
  // real clusters that the figures are held against pinged by datagrams only.
  measured: { pushPullMs: 0, tcpPing: false },

  check(params) {
    return params.probeTimeoutMs > params.roundMs
      ? bad('out-of-order', { low: 'probeTimeoutMs', high: 'roundMs' })
      : good(params)
  },

  premise: probePremise,

  kindsUnder: ({ indirectChecks, awareness, dialect }) => {
    const asked = indirectChecks === 0 ? [] : awareness ? [PING_REQ, NACK] : [PING_REQ]
    const votes = dialect === 'serf' ? [VOTE] : []
    return [PING, ...asked, ACK, GOSSIP, PUSH_PULL, PUSH_PULL_REPLY, ...votes].sort((a, b) => a - b)
  },
  answers: () => true,
  removes: ({ dialect }) => dialect === 'serf',
  streams: ({ dialect }) => dialect !== 'paper',
  names: ({ dialect }) => dialect !== 'paper',
}

/** What a member does, whatever its lists are kept in. */
const rules: Omit<Protocol<SwimState, typeof SWIM_PARAMETERS>, 'start' | 'resume' | 'members'> = {
  ...swimDeclaration,

  onTick(state, env) {
    const settings = env.params
    closeVote(state, env)
    if (state.quitTick !== undefined) {
      Object.assign(state, { wakeTick: NEVER, sendTick: NEVER })
      return []
    }
    let outgoing = andThen(expire(state, settings, env), gossipInTime(state, settings, env))
    const { probe } = state
    if (probe !== null) outgoing = andThen(outgoing, goOn(state, probe, settings, env))
    if (env.tick >= state.roundTick) {
      state.isDue = true
      state.roundTick = env.nextRoundTick
      outgoing = andThen(outgoing, join(state, settings, env))
    }
    if (state.isDue && state.probe === null) {
      state.isDue = false
      outgoing = andThen(outgoing, beginProbe(state, settings, env))
    }
    plan(state, settings, env)
    state.wakeTick = Math.max(state.wakeTick, env.tick + 1)
    state.sendTick = state.wakeTick
    return toOthers(outgoing, env)
  },

  onMessage(state, message, env) {
    const settings = env.params
    const body = message.body as SwimBody
    const { address, updates } = body
    if (state.quitTick !== undefined) return []
    if (address >= 0 && address !== at(state.addresses, env.self)) return []
    let outgoing = obey(state, message, settings, env)
    if (message.kind === PUSH_PULL || message.kind === PUSH_PULL_REPLY) merge(state, body, settings, env)
    else for (const update of updates) hear(state, update, settings, env)
    for (const update of updates)
      if (update.word === 'whose') outgoing = andThen(outgoing, answerVote(state, update, settings, env))
    plan(state, settings, env)
    return toOthers(outgoing, env)
  },

  onLeave(state, env) {
    const settings = env.params
    const { self } = env
    state.isLeaving = true
    hear(state, accusationOf('dead', self, at(state.incarnations, self), self), settings, env)
    // Its farewell is passed on as often as any update, and then the process ends.
    const limit = retransmitLimit(settings.retransmitMult, sizeOf(state), settings)
    return toOthers(gossip(state, limit, settings, env), env)
  },

  onRemove(state, member, env) {
    if (env.params.dialect === 'serf') forceLeave(state, member, env.params, env)
    return []
  },

  onJoin: (state, through, env) => [callAt(state, through, ANYWHERE, env.params, env)],

  garble: (body, subject, bit) => garble(body as SwimBody, subject, bit),

  entries: (body) => entriesIn(body as SwimBody),

  timers: ({ suspicions }) => [...suspicions.keys()].flatMap((member) => suspicions.get(member) ?? []),
}

/** The protocol for members whose state is kept in what `stateFor` makes, for one that knows nobody yet. */
export function swimWith<State extends SwimState>(
  stateFor: (env: Env<SwimSettings>) => State,
  members: Protocol<State>['members'],
) {
  return {
    ...rules,
    start: (env: Env<SwimSettings>) => begin(stateFor(env), env),
    resume(memory: SwimState, env: Env<SwimSettings>) {
      const state = begin(stateFor(env), env)
      recall(state, memory, env.params, env)
      return state
    },
    members,
  }
}

export const swim = swimWith<PlainState>(freshState, membersOf)

/** What the head of a message asks for; the answer goes out before its updates are heard. */
function obey(state: SwimState, message: Message, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { from, kind } = message
  const body = message.body as SwimBody
  switch (kind) {
    case PING:
      // It was meant for a process that had another name, and was here before.
      if (body.target !== env.self) return NOTHING
      letIn(state, from, body, settings, env)
      if (message.transport === 'stream')
        return [byStream(letterTo(state, from, ACK, { ping: body.ping }, [], settings))]
      return [laden(state, replyTo(message), ACK, { ping: body.ping }, settings)]
    case PING_REQ:
      return body.target === env.self ? NOTHING : help(state, replyTo(message), body, settings, env)
    case ACK: {
      if (state.probe?.ping !== body.ping) return passAck(state, body.ping, settings, env)
      if (message.transport === 'stream') {
        state.probe.isReached = true
        return NOTHING
      }
      succeed(state, settings, env)
      return NOTHING
    }
    case NACK:
      if (state.probe?.ping === body.ping) state.probe.nacks++
      return NOTHING
    case VOTE:
      countVote(state, body.ping, body.target, env)
      return NOTHING
    case PUSH_PULL:
      return [answer(state, from, settings, env)]
    default:
      return NOTHING
  }
}

/** Where two have one address, a member may write to itself: nobody need carry that, and no ping of it is answered. */
function toOthers(outgoing: readonly Outgoing[], { place }: Env): readonly Outgoing[] {
  for (const { to } of outgoing) if (to === place) return outgoing.filter((other) => other.to !== place)
  return outgoing
}

/** A datagram is answered to where its sender says that it is. */
function replyTo({ from, body }: Message): number {
  const other = nodeAt((body as SwimBody).sender)
  return other < 0 ? from : other
}

/** The paper's members let whoever pings them in, if they do not list it. */
function letIn(state: SwimState, from: number, body: SwimBody, settings: SwimSettings, env: Env): void {
  if (settings.dialect !== 'paper') return
  if (isThere(at(state.statuses, from))) return
  hear(state, aliveOf(from, body.incarnation, body.sender, 0), settings, env)
}

/** What is due by the clock, but for the probe. */
function expire(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { tick, self } = env
  for (const member of dueAt(state.suspicions, tick)) {
    const incarnation = at(state.incarnations, member)
    hear(state, accusationOf('dead', member, incarnation, self), settings, env)
  }
  const outgoing = andThen(sendNacks(state, settings, env), reconnect(state, settings, env))
  if (settings.pushPullMs === 0 || tick < state.pushPullTick) return outgoing
  state.pushPullTick = tickIn(settings.pushPullMs * pushPullScale(sizeOf(state)), env)
  return andThen(outgoing, pushPull(state, settings, env))
}

function gossipInTime(state: SwimState, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const { gossipIntervalMs, gossipNodes } = settings
  if (gossipIntervalMs === 0 || env.tick < state.gossipTick) return NOTHING
  state.gossipTick = strikeFrom(state.gossipTick, ticksOf(gossipIntervalMs, env), env.tick + 1)
  return gossip(state, gossipNodes, settings, env)
}

/** The member wakes for its period, and for the first of its timers. */
function plan(state: SwimState, settings: SwimSettings, env: Env): void {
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
  if (settings.gossipIntervalMs > 0 && queue.news.length > 0) {
    // While there was nothing to say nobody looked at the ticker.
    state.gossipTick = strikeFrom(state.gossipTick, ticksOf(settings.gossipIntervalMs, env), env.tick)
    first = Math.min(first, state.gossipTick)
  }
  // A period that has begun begins its probe as soon as the last one has ended.
  state.wakeTick = state.isDue && probe === null ? env.tick : first
  state.sendTick = state.wakeTick
}
