/**
 * A probe: a ping, then pings by others, and a verdict at the end of the period. Only one is under way at a time; while
 * it lasts longer than a period, because the member takes itself for slow, the next one waits.
 */
import { NEVER } from '../../core/clock.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { tickIn } from '../../core/timer.ts'
import { failureDelta, scaled } from './awareness.ts'
import { at } from './by-member.ts'
import { hear } from './news.ts'
import { after } from './number.ts'
import type { Probe } from './question.ts'
import { changeScore } from './refutation.ts'
import type { SwimSettings } from './settings.ts'
import { SUSPECTED, type SwimState } from './state.ts'
import { NOBODY, nextTarget, pickHelpers } from './targets.ts'
import { accusationOf } from './update.ts'
import { byStream, laden, letterTo, NOTHING, PING, PING_REQ } from './wire.ts'

/** Begins to probe the next target, if there is one. */
export function beginProbe(state: SwimState, settings: SwimSettings, env: Env): Outgoing[] {
  const target = nextTarget(state, settings, env)
  if (target === NOBODY) return []
  const score = settings.awareness ? state.score : 0
  // The Lifeguard paper lets the answer come later too; memberlist leaves that time as it is.
  const timeoutMs = scaled(settings.probeTimeoutMs, settings.dialect === 'paper' ? score : 0)
  state.pings = after(state.pings)
  state.probe = {
    target,
    ping: state.pings,
    incarnation: at(state.incarnations, target),
    timeoutTick: tickIn(timeoutMs, env),
    endTick: tickIn(scaled(settings.roundMs, score), env),
    isReached: false,
    expectedNacks: 0,
    nacks: 0,
  }
  return [pingOf(state, target, state.pings, settings, env)]
}

/** A ping of one's own; whom one suspects learns it from its ping, if the buddy system is on. */
function pingOf(state: SwimState, target: number, ping: number, settings: SwimSettings, env: Env): Outgoing {
  const { self } = env
  const fields = introduction(state, target, ping, env)
  if (!settings.buddy || at(state.statuses, target) !== SUSPECTED)
    return laden(state, target, PING, fields, settings)
  const accusation = accusationOf('suspect', target, at(state.incarnations, target), self)
  // memberlist sends such a ping with nothing else in it.
  return settings.dialect !== 'paper'
    ? letterTo(state, target, PING, fields, [accusation], settings)
    : laden(state, target, PING, fields, settings, [accusation])
}

/** What a ping says of whom it is for, and of its sender. */
export function introduction(state: SwimState, target: number, ping: number, { self }: Env) {
  const [incarnation, sender] = [at(state.incarnations, self), at(state.addresses, self)]
  return { target, ping, incarnation, sender }
}

/**
 * Asks others to ping the target, when it has not answered in time. memberlist also pings it by a stream, which gets through
 * where datagrams do not.
 */
function askHelpers(state: SwimState, probe: Probe, settings: SwimSettings, env: Env): Outgoing[] {
  const { target, ping } = probe
  probe.timeoutTick = NEVER
  const helpers = pickHelpers(state, settings.indirectChecks, target, settings, env)
  const nack = settings.awareness
  const sender = at(state.addresses, env.self)
  probe.expectedNacks = nack ? helpers.length : 0
  const asked = helpers.map((helper) =>
    laden(state, helper, PING_REQ, { ping, target, nack, sender }, settings),
  )
  if (settings.dialect === 'paper' || !settings.tcpPing) return asked
  return [
    ...asked,
    byStream(letterTo(state, target, PING, introduction(state, target, ping, env), [], settings)),
  ]
}

/**
 * What is due in a probe. A member of memberlist that was stopped for all of it asks for help all the same, and then finds
 * in that very moment that nobody has answered: it takes itself for slow, as it was.
 */
export function goOn(state: SwimState, probe: Probe, settings: SwimSettings, env: Env): readonly Outgoing[] {
  const isOver = env.tick >= probe.endTick
  const asks = env.tick >= probe.timeoutTick && (!isOver || settings.dialect !== 'paper')
  const asked = asks ? askHelpers(state, probe, settings, env) : NOTHING
  if (isOver) conclude(state, probe, settings, env)
  return asked
}

/** The target has answered, to oneself or to another. */
export function succeed(state: SwimState, settings: SwimSettings, env: Env): void {
  state.probe = null
  if (settings.awareness) changeScore(state, -1, settings, env)
}

/** The time for a probe is over, and no datagram has brought an answer from the target. */
function conclude(state: SwimState, probe: Probe, settings: SwimSettings, env: Env): void {
  const { target, incarnation, isReached, expectedNacks, nacks } = probe
  if (isReached) {
    succeed(state, settings, env)
    return
  }
  state.probe = null
  if (settings.awareness) changeScore(state, failureDelta(expectedNacks, nacks, settings), settings, env)
  // Whoever has since been buried and let in again in an older incarnation is another process than the one pinged.
  if (at(state.incarnations, target) < incarnation) return
  const word = settings.suspicion ? 'suspect' : 'dead'
  hear(state, accusationOf(word, target, incarnation, env.self), settings, env)
}
