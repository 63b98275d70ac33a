/**
 * Applies link faults to a message. The faults are part of the scenario, so the sender's host decides the
 * outcome at send time. Among the active faults of one type, the first applicable one in action order wins.
 */

import type { ActiveFault } from '../actions/active-fault.ts'
import { type ActionInterval, affectsTransport, type Fault, type SentMessage } from '../actions/fault.ts'
import { createRng, type Rng } from '../math/rng.ts'
import type { Transport } from '../protocol.ts'
import { faultReasonCode, LINK_COPY } from '../records/event.ts'
import type { Scenario } from '../scenario.ts'
import { HANDSHAKE, latencyTicks } from './latency.ts'

/** What happens to a message in transit. */
interface Transit {
  /** Its latency. */
  readonly ticks: number
  /** The reason code if it is lost, otherwise −1. */
  readonly lost: number
  /** The latency of its duplicate, or −1 if there is none. */
  readonly copyTicks: number
  /** The RNG that picks the bit to flip, if the message is corrupted. */
  readonly garbling: Rng | null
}

/** Decides the outcome of each message. */
export interface Network {
  judge(
    from: number,
    to: number,
    seq: number,
    kind: number,
    sentTick: number,
    transport?: Transport,
    isReply?: boolean,
  ): Transit
}

type LinkCategory = 'omission' | 'delay' | 'duplication' | 'corruption'
type FaultIn<Category extends LinkCategory> = Fault & { readonly category: Category }

/** An active fault, narrowed to one category. */
interface ActiveIn<Category extends LinkCategory> {
  readonly activeFault: ActiveFault
  readonly fault: FaultIn<Category>
}

/** A stream retransmits lost data, and gives up after this many attempts. */
const MAX_TRIES = 6

/** A message is checked only against the faults that overlap its span of this many ticks. */
const SPAN_TICKS = 1024

/** Creates the network that all nodes of a scenario share. */
export function createNetwork(scenario: Scenario, activeFaults: readonly ActiveFault[]): Network {
  const spans = new Map<number, Network>()
  const spanAt = (tick: number): Network => {
    const start = tick - (tick % SPAN_TICKS)
    const known = spans.get(start)
    if (known) return known
    const overlapping = activeFaults.filter(({ from, until }) => from < start + SPAN_TICKS && until > start)
    const network = networkUnder(scenario, overlapping)
    spans.set(start, network)
    return network
  }
  return {
    judge: (from, to, seq, kind, sentTick, transport, isReply) =>
      spanAt(sentTick).judge(from, to, seq, kind, sentTick, transport, isReply),
  }
}

