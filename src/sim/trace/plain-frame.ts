/** Converts a frame into the plain arrays of the scripting API. */
import { ABSENT, BELIEFS, type Belief } from '../core/belief.ts'
import type { Frame } from './frame.ts'

/** A frame as scripts read it: plain arrays, indexed by observer and then by member. */
export interface PlainFrame {
  readonly tick: number
  readonly beliefs: readonly (readonly Belief[])[]
  /**
   * Timestamps, heartbeats or incarnation numbers, depending on the protocol. Null if the member is not in
   * the list.
   */
  readonly timestamps: readonly (readonly (number | null)[])[]
}

export function toPlainFrame({ nodes, tick, beliefs, stamps }: Frame): PlainFrame {
  const rows = <T>(cell: (index: number) => T): T[][] =>
    Array.from({ length: nodes }, (_, observer) =>
      Array.from({ length: nodes }, (_, member) => cell(observer * nodes + member)),
    )
  return {
    tick,
    beliefs: rows((index) => BELIEFS[beliefs[index] as number] as Belief),
    timestamps: rows((index) => (stamps[index] === ABSENT ? null : (stamps[index] as number))),
  }
}
