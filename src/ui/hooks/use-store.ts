/** The hook that connects a component to an observable store. */
import { useSyncExternalStore } from 'react'

/** An observable store. `watch` returns a function that unsubscribes. */
interface Observable<T> {
  get(): T
  watch(watcher: () => void): () => void
}

/**
 * Subscribes to a store, or to a slice of it, and re-renders when that changes. `select` must return the same
 * object while the slice is unchanged.
 */
export function useStore<T, Part = T>(store: Observable<T>, select?: (value: T) => Part): Part {
  const read = () => (select ? select(store.get()) : store.get()) as Part
  return useSyncExternalStore(store.watch, read, read)
}
