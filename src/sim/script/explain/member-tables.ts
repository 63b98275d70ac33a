/** Finds what a message's body or a script's variables hold about each member, whatever their layout. */
import { ABSENT } from '../../core/members/belief.ts'

/** The numbers that something holds for each member. */
export type MemberTable = ReadonlyMap<number, readonly number[]>

/** Enough for an instance, an object in it, and a table in that. It also ends a cycle. */
const MAX_DEPTH = 3

/** Returns every part of a value that can be read as a table of members, outermost first. */
export function tablesIn(value: unknown, nodes: number, depth = MAX_DEPTH): MemberTable[] {
  if (!isObject(value) || value instanceof Set || depth === 0) return []
  if (Array.isArray(value) && isListOfIds(value, nodes)) return []
  const table = (Array.isArray(value) ? readRows(value, nodes) : null) ?? readKeys(value, nodes)
  return table ? [table] : entriesOf(value).flatMap(([, part]) => tablesIn(part, nodes, depth - 1))
}

/** Returns the tables in a script's variables. */
export function tablesOf(globals: readonly unknown[] | null | undefined, nodes: number): MemberTable[] {
  return (globals ?? []).flatMap((value) => tablesIn(value, nodes))
}

export function numbersFor(tables: readonly MemberTable[], member: number): number[] {
  return tables.flatMap((table) => table.get(member) ?? [])
}

/**
 * Whether a script keeps its records in lists such as `ids` and `counts` side by side. `counts` then looks like a table
 * of members, but agrees better with another table if its rows are named by `ids`.
 */
export function hasParallelLists(globals: readonly unknown[], nodes: number): boolean {
  const lists = globals.flatMap((value) => listsIn(value, nodes))
  const tables = tablesOf(globals, nodes)
  const isNamedBy = (ids: unknown[], list: unknown[]): boolean =>
    tables.some((table) => {
      const byIds = list.filter((value, index) => table.get(Number(ids[index]))?.includes(value as number))
      const byIndex = list.filter((value, index) => table.get(index)?.includes(value as number))
      return byIds.length > byIndex.length
    })
  return lists
    .filter((ids) => isListOfIds(ids, nodes))
    .some((ids) => lists.some((list) => list !== ids && list.length === ids.length && isNamedBy(ids, list)))
}

/** Returns the lists in a value and its fields. The rows of a table of members do not count. */
function listsIn(value: unknown, nodes: number, depth = MAX_DEPTH): unknown[][] {
  if (Array.isArray(value)) return [value]
  if (!isObject(value) || depth === 1 || readKeys(value, nodes)) return []
  return Object.values(value).flatMap((field) => listsIn(field, nodes, depth - 1))
}

function isListOfIds(list: readonly unknown[], nodes: number): boolean {
  const ids = new Set(list.map((item) => toMember(item, nodes)))
  return list.length > 0 && ids.size === list.length && !ids.has(null)
}

/** Reads a list of pairs or records. The id is the first field that names another member in each row. */
function readRows(list: readonly unknown[], nodes: number): MemberTable | null {
  if (!list.every(isObject)) return null
  const rows = list.map((row) => entriesOf(row).map(([, field]) => field))
  for (const column of rows[0]?.keys() ?? []) {
    const table = new Map<number, number[]>()
    for (const row of rows) {
      const id = toMember(row[column], nodes)
      if (id !== null) table.set(id, row.filter((_, index) => index !== column).flatMap(numbersIn))
    }
    if (table.size === rows.length) return table
  }
  return null
}

/** Reads a list, an object or a Map whose keys are members. */
function readKeys(value: object, nodes: number): MemberTable | null {
  const table = new Map<number, number[]>()
  for (const [key, cell] of entriesOf(value)) {
    const id = toMember(key, nodes)
    if (id === null) return null
    if (cell !== undefined && cell !== null && cell !== ABSENT) table.set(id, numbersIn(cell))
  }
  return table
}

function numbersIn(cell: unknown): number[] {
  const fields = isObject(cell) ? entriesOf(cell).map(([, field]) => field) : [cell]
  return fields.filter((field) => typeof field === 'number')
}

function toMember(key: unknown, nodes: number): number | null {
  const id = typeof key === 'string' && key !== '' ? Number(key) : key
  return typeof id === 'number' && Number.isInteger(id) && id >= 0 && id < nodes ? id : null
}

function entriesOf(value: object): [unknown, unknown][] {
  return value instanceof Map ? [...value] : Object.entries(value)
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
