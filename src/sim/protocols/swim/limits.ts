/**
 * The limits that follow from the settings: the suspicion timeout, retransmit limit and push-pull interval,
 * which scale with log n, and the latency that a probe tolerates.
 */

import { ln, log10 } from '../../core/math/math.ts'
import { HANDSHAKE, maxLatencyMs } from '../../core/network/latency.ts'
import { err, type InputError } from '../../core/result.ts'
import { type SwimSettings, usesTcpPackets } from './settings.ts'

/** The Lifeguard paper waits for three independent confirmations. */
const LIFEGUARD_ACCUSERS = 3
/** Above this size, memberlist lengthens the push-pull interval with each doubling. */
const PUSH_PULL_NODES = 32

type Dialect = Pick<SwimSettings, 'dialect'>

/** The minimum and maximum suspicion timeout, and the confirmations that bring it down to the minimum. */
export interface SuspicionBounds {
  readonly confirmations: number
  readonly minMs: number
  readonly maxMs: number
}

/**
 * Returns the suspicion timeout bounds for `nodes` members, oneself included. The paper waits suspicionMult ·
 * ⌈log(n + 1)⌉ periods without giving the base; this uses the natural logarithm, as its analysis does.
 * memberlist waits suspicionMult · max(1, log10 n), kept to three decimals, and expects no confirmations if
 * too few members could give them.
 */
export function suspicionBounds(nodes: number, settings: SwimSettings): SuspicionBounds {
  const bySize = cache.get(settings) ?? new Map<number, SuspicionBounds>()
  cache.set(settings, bySize)
  const bounds = bySize.get(nodes) ?? computeBounds(nodes, settings)
  bySize.set(nodes, bounds)
  return bounds
}

/** Cached, because in a large cluster thousands of nodes suspect thousands of members at once. */
const cache = new WeakMap<SwimSettings, Map<number, SuspicionBounds>>()

function computeBounds(nodes: number, settings: SwimSettings): SuspicionBounds {
  const { dialect, suspicionMult, suspicionMaxMult, roundMs, dynamicSuspicion } = settings
  const minMs =
    dialect === 'paper'
      ? suspicionMult * Math.ceil(ln(nodes + 1)) * roundMs
      : Math.floor((suspicionMult * thousandths(nodes) * roundMs) / 1000)
  const wanted = dialect === 'paper' ? LIFEGUARD_ACCUSERS : suspicionMult - 2
  const confirmations = dynamicSuspicion && nodes - 2 >= wanted ? Math.max(0, wanted) : 0
  return { confirmations, minMs, maxMs: suspicionMaxMult * minMs }
}

function thousandths(nodes: number): number {
  return Math.floor(1000 * Math.max(1, log10(Math.max(1, nodes))))
}

/** Returns how often a member retransmits an update: the paper's λ log n, or memberlist's variant. */
export function retransmitLimit(mult: number, nodes: number, { dialect }: Dialect): number {
  return mult * (dialect === 'paper' ? naturals : decimals)(nodes)
}

const naturals = roundedUp(ln)
const decimals = roundedUp(log10)

/** Returns a memoised ⌈log(n + 1)⌉. Every message needs it, for only a few sizes. */
function roundedUp(log: (x: number) => number): (nodes: number) => number {
  const cache = new Map<number, number>()
  return (nodes) => {
    let rounded = cache.get(nodes)
    if (rounded === undefined) {
      rounded = Math.ceil(log(nodes + 1))
      cache.set(nodes, rounded)
    }
    return rounded
  }
}

/** Returns the factor by which the push-pull interval grows in a large cluster. */
export function pushPullScale(nodes: number): number {
  let scale = 1
  for (let max = PUSH_PULL_NODES; max < nodes; max *= 2) scale++
  return scale
}

// The timing assumptions of a probe. With probe timeout T, maximum latency L and protocol period P:
// - 2 L ≤ T: the ping and its ack arrive in time.
// - T + 4 L ≤ P: so do the ping-req, the indirect ping, its ack and the forwarded ack.
// - T + L + N + L ≤ P, where a helper sends a nack after N. A late nack makes the prober consider itself slow
//   when the target is dead. N is T in memberlist and 0.8 T in the Lifeguard paper.
//
// memberlist's LAN defaults violate the last one: T = N = 500 ms fill the 1 s period, so every nack is late
// by a round trip. Among eight real members (0.2.2, one machine, all times four times as long) the survivors'
// health score rose to 2 or 3 after a failure; with T = 0.4 P it stayed at 0. That is how stock clusters
// behave, so the last assumption is checked in the paper's dialect only.

/** Lifeguard sends a nack after this percentage of the probe timeout. */
const NACK_PERCENT = 80

/** Returns how long a helper waits for an ack before it sends a nack. */
export function nackMs({ probeTimeoutMs, dialect }: SwimSettings): number {
  return dialect === 'paper' ? Math.floor((probeTimeoutMs * NACK_PERCENT) / 100) : probeTimeoutMs
}

/** Returns the first timing assumption that the settings violate, or null. */
export function checkProbeTiming(settings: SwimSettings): InputError | null {
  const { roundMs, probeTimeoutMs: timeoutMs, indirectChecks, awareness } = settings
  const oneWayMs = maxLatencyMs(settings) * (usesTcpPackets(settings) ? 1 + HANDSHAKE : 1)
  if (2 * oneWayMs > timeoutMs)
    return err('answer-too-late', { name: 'probeTimeoutMs', neededMs: 2 * oneWayMs }).error
  const indirectMs = indirectChecks === 0 ? 0 : 4 * oneWayMs
  const nackPathMs =
    indirectChecks === 0 || !awareness || settings.dialect !== 'paper' ? 0 : 2 * oneWayMs + nackMs(settings)
  const neededMs = timeoutMs + Math.max(indirectMs, nackPathMs)
  return neededMs > roundMs ? err('help-too-late', { name: 'roundMs', neededMs }).error : null
}
