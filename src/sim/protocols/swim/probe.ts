/**
 * The probe cycle: a direct ping, then indirect pings, then a verdict at the end of the period. Only one
 * probe runs at a time; if the health score stretches it beyond a period, the next one waits.
 */

import type { Env, Outgoing } from '../../core/protocol.ts'
import { NEVER, tickIn } from '../../core/time/clock.ts'
import { applyUpdate } from './apply-update.ts'
import { at } from './by-member.ts'
import { nackMs } from './limits.ts'
import {
  ACK,
  byStream,
  messageTo,
  NACK,
  NO_MESSAGES,
  PING,
  PING_REQ,
  type SwimBody,
  withPiggyback,
} from './messages.ts'
import { changeScore, failureDelta, scaleByHealth } from './refutation.ts'
import type { SwimSettings } from './settings.ts'
import { type Probe, SUSPECTED, type SwimState } from './state.ts'
import { NOBODY, nextTarget, pickHelpers } from './targets.ts'
import { accusationUpdate, nextUint32 } from './update.ts'

/** Starts probing the next target, if there is one. */
export function beginProbe(state: SwimState, settings: SwimSettings, env: Env): Outgoing[] {
  const target = nextTarget(state, settings, env)
  if (target === NOBODY) return []
  const score = settings.awareness ? state.score : 0
  // The Lifeguard paper also scales the probe timeout; memberlist does not.
  const timeoutMs = scaleByHealth(settings.probeTimeoutMs, settings.dialect === 'paper' ? score : 0)
  state.pings = nextUint32(state.pings)
  state.probe = {
    target,
    ping: state.pings,
    incarnation: at(state.incarnations, target),
    timeoutTick: tickIn(timeoutMs, env),
    endTick: tickIn(scaleByHealth(settings.roundMs, score), env),
    isReached: false,
    expectedNacks: 0,
    nacks: 0,
  }
  return [pingOf(state, target, state.pings, settings, env)]
}

/** Builds a direct ping. With the buddy system, a suspected target is told of the suspicion. */
function pingOf(state: SwimState, target: number, ping: number, settings: SwimSettings, env: Env): Outgoing {
  const { self } = env
  const fields = pingFields(state, target, ping, env)
  if (!settings.buddy || at(state.statuses, target) !== SUSPECTED)
    return withPiggyback(state, target, PING, fields, settings)
  const accusation = accusationUpdate('suspect', target, at(state.incarnations, target), self)
  // memberlist piggybacks nothing else on such a ping.
  return settings.dialect !== 'paper'
    ? messageTo(state, target, PING, fields, [accusation], settings)
    : withPiggyback(state, target, PING, fields, settings, [accusation])
}

/** Returns a ping's fields: its target and sequence number, and the sender's incarnation and address. */
function pingFields(state: SwimState, target: number, ping: number, { self }: Env) {
  const [incarnation, sender] = [at(state.incarnations, self), at(state.addresses, self)]
  return { target, ping, incarnation, sender }
}

/**
 * Sends ping-reqs after the probe timeout. memberlist also pings over a stream, which may get through where
 * datagrams do not.
 */
function sendPingReqs(state: SwimState, probe: Probe, settings: SwimSettings, env: Env): Outgoing[] {
  const { target, ping } = probe
  probe.timeoutTick = NEVER
  const helpers = pickHelpers(state, settings.indirectChecks, target, settings, env)
  const nack = settings.awareness
  const sender = at(state.addresses, env.self)
  probe.expectedNacks = nack ? helpers.length : 0
  const requests = helpers.map((helper) =>
    withPiggyback(state, helper, PING_REQ, { ping, target, nack, sender }, settings),
  )
  if (settings.dialect === 'paper' || !settings.tcpPing || settings.tcpPackets) return requests
  return [
    ...requests,
    byStream(messageTo(state, target, PING, pingFields(state, target, ping, env), [], settings)),
  ]
}

/**
 * Runs the probe's expired timers. A memberlist node that was paused for the whole probe still sends its
 * ping-reqs and then fails the probe at once, which rightly raises its health score.
 */
export function advanceProbe(
  state: SwimState,
  probe: Probe,
  settings: SwimSettings,
  env: Env,
): readonly Outgoing[] {
  const isOver = env.tick >= probe.endTick
  const asks = env.tick >= probe.timeoutTick && (!isOver || settings.dialect !== 'paper')
  const requests = asks ? sendPingReqs(state, probe, settings, env) : NO_MESSAGES
  if (isOver) expireProbe(state, probe, settings, env)
  return requests
}

/** Ends the probe after a direct or indirect ack. */
export function completeProbe(state: SwimState, settings: SwimSettings, env: Env): void {
  state.probe = null
  if (settings.awareness) changeScore(state, -1, settings, env)
}

/** Ends a probe whose period ran out without a datagram ack. */
function expireProbe(state: SwimState, probe: Probe, settings: SwimSettings, env: Env): void {
  const { target, incarnation, isReached, expectedNacks, nacks } = probe
  if (isReached) {
    completeProbe(state, settings, env)
    return
  }
  state.probe = null
  if (settings.awareness) changeScore(state, failureDelta(expectedNacks, nacks, settings), settings, env)
  // A target that has since died and rejoined at an older incarnation is not the process that was pinged.
  if (at(state.incarnations, target) < incarnation) return
  const word = settings.suspicion ? 'suspect' : 'dead'
  applyUpdate(state, accusationUpdate(word, target, incarnation, env.self), settings, env)
}

// Indirect probes: a helper pings on behalf of another member and forwards the ack or sends a nack.

/** Handles a ping-req by pinging its target. */
export function handlePingReq(
  state: SwimState,
  origin: number,
  request: SwimBody,
  settings: SwimSettings,
  env: Env,
): Outgoing[] {
  const { probeTimeoutMs, roundMs, dialect } = settings
  state.pings = nextUint32(state.pings)
  state.relays.push({
    ping: state.pings,
    origin,
    originPing: request.ping,
    nackTick: request.nack ? tickIn(nackMs(settings), env) : NEVER,
    // memberlist forwards no ack after its nack.
    endTick: tickIn(dialect === 'paper' ? roundMs : probeTimeoutMs, env),
  })
  return [
    withPiggyback(state, request.target, PING, pingFields(state, request.target, state.pings, env), settings),
  ]
}

/** Forwards an ack to the member that sent the ping-req. */
export function forwardAck(
  state: SwimState,
  ping: number,
  settings: SwimSettings,
  { tick }: Env,
): Outgoing[] {
  const index = state.relays.findIndex((relay) => relay.ping === ping)
  const relay = state.relays[index]
  if (relay === undefined) return []
  state.relays.splice(index, 1)
  if (tick > relay.endTick) return []
  return [withPiggyback(state, relay.origin, ACK, { ping: relay.originPing }, settings)]
}

/** Sends the nacks that are due and drops expired requests. */
export function sendNacks(state: SwimState, settings: SwimSettings, { tick }: Env): readonly Outgoing[] {
  if (state.relays.length === 0) return NO_MESSAGES
  const outgoing: Outgoing[] = []
  let kept = 0
  for (const relay of state.relays) {
    if (tick >= relay.nackTick) {
      relay.nackTick = NEVER
      outgoing.push(withPiggyback(state, relay.origin, NACK, { ping: relay.originPing }, settings))
    }
    if (tick < relay.endTick) state.relays[kept++] = relay
  }
  state.relays.length = kept
  return outgoing
}
