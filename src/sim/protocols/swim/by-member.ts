/**
 * Per-member values behind one interface. They are normally typed arrays; large clusters use compact rows.
 */

/** One number per member. */
export type ByMember = Uint8Array | Int32Array | Float64Array | RowField

/**
 * One field of the compact row that the cursor selects. It is plain data: an object literal with a getter
 * would be a hash table in V8, and this is read several times per update.
 */
export interface RowField {
  readonly rows: Rows
  readonly cursor: { readonly row: number }
  readonly field: number
}

/** Compact rows with several numeric fields per member. */
export interface Rows {
  read(row: number, field: number, member: number): number
  write(row: number, field: number, member: number, value: number): void
  fill(row: number, field: number, value: number): void
}

/** The listed members in probe order: an array, or an equivalent. */
export interface ProbeOrder extends Iterable<number> {
  readonly length: number
  at(index: number): number | undefined
  indexOf(member: number): number
  push(member: number): number
  splice(index: number, removed: number, ...added: number[]): unknown
  /** Lists all members from `first` with a constant stride, without storing them. */
  setStrided?(first: number, stride: number): void
  /** Returns the current order, faster than iterating. */
  copy?(): Uint16Array
}

/** Returns a member's value. */
export function at(numbers: ByMember, member: number): number {
  if (ArrayBuffer.isView(numbers)) return numbers[member] as number
  return numbers.rows.read(numbers.cursor.row, numbers.field, member)
}

/** Sets a member's value. */
export function put(numbers: ByMember, member: number, value: number): void {
  if (ArrayBuffer.isView(numbers)) numbers[member] = value
  else numbers.rows.write(numbers.cursor.row, numbers.field, member, value)
}

/** Sets every member's value. */
export function fill(numbers: ByMember, value: number): void {
  if (ArrayBuffer.isView(numbers)) numbers.fill(value)
  else numbers.rows.fill(numbers.cursor.row, numbers.field, value)
}
