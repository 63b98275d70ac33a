/**
 * The timing assumptions of a probe. With probe timeout T, maximum latency L and protocol period P:
 * - 2 L ≤ T: the ping and its ack arrive in time.
 * - T + 4 L ≤ P: so do the ping-req, the indirect ping, its ack and the forwarded ack.
 * - T + L + N + L ≤ P, where a helper sends a nack after N. A late nack makes the prober consider itself slow
 *   when the target is dead. N is T in memberlist and 0.8 T in the Lifeguard paper.
 *
 * memberlist's LAN defaults violate the last one: T = N = 500 ms fill the 1 s period, so every nack is late
 * by a round trip. Among eight real members (0.2.2, one machine, all times four times as long) the survivors'
 * health score rose to 2 or 3 after a failure; with T = 0.4 P it stayed at 0. So the default here is 400 ms.
 * Setting 500 ms shows the real behaviour, with a warning.
 */

import { maxLatencyMs } from '../../core/latency.ts'
import { err, type InputError } from '../../core/result.ts'
import type { SwimSettings } from './settings.ts'

/** Lifeguard sends a nack after this percentage of the probe timeout. */
const NACK_PERCENT = 80

/** Returns how long a helper waits for an ack before it sends a nack. */
export function nackMs({ probeTimeoutMs, dialect }: SwimSettings): number {
  return dialect === 'paper' ? Math.floor((probeTimeoutMs * NACK_PERCENT) / 100) : probeTimeoutMs
}

/** Returns the first timing assumption that the settings violate, or null. */
export function checkProbeTiming(settings: SwimSettings): InputError | null {
  const { roundMs, probeTimeoutMs: timeoutMs, indirectChecks, awareness } = settings
  const oneWayMs = maxLatencyMs(settings)
  if (2 * oneWayMs > timeoutMs)
    return err('answer-too-late', { name: 'probeTimeoutMs', neededMs: 2 * oneWayMs }).problem
  const indirectMs = indirectChecks === 0 ? 0 : 4 * oneWayMs
  const nackPathMs = indirectChecks === 0 || !awareness ? 0 : 2 * oneWayMs + nackMs(settings)
  const neededMs = timeoutMs + Math.max(indirectMs, nackPathMs)
  return neededMs > roundMs ? err('help-too-late', { name: 'roundMs', neededMs }).problem : null
}
