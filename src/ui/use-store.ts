/** The hook that connects a component to an observable store. */
import { useSyncExternalStore } from 'react'

/** An observable store. `watch` returns a function that unsubscribes. */
interface Observable<T> {
  get(): T
  watch(watcher: () => void): () => void
}

/**
 * Subscribes to a slice of a store and re-renders when it changes. `select` must return the same object while
 * the slice is unchanged.
 */
export function useStore<T, Part>(store: Observable<T>, select: (value: T) => Part): Part {
  const read = (): Part => select(store.get())
  return useSyncExternalStore(store.watch, read, read)
}
