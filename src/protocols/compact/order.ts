import type { NodeRange } from '../../core/shards.ts'
import type { ProbeOrder } from '../swim/by-member.ts'
import { placeWith } from '../swim/roll.ts'
import type { RowTurn } from './turn.ts'

/** Whoever leaves out more members than these has the rest written down. */
const MOST_GAPS = 32
const NO_GAPS: readonly number[] = []

/**
 * An order of members for each of them, two bytes a place; it is that of whose turn it is, and there is nobody in it yet. As
 * long as it goes round by a stride, but for a few that were taken out, nothing is written down.
 */
export function createOrders(
  nodes: number,
  turn: RowTurn,
  range: NodeRange = { first: 0, end: nodes },
): Required<ProbeOrder> {
  const places = new Uint16Array((range.end - range.first) * nodes)
  const startOf = (row: number): number => (row - range.first) * nodes
  /** By row: how many there are, who is first, how far it is to the next, 0 when they are written down; and how far back. */
  const table = new Int32Array(4 * nodes)
  const [LENGTH, FIRST, STRIDE, BACK] = [0, 1, 2, 3]
  const read = (column: number): number => table[4 * turn.row + column] as number
  const write = (column: number, value: number): void => {
    table[4 * turn.row + column] = value
  }
  /** By row: the places that an order leaves out as it goes round, from the first to the last. */
  const gaps: (readonly number[] | undefined)[] = []
  const gapsHere = (): readonly number[] => gaps[turn.row] ?? NO_GAPS
  const placeOf = (member: number): number => {
    const place = ((member - read(FIRST) + nodes) * read(BACK)) % nodes
    let before = 0
    for (const gap of gapsHere())
      if (gap === place) return -1
      else if (gap < place) before++
    return place - before
  }
  const room = (): Uint16Array => places.subarray(startOf(turn.row), startOf(turn.row + 1))

  const at = (place: number): number | undefined => {
    if (place >= read(LENGTH)) return undefined
    const stride = read(STRIDE)
    return stride === 0
      ? places[startOf(turn.row) + place]
      : (read(FIRST) + placeWith(gapsHere(), place) * stride) % nodes
  }
  /** Writes an order that goes round into a row. */
  const spell = (those: Uint16Array): Uint16Array => {
    const left = [...gapsHere(), nodes]
    const stride = read(STRIDE)
    let member = read(FIRST)
    for (let place = 0, gap = 0; place < nodes; place++) {
      if (left[gap] === place) gap++
      else those[place - gap] = member
      member = (member + stride) % nodes
    }
    return those
  }
  const writeDown = (): void => {
    if (read(STRIDE) === 0) return
    spell(room())
    write(STRIDE, 0)
    gaps[turn.row] = undefined
  }
  return {
    get length() {
      return read(LENGTH)
    },
    at,
    copy: () => (read(STRIDE) === 0 ? room().slice(0, read(LENGTH)) : spell(new Uint16Array(read(LENGTH)))),
    indexOf(member) {
      const place = read(STRIDE) === 0 ? room().indexOf(member) : placeOf(member)
      return place < read(LENGTH) ? place : -1
    },
    push(member) {
      writeDown()
      const length = read(LENGTH)
      room()[length] = member
      write(LENGTH, length + 1)
      return length + 1
    },
    splice(place, removed, ...put) {
      const length = read(LENGTH)
      if (removed === 1 && put.length === 0 && read(STRIDE) !== 0 && gapsHere().length < MOST_GAPS) {
        gaps[turn.row] = [...gapsHere(), placeWith(gapsHere(), place)].sort((a, b) => a - b)
        write(LENGTH, length - 1)
        return
      }
      writeDown()
      const those = room()
      those.copyWithin(place + put.length, place + removed, length)
      those.set(put, place)
      write(LENGTH, length + put.length - removed)
    },
    goRound(first, stride) {
      gaps[turn.row] = undefined
      table.set([nodes, first, stride, inverseOf(stride, nodes)], 4 * turn.row)
    },
    *[Symbol.iterator]() {
      for (let place = 0; place < read(LENGTH); place++) yield at(place) as number
    },
  }
}

/** What times a number leaves 1 when it is divided by another, with which it has no divisor in common (Euclid's algorithm). */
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
