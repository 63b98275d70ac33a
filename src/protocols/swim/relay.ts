/** Indirect probes: a helper pings on behalf of another member and forwards the ack or sends a nack. */
import { NEVER } from '../../core/clock.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { tickIn } from '../../core/timer.ts'
import { nextUint32 } from './number.ts'
import { nackMs } from './premise.ts'
import { pingFields } from './probe.ts'
import type { SwimSettings } from './settings.ts'
import type { SwimState } from './state.ts'
import { ACK, NACK, NO_MESSAGES, PING, type SwimBody, withPiggyback } from './wire.ts'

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
