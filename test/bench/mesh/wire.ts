/**
 * The messages between the baseline mesh's threads. Nodes send each other a list with the round in its last
 * slot.
 */

/** From the page to the coordinator. */
export type ToCoordinator =
  | { readonly type: 'begin'; readonly nodes: number; readonly nodeUrl: string }
  | { readonly type: 'advance'; readonly round: number }

/** From the coordinator to a node. */
export type ToNode =
  | { readonly type: 'begin'; readonly self: number; readonly nodes: number }
  /** Merge until all `expect` lists of the last round have arrived, then send if this is a sending round. */
  | { readonly type: 'open'; readonly expect: number; readonly sends: boolean }
  /** A peer has connected. The message carries a port of its channel. */
  | { readonly type: 'called'; readonly peer: number }

/** From a node to the coordinator: all lists are merged, and its own was sent to `to`, if any. */
export interface FromNode {
  readonly to: number
  /** Whether the message carries a port of a new channel to that peer. */
  readonly calls: boolean
}

export const NOBODY = -1
