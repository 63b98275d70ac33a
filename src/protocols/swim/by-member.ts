/**
 * What a member holds of each other: numbers, by member. As a rule they stand in arrays. Those of thousands would not fit:
 * whoever runs so many keeps them in rows that do the same in less room.
 */

/** A number for each member. */
export type ByMember = Uint8Array | Int32Array | Float64Array | RowField

/** One field of one of many rows. */
export interface RowField {
  readonly rows: Rows
  readonly row: number
  readonly field: number
}

/** Rows in which several numbers stand for each member, one a field. */
export interface Rows {
  read(row: number, field: number, member: number): number
  write(row: number, field: number, member: number, value: number): void
  fill(row: number, field: number, value: number): void
}

/** The members that are listed, in the order in which they are probed: an array, or what does the same. */
export interface ProbeOrder extends Iterable<number> {
  readonly length: number
  at(place: number): number | undefined
  indexOf(member: number): number
  push(member: number): number
  splice(place: number, removed: number, ...put: number[]): unknown
  /** Lists all members, each by so many further than the last, without writing them down. */
  goRound?(first: number, stride: number): void
  /** All of them as they stand now, sooner than one by one. */
  copy?(): Uint16Array
}

/** The number of a member. */
export function at(numbers: ByMember, member: number): number {
  if (ArrayBuffer.isView(numbers)) return numbers[member] as number
  return numbers.rows.read(numbers.row, numbers.field, member)
}

/** Gives a member a number. */
export function put(numbers: ByMember, member: number, value: number): void {
  if (ArrayBuffer.isView(numbers)) numbers[member] = value
  else numbers.rows.write(numbers.row, numbers.field, member, value)
}

/** Gives all members the same number. */
export function fill(numbers: ByMember, value: number): void {
  if (ArrayBuffer.isView(numbers)) numbers.fill(value)
  else numbers.rows.fill(numbers.row, numbers.field, value)
}
