/** Reconstructs φ between heartbeats from the arrival times and interval statistics in the trace. */

import { normalPhi, PHI_PARAMETERS, type PhiRules, phiOf, scaledPhi } from '../../sim/core/math/phi.ts'
import { type Params, satisfiesParameters } from '../../sim/core/parameters/parameter.ts'
import { perObject } from '../../sim/core/per-object.ts'
import type { NodeClock } from '../../sim/core/time/node-clock.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { entryIn, type HeldEntry } from '../../sim/trace/queries/silences.ts'
import { bisect } from '../../ui/draw/geometry.ts'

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

/** Returns the silence, in whole ms, at which φ reaches the threshold. Null if it never does, or is undefined. */
export function phiTimeoutMs({ notes }: Pick<HeldEntry, 'notes'>, rules: PhiRules): number | null {
  const [meanUs, sdUs] = notes
  if (meanUs === undefined || meanUs === 0 || sdUs === undefined) return null
  const meanMs = meanUs / US_PER_MS
  if (rules.form !== 'pekko') return Math.ceil((meanMs * rules.threshold) / scaledPhi(1, rules.form))
  const sdMs = Math.max(sdUs / US_PER_MS, rules.minSdMs)
  return Math.max(1, Math.ceil(meanMs + rules.pauseMs + deviationsToThreshold(rules) * sdMs))
}

/** The normal φ is infinite beyond this many standard deviations. */
const MAX_DEVIATIONS = 32

/** Returns how many standard deviations late a heartbeat is when the normal φ reaches the threshold. */
const deviationsToThreshold = perObject((rules: PhiRules): number => {
  const isBelow = (deviations: number): boolean => normalPhi(deviations, 0, 1) < rules.threshold
  return bisect(-MAX_DEVIATIONS, MAX_DEVIATIONS, 1e-9, isBelow)[1]
})
