/**
 * Identifies a handler call by its trace event. `down` is the call that crashed the node, with the tick of
 * the down event.
 */
export interface CallId {
  readonly kind: 'up' | 'wake' | 'deliver' | 'down'
  readonly node: number
  readonly tick: number
  /** The message being read, or −1. */
  readonly from: number
  readonly seq: number
}
