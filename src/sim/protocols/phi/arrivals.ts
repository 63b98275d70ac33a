/**
 * The sampling window of heartbeat intervals for φ accrual, with each system's rules for filling it, and
 * local pause detection.
 */
import { exceedsPhiThreshold, type PhiRules, phiOf } from '../../core/math/phi.ts'

/** One member's heartbeat history, as plain data. */
export interface Arrivals {
  /** The last arrival; null before the first. */
  lastMs: number | null
  /** The most recent intervals, in a ring buffer. */
  readonly intervals: number[]
  /** The index of the oldest interval, once the buffer is full. */
  oldest: number
  sum: number
  squares: number
}

/** How many intervals chitchat's prior counts for. */
export const PRIOR_WEIGHT = 5
/** Keeps the mean positive when heartbeats arrive in the same millisecond. */
const SHORTEST_MEAN_MS = 0.001
/** Returns an empty history. */
export function emptyArrivals(): Arrivals {
  return { lastMs: null, intervals: [], oldest: 0, sum: 0, squares: 0 }
}

/** Records a heartbeat that arrived at `nowMs`. */
export function recordArrival(arrivals: Arrivals, nowMs: number, rules: PhiRules): void {
  const { lastMs } = arrivals
  // A clock that was set back must not give a negative interval.
  const intervalMs = Math.max(0, nowMs - (lastMs ?? nowMs))
  if (lastMs === null) seedWindow(arrivals, rules)
  else if (isRecorded(arrivals, nowMs, intervalMs, rules)) addInterval(arrivals, intervalMs, rules)
  arrivals.lastMs = nowMs
}

/** Adds an interval, evicting the oldest if the window is full. */
export function addInterval(
  arrivals: Arrivals,
  intervalMs: number,
  { window }: Pick<PhiRules, 'window'>,
): void {
  const { intervals } = arrivals
  if (intervals.length < window) intervals.push(intervalMs)
  else {
    const leaving = intervals[arrivals.oldest] as number
    arrivals.sum -= leaving
    arrivals.squares -= leaving * leaving
    intervals[arrivals.oldest] = intervalMs
    arrivals.oldest = (arrivals.oldest + 1) % window
  }
  arrivals.sum += intervalMs
  arrivals.squares += intervalMs * intervalMs
}

/** Clears the window, as chitchat does for a dead member. */
export function clearIntervals(arrivals: Arrivals): void {
  arrivals.intervals.length = 0
  Object.assign(arrivals, { oldest: 0, sum: 0, squares: 0 })
}

/** The mean interval, or 0 if the window is empty. */
export function meanMs({ intervals, sum }: Arrivals, { form, estimateMs }: PhiRules): number {
  if (intervals.length === 0) return 0
  if (form === 'chitchat') return (sum + PRIOR_WEIGHT * estimateMs) / (intervals.length + PRIOR_WEIGHT)
  return Math.max(SHORTEST_MEAN_MS, sum / intervals.length)
}

/** The standard deviation of the intervals. */
export function sdMs(arrivals: Arrivals): number {
  return Math.sqrt(variance(arrivals))
}

/** The population variance of the intervals. */
export function variance({ intervals, sum, squares }: Arrivals): number {
  const count = intervals.length
  // Rounding can make the difference slightly negative.
  return count === 0 ? 0 : Math.max(0, squares / count - (sum / count) * (sum / count))
}

/** Returns φ at `nowMs`, or null if there is no data yet. */
export function phiAt(arrivals: Arrivals, nowMs: number, rules: PhiRules): number | null {
  if (arrivals.lastMs === null) return rules.form === 'pekko' ? 0 : null
  return phiOf(nowMs - arrivals.lastMs, meanMs(arrivals, rules), sdMs(arrivals), rules)
}

function seedWindow(arrivals: Arrivals, rules: PhiRules): void {
  const { form, estimateMs } = rules
  if (form === 'chitchat') return
  if (form === 'cassandra') {
    addInterval(arrivals, estimateMs, rules)
    return
  }
  // Pekko starts with two intervals far apart, since nothing is known about the network yet.
  const apartMs = Math.floor(estimateMs / 4)
  addInterval(arrivals, estimateMs - apartMs, rules)
  addInterval(arrivals, estimateMs + apartMs, rules)
}

function isRecorded(arrivals: Arrivals, nowMs: number, intervalMs: number, rules: PhiRules): boolean {
  // The gap after an outage is not a heartbeat interval.
  return rules.form === 'pekko'
    ? !exceedsPhiThreshold(phiAt(arrivals, nowMs, rules), rules)
    : intervalMs <= rules.maxIntervalMs
}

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
