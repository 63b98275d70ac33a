/** SWIM probe orders for large clusters. */

import type { NodeRange } from '../../core/shards.ts'
import type { ProbeOrder } from '../swim/by-member.ts'
import { indexWithGaps } from '../swim/member-list.ts'
import type { RowCursor } from './rows.ts'

/** An order with more removed members than this is stored explicitly. */
const MAX_GAPS = 32
const NO_GAPS: readonly number[] = []

/**
 * Creates an empty probe order for each node; the result acts on the current row. An order with a constant
 * stride and few removals is computed on the fly; any other takes two bytes per member.
 */
export function createOrders(
  nodes: number,
  cursor: RowCursor,
  range: NodeRange = { first: 0, end: nodes },
): Required<ProbeOrder> {
  const stored = new Uint16Array((range.end - range.first) * nodes)
  const startOf = (row: number): number => (row - range.first) * nodes
  /**
   * By row: the length, the first member, the stride (0 if stored explicitly) and the stride's modular
   * inverse.
   */
  const table = new Int32Array(4 * nodes)
  const [LENGTH, FIRST, STRIDE, INVERSE] = [0, 1, 2, 3]
  const read = (column: number): number => table[4 * cursor.row + column] as number
  const write = (column: number, value: number): void => {
    table[4 * cursor.row + column] = value
  }
  /** By row: the removed positions of a strided order, ascending. */
  const gaps: (readonly number[] | undefined)[] = []
  const gapsHere = (): readonly number[] => gaps[cursor.row] ?? NO_GAPS
  const stridedIndex = (member: number): number => {
    const index = ((member - read(FIRST) + nodes) * read(INVERSE)) % nodes
    let before = 0
    for (const gap of gapsHere())
      if (gap === index) return -1
      else if (gap < index) before++
    return index - before
  }
  const storedRow = (): Uint16Array => stored.subarray(startOf(cursor.row), startOf(cursor.row + 1))

  const at = (index: number): number | undefined => {
    if (index >= read(LENGTH)) return undefined
    const stride = read(STRIDE)
    return stride === 0
      ? stored[startOf(cursor.row) + index]
      : (read(FIRST) + indexWithGaps(gapsHere(), index) * stride) % nodes
  }
  /** Expands a strided order into an array. */
  const expand = (items: Uint16Array): Uint16Array => {
    const left = [...gapsHere(), nodes]
    const stride = read(STRIDE)
    let member = read(FIRST)
    for (let index = 0, gap = 0; index < nodes; index++) {
      if (left[gap] === index) gap++
      else items[index - gap] = member
      member += member + stride < nodes ? stride : stride - nodes
    }
    return items
  }
  const materialize = (): void => {
    if (read(STRIDE) === 0) return
    expand(storedRow())
    write(STRIDE, 0)
    gaps[cursor.row] = undefined
  }
  return {
    get length() {
      return read(LENGTH)
    },
    at,
    copy: () =>
      read(STRIDE) === 0 ? storedRow().slice(0, read(LENGTH)) : expand(new Uint16Array(read(LENGTH))),
    indexOf(member) {
      const index = read(STRIDE) === 0 ? storedRow().indexOf(member) : stridedIndex(member)
      return index < read(LENGTH) ? index : -1
    },
    push(member) {
      materialize()
      const length = read(LENGTH)
      storedRow()[length] = member
      write(LENGTH, length + 1)
      return length + 1
    },
    splice(index, removed, ...added) {
      const length = read(LENGTH)
      if (removed === 1 && added.length === 0 && read(STRIDE) !== 0 && gapsHere().length < MAX_GAPS) {
        gaps[cursor.row] = [...gapsHere(), indexWithGaps(gapsHere(), index)].sort((a, b) => a - b)
        write(LENGTH, length - 1)
        return
      }
      materialize()
      const items = storedRow()
      items.copyWithin(index + added.length, index + removed, length)
      items.set(added, index)
      write(LENGTH, length + added.length - removed)
    },
    setStrided(first, stride) {
      gaps[cursor.row] = undefined
      table.set([nodes, first, stride, inverseOf(stride, nodes)], 4 * cursor.row)
    },
    *[Symbol.iterator]() {
      for (let index = 0; index < read(LENGTH); index++) yield at(index) as number
    },
  }
}

/** The modular inverse, by the extended Euclidean algorithm. The arguments must be coprime. */
function inverseOf(number: number, divisor: number): number {
  let [large, small] = [divisor, number % divisor]
  let [before, now] = [0, 1]
  while (small > 1) {
    const times = Math.floor(large / small)
    ;[large, small] = [small, large - times * small]
    ;[before, now] = [now, before - times * now]
  }
  return divisor === 1 ? 0 : (now + divisor) % divisor
}
