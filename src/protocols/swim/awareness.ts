/** Lifeguard's local health score. */

import type { SwimSettings } from './settings.ts'

// Local health awareness (Lifeguard, section IV-A): a member that misses acks suspects its own slowness
// before it suspects others. The score is 0 when healthy, and a probe takes 1 + score times as long.

type Scoring = Pick<SwimSettings, 'dialect' | 'awarenessMax'>

/**
 * Returns the clamped new score. The Lifeguard paper lets it reach the maximum; memberlist stops one short.
 */
export function scoreAfter(score: number, delta: number, { dialect, awarenessMax }: Scoring): number {
  const max = dialect === 'paper' ? awarenessMax : awarenessMax - 1
  return Math.max(0, Math.min(max, score + delta))
}

/** Scales a duration by the health score. */
export function scaleByHealth(ms: number, score: number): number {
  return ms * (score + 1)
}

/** Returns the score change for a failed probe, given the expected and received nacks. */
export function failureDelta(expected: number, received: number, { dialect }: Scoring): number {
  const missed = Math.max(0, expected - received)
  // memberlist trusts the nacks if it expected any: when all arrive, the fault is not local.
  if (dialect !== 'paper') return expected > 0 ? missed : 1
  return 1 + missed
}
