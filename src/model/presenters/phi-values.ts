/** Reconstructs φ between heartbeats from the arrival times and interval statistics in the trace. */

import type { NodeClock } from '../../sim/core/node-clock.ts'
import { type Params, satisfiesParameters } from '../../sim/core/parameter.ts'
import { PHI_PARAMETERS, type PhiRules, phiOf, scaledPhi } from '../../sim/core/phi.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { entryIn, type HeldEntry } from '../../sim/trace/queries/silences.ts'

/** The monotonic clock of an observer. */
type ObserverClock = Pick<NodeClock, 'at'>

const US_PER_MS = 1000

/** Returns the φ parameters, or null if the protocol has none. */
export function phiRules(params: Params): PhiRules | null {
  return satisfiesParameters(params, PHI_PARAMETERS) ? params : null
}

/**
 * Returns φ for a pair index at the frame's tick, scaled to be comparable with the threshold. Null if
 * undefined.
 */
export function phiIn(frame: Frame, pair: number, rules: PhiRules, clock: ObserverClock): number | null {
  return phiDuring(entryIn(frame, pair), frame.tick, rules, clock)
}

/**
 * Returns φ at a tick during a silence (the time between two heartbeats), measured on the observer's clock.
 * Null if the mean or deviation of the heartbeat intervals is unknown.
 */
export function phiDuring(
  { heardTick, notes }: HeldEntry,
  tick: number,
  rules: PhiRules,
  clock: ObserverClock,
): number | null {
  const [meanUs, sdUs] = notes
  // The mean is zero for a member that the observer does not monitor.
  if (meanUs === undefined || meanUs === 0 || sdUs === undefined) return null
  const elapsedMs = clock.at(tick) - clock.at(heardTick)
  const phi = phiOf(elapsedMs, meanUs / US_PER_MS, sdUs / US_PER_MS, rules)
  return phi === null ? null : Math.max(0, scaledPhi(phi, rules.form))
}

/** Longer than any silence that a run can show. */
const MAX_TIMEOUT_MS = 2 ** 30

/** Returns the silence, in whole ms, at which φ reaches the threshold. Null if it never does, or is undefined. */
export function phiTimeoutMs(entry: HeldEntry, rules: PhiRules): number | null {
  const fromZero = { ...entry, heardTick: 0 }
  const isReached = (ms: number): boolean =>
    (phiDuring(fromZero, ms, rules, { at: (time) => time }) ?? -1) >= rules.threshold
  if (!isReached(MAX_TIMEOUT_MS)) return null
  let timeoutMs = MAX_TIMEOUT_MS
  for (let step = MAX_TIMEOUT_MS / 2; step >= 1; step /= 2) if (isReached(timeoutMs - step)) timeoutMs -= step
  return timeoutMs
}
