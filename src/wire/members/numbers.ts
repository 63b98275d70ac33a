/** Interns values as numbers from 0, because the protocols only compare addresses for equality. */
export interface InternTable<Value> {
  /** Returns a value's number, assigning one if it is new. Returns −1 if the table is full. */
  of(value: Value): number
  /** Returns a value's number, or −1 if it has none. */
  find(value: Value): number
  at(number: number): Value | undefined
}

/** Creates a table for at most `capacity` values, compared by key. */
export function createInternTable<Value>(
  keyOf: (value: Value) => string,
  capacity: number,
): InternTable<Value> {
  const numbers = new Map<string, number>()
  const values: Value[] = []
  return {
    of(value) {
      const key = keyOf(value)
      const known = numbers.get(key)
      if (known !== undefined) return known
      if (values.length === capacity) return -1
      numbers.set(key, values.length)
      return values.push(value) - 1
    },
    find: (value) => numbers.get(keyOf(value)) ?? -1,
    at: (number) => values[number],
  }
}
