import { LINK_COPY } from '../core/event.ts'

/** Combines a message's sender and sequence number into one key. */
export function messageKey(nodes: number, from: number, seq: number): number {
  return seq * nodes + from
}

/** Returns the original's sequence number for a duplicate made by the network, and `seq` otherwise. */
export function originalSeq(seq: number): number {
  return seq % LINK_COPY
}
