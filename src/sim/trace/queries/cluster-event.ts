/** The types of the event log: failures, pauses, detections, false positives and convergence. */

export type ClusterEvent =
  | (Staged & {
      readonly kind: 'down'
      readonly tick: number
      readonly node: number
      readonly reason: number
    })
  | (Staged & { readonly kind: 'froze'; readonly tick: number; readonly node: number })
  /** `isFirst` marks a node's first start. Like `tied`, it is set only for the page's own log. */
  | { readonly kind: 'up'; readonly tick: number; readonly node: number; readonly isFirst?: true }
  | { readonly kind: 'resumed'; readonly tick: number; readonly node: number }
  /** The first observer to detect that a node is down or paused. */
  | (Judged & Staged & Tied & { readonly kind: 'first-noticed' })
  /** The first observer to declare a suspected node dead, rightly or not. */
  | (Judged & Staged & Tied & { readonly kind: 'declared'; readonly wrongly: boolean })
  /**
   * All other running nodes have detected a down or paused node, or declared it dead, which is wrong if it is
   * only paused.
   */
  | (ByAll & { readonly kind: 'all-noticed' | 'all-declared'; readonly wrongly: boolean })
  /** A false positive: a running node is no longer believed live. */
  | (Judged & { readonly kind: 'false-alarm' })
  /** The node is believed live again. Only the page's own log has this for a node that is `stopped`. */
  | (Judged & { readonly kind: 'recovered'; readonly stopped?: 'down' | 'paused' })
  /** The node refuted an accusation, in the act that ends at `position`. Only the page's own log has this. */
  | (Judged & { readonly kind: 'refuted'; readonly position: number })
  | ConvergedEvent

/** The cluster has converged: every running node is correct about every other node. */
interface ConvergedEvent {
  readonly kind: 'agreed'
  readonly tick: number
  /** When a belief next became wrong, or NEVER. */
  readonly untilTick: number
  /** It only ends false positives. Like `tied`, it is set only for the page's own log. */
  readonly isRecovery?: true
}

/** A change in an observer's belief about a node. */
export interface Judged {
  readonly tick: number
  readonly node: number
  readonly observer: number
  /** The new belief: an index into BELIEFS. */
  readonly to: number
}

/** Set by `withTies` only: the events that scripts and embedding pages receive do not have it. */
export interface Tied {
  /**
   * Every observer that reached this belief in this tick, if there are several. None of them was the first.
   */
  readonly tied?: readonly number[]
}

/** The progress of a failure's detection. */
export interface Staged {
  /** A bit for each of `DETECTION_STAGES` that has been reported. */
  readonly stages: number
  /** The node is taken for dead, but is only paused. Like `tied`, it is set only for the page's own log. */
  readonly isOnlyPaused?: true
}

/** An event in which all other running nodes agree that a node has failed. */
interface ByAll extends Staged {
  readonly tick: number
  readonly node: number
  /** Their common belief, an index into BELIEFS; null if they differ. */
  readonly to: number | null
}

/**
 * Whether an event is always retained. False positives, refutations and recoveries are dropped when there are too many.
 */
export function isMajorEvent(item: ClusterEvent): boolean {
  if (item.kind === 'recovered') return false
  return item.kind !== 'false-alarm' && item.kind !== 'refuted' && !(item.kind === 'declared' && item.wrongly)
}
