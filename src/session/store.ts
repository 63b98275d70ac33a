/** A minimal observable store. */

/** An observable value, in the shape that React's useSyncExternalStore needs. */
export interface Watched<T> {
  get(): T
  /** Calls `watcher` after each change. Returns a function that unsubscribes. */
  watch(watcher: () => void): () => void
}

/** An observable value that its owner can change. */
export interface Store<T> extends Watched<T> {
  /** Merges a change and notifies the watchers, unless nothing changed. */
  set(change: Partial<T>): void
}

/** Creates a store for plain data. */
export function createStore<T extends object>(initial: T): Store<T> {
  const watchers = new Set<() => void>()
  let value = initial
  return {
    get: () => value,
    set(change) {
      const keys = Object.keys(change) as (keyof T)[]
      if (keys.every((key) => Object.is(change[key], value[key]))) return
      value = { ...value, ...change }
      for (const watcher of [...watchers]) watcher()
    },
    watch(watcher) {
      watchers.add(watcher)
      return () => watchers.delete(watcher)
    },
  }
}

/** Calls `watcher` after each change of one field. Returns a function that unsubscribes. */
export function watchPart<T, Key extends keyof T>(
  store: Watched<T>,
  key: Key,
  watcher: (part: T[Key]) => void,
): () => void {
  let last = store.get()[key]
  return store.watch(() => {
    if (Object.is(store.get()[key], last)) return
    last = store.get()[key]
    watcher(last)
  })
}

/** Counts the changes of something that is mutated in place, so that it can be watched. */
export function createCounter(): Watched<number> & { increment(): void } {
  const { get, set, watch } = createStore({ count: 0 })
  return { get: () => get().count, watch, increment: () => set({ count: get().count + 1 }) }
}
