/**
 * Stores every node's record of every member in two bytes per pair. A record has several fields, but few
 * distinct records exist at a time because most never change, so they are interned and the rows hold ids.
 */
import type { NodeRange } from '../../core/shards.ts'
import type { Rows } from '../swim/by-member.ts'
import { createTupleTable } from './combinations.ts'

const MIXED = -1
/** A row with more exceptions than this is stored in full. */
const MAX_EXCEPTIONS = 16
/** Beyond this many changed members, scanning all is faster than looking each up. */
const MAX_LISTED = 256

/** Creates one row per node, with every record set to `first`. A shard uses only the rows of its range. */
export function createRows(
  nodes: number,
  first: readonly number[],
  range: NodeRange = { first: 0, end: nodes },
): Rows & {
  /** Resets every record in the row to `first`. */
  clear(row: number): void
  /**
   * Returns the members that may differ from the row's fill value; null if there are many or it was never
   * filled.
   */
  othersIn(row: number): readonly number[] | null
} {
  const { numberOf, withField, use } = createTupleTable(first)
  const ids = new Uint16Array((range.end - range.first) * nodes)
  const startOf = (row: number): number => (row - range.first) * nodes
  /** By row: the id shared by all members but the exceptions, or MIXED once there are too many. */
  const common = new Int32Array(nodes)
  /** By MIXED row: the formerly common id. */
  const former = new Uint16Array(nodes)
  /** By row: the number of exceptions, their members and their ids. */
  const counts = new Uint8Array(nodes)
  const exceptions = new Uint16Array(nodes * MAX_EXCEPTIONS)
  const exceptionIds = new Uint16Array(nodes * MAX_EXCEPTIONS)
  use(0, nodes * nodes)

  /** Returns the member's index among the exceptions, or −1. */
  const exceptionIndex = (row: number, member: number): number => {
    const from = row * MAX_EXCEPTIONS
    for (let index = from; index < from + (counts[row] as number); index++)
      if (exceptions[index] === member) return index
    return -1
  }
  const idOf = (row: number, member: number): number => {
    const id = common[row] as number
    if (id === MIXED) return ids[startOf(row) + member] as number
    const index = counts[row] === 0 ? -1 : exceptionIndex(row, member)
    return index < 0 ? id : (exceptionIds[index] as number)
  }
  const setAll = (row: number, id: number): void => {
    if (common[row] === MIXED || counts[row] !== 0)
      for (let member = 0; member < nodes; member++) use(idOf(row, member), -1)
    else use(common[row] as number, -nodes)
    use(id, nodes)
    common[row] = id
    counts[row] = 0
  }
  const materialize = (row: number): void => {
    ids.fill(common[row] as number, startOf(row), startOf(row + 1))
    for (let index = row * MAX_EXCEPTIONS; index < (row + 1) * MAX_EXCEPTIONS; index++)
      ids[startOf(row) + (exceptions[index] as number)] = exceptionIds[index] as number
    former[row] = common[row] as number
    // Keep the id alive even when no member uses it.
    use(common[row] as number, 1)
    common[row] = MIXED
    counts[row] = 0
  }
  const setId = (row: number, member: number, id: number): void => {
    const index = common[row] === MIXED ? -1 : exceptionIndex(row, member)
    if (index >= 0) {
      exceptionIds[index] = id
      return
    }
    if (common[row] !== MIXED && counts[row] === MAX_EXCEPTIONS) materialize(row)
    if (common[row] === MIXED) {
      ids[startOf(row) + member] = id
      return
    }
    const next = row * MAX_EXCEPTIONS + (counts[row] as number)
    exceptions[next] = member
    exceptionIds[next] = id
    counts[row] = (counts[row] as number) + 1
  }
  const write = (row: number, field: number, member: number, value: number): void => {
    const before = idOf(row, member)
    if (numberOf(before, field) === value) return
    const id = withField(before, field, value)
    use(before, -1)
    use(id, 1)
    setId(row, member, id)
  }
  return {
    write,
    read: (row, field, member) => numberOf(idOf(row, member), field),
    fill(row, field, value) {
      const id = common[row] as number
      if (id !== MIXED && counts[row] === 0) setAll(row, withField(id, field, value))
      else for (let member = 0; member < nodes; member++) write(row, field, member, value)
    },
    clear: (row) => setAll(row, 0),
    othersIn(row) {
      const commonId = common[row] === MIXED ? former[row] : common[row]
      if (commonId === 0) return null
      if (common[row] !== MIXED)
        return [...exceptions.subarray(row * MAX_EXCEPTIONS, row * MAX_EXCEPTIONS + (counts[row] as number))]
      const found: number[] = []
      for (let member = 0; member < nodes; member++)
        if (ids[startOf(row) + member] !== commonId) found.push(member)
      return found.length > MAX_LISTED ? null : found
    },
  }
}
