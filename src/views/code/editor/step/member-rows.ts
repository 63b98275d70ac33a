/** Sorts variables into those that are keyed by member, which become the rows of a table, and the others. */
import { entryFor } from '../../../../sim/core/records/round-details.ts'
import type { NamedValue } from '../../../../sim/script/line-recorder.ts'
import { memberOf } from '../../../../sim/script/machine.ts'
import { SPECIAL_GLOBALS } from '../../../../sim/script/script-api.ts'
import {
  isHidden,
  isList,
  isPrimitive,
  isRecordValue,
  isTable,
  type Value,
} from '../../../../sim/script/value.ts'

export interface MemberRow {
  /** Such as `heard`, `table.heard` or `table[…].time`. */
  readonly name: string
  /** By member. A Set has `true` for its members. */
  readonly cells: readonly Value[]
}

export interface SortedVariables {
  readonly rows: readonly MemberRow[]
  readonly others: readonly NamedValue[]
}

export function sortVariables(variables: readonly NamedValue[], nodes: number): SortedVariables {
  const rows: MemberRow[] = []
  const others: NamedValue[] = []
  // A script that has `perMember` lists, as the listings do, uses shorter ones for other things.
  const minLength = variables.some(({ value }) => isTable(value)) ? nodes : 0
  const isKeyed = (variable: NamedValue): boolean => isKeyedByMember(variable, nodes, minLength)
  for (const variable of variables.flatMap((one) => splitObject(one, isKeyed))) {
    if (isKeyed(variable)) rows.push(...rowsOf(variable, nodes))
    else others.push(variable)
  }
  return { rows, others }
}

/** Lists the members whose column differs between two states. */
export function changedMembers(
  before: readonly NamedValue[],
  after: readonly NamedValue[],
  nodes: number,
): number[] {
  const oldRows = sortVariables(before, nodes).rows
  const newRows = sortVariables(after, nodes).rows
  const names = [...oldRows, ...newRows].map(({ name }) => name)
  const cellOf = (rows: readonly MemberRow[], name: string, member: number): Value =>
    rows.find((row) => row.name === name)?.cells[member]
  const hasChanged = (member: number): boolean =>
    names.some((name) => cellOf(oldRows, name, member) !== cellOf(newRows, name, member))
  return [...Array(nodes).keys()].filter(hasChanged)
}

/** An object that holds such a variable, as an instance of a class may, is shown field by field. */
function splitObject(variable: NamedValue, isKeyed: (variable: NamedValue) => boolean): NamedValue[] {
  if (isKeyed(variable)) return [variable]
  const fields = fieldsOf(variable.value).map(([key, value]) => ({ name: `${variable.name}.${key}`, value }))
  return fields.some(isKeyed) ? fields : [variable]
}

function fieldsOf(value: Value): [string, Value][] {
  return isRecordValue(value) ? Object.entries(value).filter(([key]) => !isHidden(key)) : []
}

function isKeyedByMember({ name, value }: NamedValue, nodes: number, minLength: number): boolean {
  const isMember = (key: Value): boolean => memberOf(key, nodes) >= 0
  if (isPrimitive(value)) return false
  if (name === SPECIAL_GLOBALS.stamps || name === SPECIAL_GLOBALS.beliefs) return true
  if (isTable(value)) return value.length === nodes
  if (value instanceof Map || value instanceof Set) return [...value.keys()].every(isMember)
  if (!isList(value)) return Object.keys(value).every(isMember)
  const items: Value[] = [...value]
  if (items.length < minLength || items.length > nodes || items.some(isList)) return false
  // Distinct ids, such as a list of peers, are members themselves.
  if (items.every(isMember) && new Set(items).size === items.length) return false
  // A list of records that name their member may be in any order.
  return items.every(
    (item, index) => !isRecordValue(item) || memberOf(item.id ?? item.member ?? index, nodes) === index,
  )
}

/** Records get a row for each of their fields. */
function rowsOf({ name, value }: NamedValue, nodes: number): MemberRow[] {
  const cells = Array.from({ length: nodes }, (_, member): Value => {
    if (value instanceof Set) return value.has(member) || value.has(String(member)) || undefined
    return entryFor(value, member) as Value
  })
  const keys = new Set(cells.flatMap(fieldsOf).map(([key]) => key))
  if (keys.size === 0 || !cells.every((cell) => cell === undefined || isRecordValue(cell)))
    return [{ name, cells }]
  return [...keys].map((key) => ({
    name: `${name}[…].${key}`,
    cells: cells.map((cell) => (isRecordValue(cell) ? cell[key] : undefined)),
  }))
}
