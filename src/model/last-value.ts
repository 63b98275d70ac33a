import { areSame } from '../session/equality.ts'

/** Returns a cache of one value, which is read again when an item of its key changes. */
export function lastValue<Value>(): (key: readonly unknown[], read: () => Value) => Value {
  let last: { readonly key: readonly unknown[]; readonly value: Value } | null = null
  return (key, read) => {
    if (!last || !areSame(last.key, key)) last = { key, value: read() }
    return last.value
  }
}
