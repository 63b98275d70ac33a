/** Memoises `make` per object. A value is made on first use, and lives as long as its object. */
export function perObject<Key extends object, Value extends {}>(
  make: (key: Key) => Value,
): (key: Key) => Value {
  const known = new WeakMap<Key, Value>()
  return (key) => {
    const cached = known.get(key)
    if (cached !== undefined) return cached
    const created = make(key)
    known.set(key, created)
    return created
  }
}

/** Like `perObject`, for a function of further arguments. Each object keeps the value for the latest ones. */
export function latestPerObject<Key extends object, Args extends unknown[], Value>(
  make: (key: Key, ...args: Args) => Value,
): (key: Key, ...args: Args) => Value {
  const known = new WeakMap<Key, { readonly args: Args; readonly value: Value }>()
  return (key, ...args) => {
    const cached = known.get(key)
    if (cached?.args.every((arg, at) => arg === args[at])) return cached.value
    const value = make(key, ...args)
    known.set(key, { args, value })
    return value
  }
}
