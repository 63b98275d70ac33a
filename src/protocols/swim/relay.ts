/** What a helper does: it pings for another, and passes the answer on, or says that there was none. */
import { NEVER } from '../../core/clock.ts'
import type { Env, Outgoing } from '../../core/protocol.ts'
import { tickIn } from '../../core/timer.ts'
import { after } from './number.ts'
import { nackMs } from './premise.ts'
import { introduction } from './probe.ts'
import type { SwimSettings } from './settings.ts'
import type { SwimState } from './state.ts'
import { ACK, laden, NACK, NOTHING, PING, type SwimBody } from './wire.ts'

/** Pings a member for another. */
export function help(
  state: SwimState,
  origin: number,
  asked: SwimBody,
  settings: SwimSettings,
  env: Env,
): Outgoing[] {
  const { probeTimeoutMs, roundMs, dialect } = settings
  state.pings = after(state.pings)
  state.relays.push({
    ping: state.pings,
    origin,
    originPing: asked.ping,
    nackTick: asked.nack ? tickIn(nackMs(settings), env) : NEVER,
    // After its nack memberlist's helper passes nothing on.
    endTick: tickIn(dialect === 'paper' ? roundMs : probeTimeoutMs, env),
  })
  return [laden(state, asked.target, PING, introduction(state, asked.target, state.pings, env), settings)]
}

/** Passes an answer on to whom it is for. */
export function passAck(state: SwimState, ping: number, settings: SwimSettings, { tick }: Env): Outgoing[] {
  const at = state.relays.findIndex((relay) => relay.ping === ping)
  const relay = state.relays[at]
  if (relay === undefined) return []
  state.relays.splice(at, 1)
  if (tick > relay.endTick) return []
  return [laden(state, relay.origin, ACK, { ping: relay.originPing }, settings)]
}

/** Says for which pings there was no answer, and forgets those that nobody waits for any more. */
export function sendNacks(state: SwimState, settings: SwimSettings, { tick }: Env): readonly Outgoing[] {
  if (state.relays.length === 0) return NOTHING
  const outgoing: Outgoing[] = []
  let kept = 0
  for (const relay of state.relays) {
    if (tick >= relay.nackTick) {
      relay.nackTick = NEVER
      outgoing.push(laden(state, relay.origin, NACK, { ping: relay.originPing }, settings))
    }
    if (tick < relay.endTick) state.relays[kept++] = relay
  }
  state.relays.length = kept
  return outgoing
}
