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