function networkUnder(scenario: Scenario, activeFaults: readonly ActiveFault[]): Network {
  const { seed } = scenario
  const omissions = activeIn(activeFaults, 'omission')
  const delays = activeIn(activeFaults, 'delay')
  const copies = activeIn(activeFaults, 'duplication')
  const corruptions = activeIn(activeFaults, 'corruption')
  // Fast path for spans without link faults.
  if (omissions.length + delays.length + copies.length + corruptions.length === 0)
    return {
      judge: (from, to, seq, _kind, sentTick, transport) => ({
        ticks: latencyTicks(scenario, from, sentTick, to, seq) * (transport === 'stream' ? 1 + HANDSHAKE : 1),
        lost: -1,
        copyTicks: -1,
        garbling: null,
      }),
    }

  const ticksOf = (flight: SentMessage): number =>
    firstApplicable(delays, flight, ({ fault, activeFault }, rng) => fault.ticks(activeFault, flight, rng)) ??
    flight.ticks
  const copyTicksOf = (flight: SentMessage): number => {
    const isDoubled = firstApplicable(copies, flight, ({ fault, activeFault }, rng) =>
      fault.doubles(activeFault, flight, rng) ? true : null,
    )
    if (isDoubled === null) return -1
    const seq = flight.seq + LINK_COPY
    return ticksOf({
      ...flight,
      seq,
      ticks: latencyTicks(scenario, flight.from, flight.sentTick, flight.to, seq),
    })
  }

  /** A stream retransmits, so loss only delays it. It needs both directions and fails if either is cut. */
  const streamTransit = (flight: SentMessage): Transit => {
    const oneWayTicks = ticksOf(flight)
    // The handshake's reply travels in the reverse direction.
    let ticks = oneWayTicks + HANDSHAKE * ticksOf({ ...flight, from: flight.to, to: flight.from })
    for (const { activeFault } of omissions) {
      const losses = isActiveFor(activeFault, flight) ? streamRetransmissions(activeFault, flight) : 0
      if (losses === Number.POSITIVE_INFINITY)
        return { ticks, lost: faultReasonCode(activeFault.fault.kind), copyTicks: -1, garbling: null }
      ticks += losses * oneWayTicks
    }
    return { ticks, lost: -1, copyTicks: -1, garbling: null }
  }

  return {
    judge(from, to, seq, kind, sentTick, transport = 'datagram', isSolicited = false) {
      const flight = {
        from,
        to,
        seq,
        kind,
        sentTick,
        seed,
        transport,
        isSolicited,
        ticks: latencyTicks(scenario, from, sentTick, to, seq),
      }
      if (transport === 'stream') return streamTransit(flight)
      const ticks = ticksOf(flight)
      const lost = firstApplicable(omissions, flight, ({ fault, activeFault }, rng) =>
        fault.passes(activeFault, flight, rng) ? null : faultReasonCode(fault.kind),
      )
      if (lost !== null) return { ticks, lost, copyTicks: -1, garbling: null }
      const garbling = firstApplicable(corruptions, flight, ({ fault, activeFault }, rng) =>
        fault.garbles(activeFault, flight, rng) ? rng : null,
      )
      return { ticks, lost: -1, copyTicks: copyTicksOf(flight), garbling }
    },
  }
}

/**
 * Returns how many retransmissions a fault causes on a stream, in both directions; Infinity if it blocks it.
 */
export function streamRetransmissions(activeFault: ActiveFault, flight: SentMessage): number {
  const { fault } = activeFault
  if (fault.category !== 'omission') return 0
  let all = 0
  for (const way of [
    flight,
    { ...flight, from: flight.to, to: flight.from, isSolicited: !flight.isSolicited },
  ]) {
    const rng = faultRng(activeFault, way)
    let losses = 0
    while (!fault.passes(activeFault, way, rng)) if (++losses === MAX_TRIES) return Number.POSITIVE_INFINITY
    all += losses
  }
  return all
}

/** Returns the first non-null result among the faults that are active for the message. */
function firstApplicable<Category extends LinkCategory, T>(
  candidates: readonly ActiveIn<Category>[],
  flight: SentMessage,
  evaluate: (one: ActiveIn<Category>, rng: Rng) => T | null,
): T | null {
  for (const one of candidates) {
    const result = isActiveFor(one.activeFault, flight)
      ? evaluate(one, faultRng(one.activeFault, flight))
      : null
    if (result !== null) return result
  }
  return null
}

function activeIn<Category extends LinkCategory>(
  activeFaults: readonly ActiveFault[],
  category: Category,
): ActiveIn<Category>[] {
  return activeFaults.flatMap((activeFault) =>
    activeFault.fault.category === category && activeFault.until > activeFault.from
      ? [{ activeFault, fault: activeFault.fault as FaultIn<Category> }]
      : [],
  )
}

function isActiveFor({ action, from, until }: ActionInterval, { sentTick, transport }: SentMessage): boolean {
  return sentTick >= from && sentTick < until && affectsTransport(action, transport)
}

/** Returns the RNG for one fault and one message, independent of all other faults and messages. */
export function faultRng({ fault, key }: ActiveFault, { seed, from, to, seq, sentTick }: SentMessage): Rng {
  return createRng(seed, from, sentTick, fault.kind, key ^ to ^ (seq << 14))
}
