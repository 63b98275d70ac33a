/**
 * Progress towards failure detection: how long observers have not heard from a node that they still believe
 * live.
 */

import type { Run } from '../session/session.ts'
import { ABSENT, LIVE } from '../sim/core/belief.ts'
import { isRunning } from '../sim/trace/frame.ts'
import { isAnyCut } from '../sim/trace/queries/partitions.ts'
import { actualSides } from './sides.ts'
import { stampAges } from './stamp.ts'

export interface Silence {
  /** The observer that has waited longest, and so will detect the failure first. */
  readonly observer: number
  /** Measured on the observer's clock. */
  readonly silentMs: number
  /** The timeout after which the observer marks the node stale. */
  readonly failMs: number
}

/**
 * Returns the longest silence among observers that believe the node live although it is down or partitioned
 * from them. Null if there are none, or if the protocol does not detect failures by timeout alone.
 */
export function longestSilence(run: Run, node: number): Silence | null {
  const { frame, protocol } = run
  const failMs = run.store.get().scenario.params.tFailMs
  if (!protocol.bySilence || typeof failMs !== 'number') return null
  // Fast path: with no link cut, a running node can reach everyone.
  const runs = isRunning(frame, node)
  if (runs && !isAnyCut(run.schedule, Math.floor(frame.tick))) return null
  const ageMs = stampAges(run)
  const sides = actualSides(run)
  let longest: Silence | null = null
  for (let observer = 0; observer < frame.nodes; observer++) {
    const pair = observer * frame.nodes + node
    if (observer === node || !isRunning(frame, observer)) continue
    if (runs && sides[observer] === sides[node]) continue
    if (frame.beliefs[pair] !== LIVE || frame.stamps[pair] === ABSENT) continue
    const silentMs = Math.max(0, ageMs(pair))
    if (longest === null || silentMs > longest.silentMs) longest = { observer, silentMs, failMs }
  }
  return longest
}
