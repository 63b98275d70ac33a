/**
 * Works out which of SWIM's messages belong to which probe. The trace has no message bodies, but it shows what
 * caused each message: a ping that a ping-req causes is an indirect ping, an ack answers the ping that caused it,
 * and so on.
 */
import type { Declaration } from '../../sim/core/protocol.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import type { Act } from '../../sim/trace/queries/acts.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'

/** One node's attempt to reach one member, directly and then through helpers. */
export interface Probe {
  readonly prober: number
  readonly target: number
  readonly startTick: number
  /** The position at which the prober got an ack; infinite if it has none. */
  ackedAt: number
  /** Its messages, in the order in which they were sent. */
  readonly flights: InFlightMessage[]
  /** Its messages that have been delivered or lost, in that order. */
  readonly arrivals: Act[]
}

/** `tcp-ping` is memberlist's fallback, and `indirect-ack` the ack that a helper forwards. */
type ProbeRole = 'ping' | 'tcp-ping' | 'ping-req' | 'indirect-ping' | 'ack' | 'indirect-ack' | 'nack'

export interface ProbePart {
  readonly probe: Probe
  readonly role: ProbeRole
}

export interface Probes {
  /** In the order in which they began. */
  readonly all: readonly Probe[]
  partOf(from: number, seq: number): ProbePart | undefined
  /** The probe that a node had running when its timer fired. */
  probeAt(wake: Act): Probe | undefined
}

export interface ProbeSource {
  flightOf(from: number, seq: number): InFlightMessage | undefined
  readonly kinds: Declaration['probeKinds']
  /** Whether every message goes over TCP. Otherwise a ping over TCP is the fallback. */
  readonly isAllTcp: boolean
}

/** Whether a prober has been paused since its ping, so that an ack may be waiting unread. */
export function wasPausedDuring({ frozenTick }: Frame, { prober, startTick }: Probe): boolean {
  return (frozenTick[prober] as number) > startTick
}

/** Follows the probes through consecutive acts. The messages of a probe that began earlier have no part. */
export function traceProbes(acts: readonly Act[], { flightOf, kinds, isAllTcp }: ProbeSource): Probes {
  const all: Probe[] = []
  const parts = new Map<InFlightMessage | undefined, ProbePart>()
  const probeAtWake = new Map<Act, Probe | undefined>()
  /** By node: its latest probe. */
  const running = new Map<number, Probe>()
  /** By helper: the probes for which it has neither forwarded an ack nor sent a nack, oldest first. */
  const relays = new Map<number, Probe[]>()

  const takeRelay = (helper: number, matches: (probe: Probe) => boolean): Probe | undefined => {
    const open = relays.get(helper) ?? []
    const at = open.findIndex(matches)
    return at < 0 ? undefined : open.splice(at, 1)[0]
  }
  const partAfterTimer = (flight: InFlightMessage): ProbePart | undefined => {
    const { from, to, kind, sentTick, isStream } = flight
    const partIn = (probe: Probe | undefined, role: ProbeRole) => probe && { probe, role }
    if (kind === kinds?.request) return partIn(running.get(from), 'ping-req')
    if (kind === kinds?.nack)
      return partIn(
        takeRelay(from, ({ prober }) => prober === to),
        'nack',
      )
    if (kind !== kinds?.ping) return undefined
    if (isStream && !isAllTcp) return partIn(running.get(from), 'tcp-ping')
    const probe = {
      prober: from,
      target: to,
      startTick: sentTick,
      ackedAt: Infinity,
      flights: [],
      arrivals: [],
    }
    all.push(probe)
    running.set(from, probe)
    return { probe, role: 'ping' }
  }
  const partAfterMessage = (flight: InFlightMessage, { probe, role }: ProbePart): ProbePart | undefined => {
    const { kind } = flight
    if (kind === kinds?.ping && role === 'ping-req') {
      relays.set(flight.from, [...(relays.get(flight.from) ?? []), probe])
      return { probe, role: 'indirect-ping' }
    }
    if (kind !== kinds?.ack) return undefined
    if (role !== 'ack') return { probe, role: 'ack' }
    takeRelay(flight.from, (other) => other === probe)
    return { probe, role: 'indirect-ack' }
  }

  for (const act of acts) {
    const cause = parts.get(flightOf(act.from, act.seq))
    cause?.probe.arrivals.push(act)
    const isAck = cause?.role === 'ack' || cause?.role === 'indirect-ack'
    if (isAck && act.kind === 'deliver' && act.node === cause.probe.prober)
      cause.probe.ackedAt = Math.min(cause.probe.ackedAt, act.after)
    if (act.kind === 'wake') probeAtWake.set(act, running.get(act.node))
    if (act.kind === 'down') {
      running.delete(act.node)
      relays.delete(act.node)
    }
    for (const seq of act.sent) {
      const flight = flightOf(act.node, seq)
      // A duplicate that the network makes resolves to its original, which has its part already.
      if (!flight || flight.seq !== seq) continue
      const part = act.kind === 'wake' ? partAfterTimer(flight) : cause && partAfterMessage(flight, cause)
      if (part) parts.set(flight, part)
      part?.probe.flights.push(flight)
    }
  }
  return {
    all,
    partOf: (from, seq) => parts.get(flightOf(from, seq)),
    probeAt: (wake) => probeAtWake.get(wake),
  }
}
