/** Converts a frame into the plain arrays of the scripting API. */
import { ABSENT, BELIEFS, type Belief } from '../core/members/belief.ts'
import { MAX_CELLS, type NodeTable } from '../core/members/node-table.ts'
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
  /** Only in a protocol with node tables: by node, each variable's numbers by row. Null if one is not set. */
  readonly tables?: readonly Readonly<Record<string, readonly (number | null)[]>>[]
}

export function toPlainFrame({ nodes, tick, beliefs, stamps, cells }: Frame, table?: NodeTable): PlainFrame {
  const rows = <T>(cell: (index: number) => T): T[][] =>
    Array.from({ length: nodes }, (_, observer) =>
      Array.from({ length: nodes }, (_, member) => cell(observer * nodes + member)),
    )
  const tableOf = ({ variables, rows: length }: NodeTable, node: number) =>
    Object.fromEntries(
      variables.map((name, variable) => {
        const first = node * MAX_CELLS + variable * length
        return [
          name,
          Array.from(cells.subarray(first, first + length), (cell) => (cell === ABSENT ? null : cell)),
        ]
      }),
    )
  return {
    tick,
    beliefs: rows((index) => BELIEFS[beliefs[index] as number] as Belief),
    timestamps: rows((index) => (stamps[index] === ABSENT ? null : (stamps[index] as number))),
    ...(table && { tables: Array.from({ length: nodes }, (_, node) => tableOf(table, node)) }),
  }
}
