/** Who believes what of whom in a crowd: as means over blocks of members, and one of the blocks pair by pair. */
import { BELIEFS } from '../../core/belief.ts'
import type { LeanFleet } from '../lean/lean.ts'

/** What stands for an observer that has ended, after all beliefs. */
export const SILENT = BELIEFS.length
export const KINDS = BELIEFS.length + 1

/** A block of pairs, by its place among the blocks: observers down, members across. */
export interface BlockPlace {
  readonly row: number
  readonly column: number
}

export interface Blocks {
  /** So many members belong to a block, and there are so many blocks in a row. */
  readonly side: number
  readonly across: number
  /** So many pairs of each block were asked. */
  readonly asked: number
  /** By block, row by row, and in it by belief: how many of those pairs. */
  readonly counts: Uint8Array<ArrayBuffer>
  /** The block that is seen up close, and what is believed in it by each pair, row by row. */
  readonly place: BlockPlace
  readonly pairs: Uint8Array<ArrayBuffer>
}

/** All pairs of ten thousand would take seconds to ask. */
const MOST_ASKED = 250_000
/** So many are counted in a byte. */
const MOST_OF_BLOCK = 15

/** How many members make a block, so that there are as many blocks as there are members in each. */
export function sideOf(nodes: number): number {
  return Math.ceil(Math.sqrt(nodes))
}

/** Asks some pairs from all over each block, and all of one. */
export function readBlocks({ hosts }: Pick<LeanFleet, 'hosts'>, place: BlockPlace): Blocks {
  const nodes = hosts.length
  const side = sideOf(nodes)
  const across = Math.ceil(nodes / side)
  const few = Math.min(side, MOST_OF_BLOCK, Math.max(1, Math.floor(Math.sqrt(MOST_ASKED) / across)))
  const counts = new Uint8Array(across * across * KINDS)
  const kindOf = (observer: number, member: number): number =>
    hosts[observer]?.glance(member).belief ?? SILENT
  // The last block may have fewer members, and then some of them are asked twice.
  const memberOf = (block: number, i: number): number =>
    Math.min(nodes - 1, block * side + Math.floor(((i + 0.5) * side) / few))
  for (let row = 0; row < across; row++)
    for (let i = 0; i < few; i++) {
      const observer = memberOf(row, i)
      for (let column = 0; column < across; column++)
        for (let j = 0; j < few; j++) {
          const at = (row * across + column) * KINDS + kindOf(observer, memberOf(column, j))
          counts[at] = (counts[at] as number) + 1
        }
    }
  const pairs = Uint8Array.from({ length: side * side }, (_, pair) => {
    const observer = place.row * side + Math.floor(pair / side)
    const member = place.column * side + (pair % side)
    return observer < nodes && member < nodes ? kindOf(observer, member) : SILENT
  })
  return { side, across, asked: few * few, counts, place, pairs }
}
