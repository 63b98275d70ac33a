/**
 * Stores every node's record of every member in two bytes per pair. A record has several fields, but few
 * distinct records exist at a time because most never change, so they are interned and the rows hold ids.
 */
import type { NodeRange } from '../../core/shards.ts'
import type { Rows } from '../swim/by-member.ts'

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
  const { fieldOf, withField, use } = createTupleTable(first)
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
    if (fieldOf(before, field) === value) return
    const id = withField(before, field, value)
    use(before, -1)
    use(id, 1)
    setId(row, member, id)
  }
  return {
    write,
    read: (row, field, member) => fieldOf(idOf(row, member), field),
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

/** Interns tuples of numbers as 16-bit ids. The id of an unused tuple may be reclaimed. */
export interface TupleTable {
  fieldOf(id: number, field: number): number
  /** Returns the id of the tuple that equals `other` except for one field. */
  withField(other: number, field: number, value: number): number
  /** Adjusts an id's reference count. */
  use(id: number, times: number): void
}

const MAX_IDS = 65_536

/** Creates the table. `first` permanently has id 0. */
export function createTupleTable(first: readonly number[]): TupleTable {
  const fields = first.length
  const values = new Float64Array(fields * MAX_IDS)
  const uses = new Float64Array(MAX_IDS)
  const ids = new Map<string, number>()
  /** By id and field: the result of the last change to that field. */
  const changed = new Uint16Array(fields * MAX_IDS)
  const free: number[] = []
  let next = 0

  const collect = (): void => {
    // Cached results may refer to reclaimed ids.
    changed.fill(0)
    for (const [key, id] of ids) {
      if (id === 0 || uses[id] !== 0) continue
      free.push(id)
      ids.delete(key)
    }
  }
  const add = (key: string, tuple: ArrayLike<number>): number => {
    if (next === MAX_IDS && free.length === 0) collect()
    const id = next < MAX_IDS ? next++ : free.pop()
    if (id === undefined) throw new RangeError('there are more combinations than names')
    values.set(tuple, id * fields)
    ids.set(key, id)
    return id
  }
  const equalsWithField = (one: number, other: number, field: number, value: number): boolean => {
    for (let i = 0; i < fields; i++)
      if (values[one * fields + i] !== (i === field ? value : values[other * fields + i])) return false
    return true
  }
  add(first.join(), first)

  return {
    fieldOf: (id, field) => values[id * fields + field] as number,
    use(id, times) {
      uses[id] = (uses[id] as number) + times
    },
    withField(other, field, value) {
      const last = changed[other * fields + field] as number
      if (equalsWithField(last, other, field, value)) return last
      const tuple = values.slice(other * fields, (other + 1) * fields)
      tuple[field] = value
      const key = tuple.join()
      const id = ids.get(key) ?? add(key, tuple)
      changed[other * fields + field] = id
      return id
    },
  }
}

/**
 * Selects the node that is running. Only one runs at a time, so all share one state object that reads the
 * current row; thousands of separate objects would be scattered in memory.
 */
export interface RowCursor {
  row: number
}

/**
 * Returns an object whose properties read and write the current row. Each property is one array, and nodes
 * run in index order, so access is sequential and prefetches well.
 */
export function createRowView<Values extends object>(
  names: Values,
  nodes: number,
  cursor: RowCursor,
): Values {
  const view = {}
  for (const [name, value] of Object.entries(names))
    Object.defineProperty(view, name, {
      ...(typeof value === 'number' ? numberColumn(nodes, cursor) : valueColumn(nodes, cursor)),
      enumerable: true,
    })
  // Every key now has an accessor of the same type.
  return view as Values
}

function numberColumn(nodes: number, cursor: RowCursor) {
  const column = new Float64Array(nodes)
  return {
    get: () => column[cursor.row],
    set: (value: number) => {
      column[cursor.row] = value
    },
  }
}

function valueColumn(nodes: number, cursor: RowCursor) {
  const column: unknown[] = new Array(nodes).fill(undefined)
  return {
    get: () => column[cursor.row],
    set: (value: unknown) => {
      column[cursor.row] = value
    },
  }
}
