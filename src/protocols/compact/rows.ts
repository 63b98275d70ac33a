/**
 * What thousands hold of thousands, in two bytes a pair. Several numbers stand for each pair, but there are few combinations of
 * them at a time, since most members are to most others what they always were. So each combination is written down once,
 * and the rows name them.
 */
import type { NodeRange } from '../../core/shards.ts'
import type { Rows } from '../swim/by-member.ts'
import { createCombinations } from './combinations.ts'

const MIXED = -1
/** So many members of a row may have other numbers than the rest, before each has a name of its own written down. */
const MOST_OTHERS = 16
/** To look for more members than these one by one takes longer than to go through all. */
const MOST_NAMED = 256

/** As many rows as members, in all of which each member has these numbers. A shard uses those of its range alone. */
export function createRows(
  nodes: number,
  first: readonly number[],
  range: NodeRange = { first: 0, end: nodes },
): Rows & {
  /** Gives all members in a row these numbers again. */
  clear(row: number): void
  /** The few members of a row that may differ from what it was filled with; null when they are many, or it never was. */
  othersIn(row: number): readonly number[] | null
} {
  const { numberOf, likeBut, use } = createCombinations(first)
  const names = new Uint16Array((range.end - range.first) * nodes)
  const startOf = (row: number): number => (row - range.first) * nodes
  /** By row: the name that all members have, but for a few others; MIXED from when they are too many. */
  const common = new Int32Array(nodes)
  /** By row that is MIXED: the name that all had before. */
  const former = new Uint16Array(nodes)
  /** By row: how many others there are, who they are, and their names. */
  const counts = new Uint8Array(nodes)
  const others = new Uint16Array(nodes * MOST_OTHERS)
  const otherNames = new Uint16Array(nodes * MOST_OTHERS)
  use(0, nodes * nodes)

  /** Where a member stands among the others of its row; −1 where it does not. */
  const placeOf = (row: number, member: number): number => {
    const from = row * MOST_OTHERS
    for (let place = from; place < from + (counts[row] as number); place++)
      if (others[place] === member) return place
    return -1
  }
  const nameOf = (row: number, member: number): number => {
    const name = common[row] as number
    if (name === MIXED) return names[startOf(row) + member] as number
    const place = counts[row] === 0 ? -1 : placeOf(row, member)
    return place < 0 ? name : (otherNames[place] as number)
  }
  const setAll = (row: number, name: number): void => {
    if (common[row] === MIXED || counts[row] !== 0)
      for (let member = 0; member < nodes; member++) use(nameOf(row, member), -1)
    else use(common[row] as number, -nodes)
    use(name, nodes)
    common[row] = name
    counts[row] = 0
  }
  const writeDown = (row: number): void => {
    names.fill(common[row] as number, startOf(row), startOf(row + 1))
    for (let place = row * MOST_OTHERS; place < (row + 1) * MOST_OTHERS; place++)
      names[startOf(row) + (others[place] as number)] = otherNames[place] as number
    former[row] = common[row] as number
    // It must go on meaning the same, even when no member has it any more.
    use(common[row] as number, 1)
    common[row] = MIXED
    counts[row] = 0
  }
  const setName = (row: number, member: number, name: number): void => {
    const place = common[row] === MIXED ? -1 : placeOf(row, member)
    if (place >= 0) {
      otherNames[place] = name
      return
    }
    if (common[row] !== MIXED && counts[row] === MOST_OTHERS) writeDown(row)
    if (common[row] === MIXED) {
      names[startOf(row) + member] = name
      return
    }
    const next = row * MOST_OTHERS + (counts[row] as number)
    others[next] = member
    otherNames[next] = name
    counts[row] = (counts[row] as number) + 1
  }
  const write = (row: number, field: number, member: number, value: number): void => {
    const before = nameOf(row, member)
    if (numberOf(before, field) === value) return
    const name = likeBut(before, field, value)
    use(before, -1)
    use(name, 1)
    setName(row, member, name)
  }
  return {
    write,
    read: (row, field, member) => numberOf(nameOf(row, member), field),
    fill(row, field, value) {
      const name = common[row] as number
      if (name !== MIXED && counts[row] === 0) setAll(row, likeBut(name, field, value))
      else for (let member = 0; member < nodes; member++) write(row, field, member, value)
    },
    clear: (row) => setAll(row, 0),
    othersIn(row) {
      const usual = common[row] === MIXED ? former[row] : common[row]
      if (usual === 0) return null
      if (common[row] !== MIXED)
        return [...others.subarray(row * MOST_OTHERS, row * MOST_OTHERS + (counts[row] as number))]
      const found: number[] = []
      for (let member = 0; member < nodes; member++)
        if (names[startOf(row) + member] !== usual) found.push(member)
      return found.length > MOST_NAMED ? null : found
    },
  }
}
