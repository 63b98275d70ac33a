/** Local pause detection. */

// Local pause detection. A node that was paused, say by garbage collection, has heard from no one through no
// fault of theirs. Cassandra detects this from the gap between two of its own checks and convicts no one for
// a while afterwards (FailureDetector.java, MAX_LOCAL_PAUSE).

/** The monotonic times of the node's last check and of its last detected pause. */
export interface LocalPause {
  checkedMs: number
  pausedMs: number
}

/**
 * Records a check and returns whether the node may convict: not within `maxPauseMs` of detecting a longer
 * pause.
 */
export function mayConvict(pause: LocalPause, nowMs: number, maxPauseMs: number): boolean {
  if (nowMs - pause.checkedMs > maxPauseMs) pause.pausedMs = nowMs
  pause.checkedMs = nowMs
  return nowMs - pause.pausedMs >= maxPauseMs
}
